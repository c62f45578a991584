/** Rate-limits, validates and parses incoming datagrams. Never throws on network input. */
import { DNSPacket } from 'dns-js';
import { MDNS_PORT } from './dns.ts';
import type { DropReason } from './drops.ts';
import { PacketLimiter } from './packet-limiter.ts';
import { checkPacket, countRecords } from './packet-check.ts';

export type Datagram = Readonly<{ bytes: Buffer; host: string; port: number }>;

export class PacketReader {
  readonly #limiter = new PacketLimiter();
  readonly #drop: (reason: DropReason) => void;

  constructor(drop: (reason: DropReason) => void) {
    this.#drop = drop;
  }

  /** Returns a query or response for our service, or null if the datagram is unrelated or was dropped. */
  read({ bytes, host, port }: Datagram, now: number): DNSPacket | null {
    const admission = this.#limiter.admit(host, now, countRecords(bytes));
    if (admission !== 'admitted') return this.#reject(admission);
    const verdict = checkPacket(bytes);
    if (verdict === 'foreign') return null;
    if (verdict !== 'ours') return this.#reject(verdict);
    const packet = tryParse(bytes);
    if (packet === null) return this.#reject('not parsed');
    const isResponse = packet.header.qr === 1;
    return isResponse && port !== MDNS_PORT ? this.#reject('from another port') : packet;
  }

  #reject(reason: DropReason): null {
    this.#drop(reason);
    return null;
  }
}

function tryParse(bytes: Buffer): DNSPacket | null {
  try {
    const packet = DNSPacket.parse(bytes);
    return Array.isArray(packet) ? null : packet;
  } catch {
    return null;
  }
}
