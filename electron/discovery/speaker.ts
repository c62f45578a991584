/** Wraps the mdns-js Advertisement to build this workstation's announcements. */
import { DNSPacket, DNSRecord, type PacketRecord } from 'dns-js';
import Advertisement from 'mdns-js/lib/advertisement.js';
import { ServiceType } from 'mdns-js/lib/service_type.js';
import { ALL_SERVICES, IN, SERVICE, SERVICE_TYPE, Type } from './dns.ts';
import { Networking, packetsOf } from './networking.ts';
import type { Texts } from './texts.ts';

/** Instance names derive from unique node IDs, so probing (RFC 6762 §8.1) is unnecessary. */
const PUBLISHES_AT_ONCE = 3;

export type Spoken = Readonly<{ instance: string; port: number; texts: Texts }>;

export class Speaker {
  readonly #networking = new Networking();
  #spoken: Spoken | null = null;
  /** Created once and then mutated, because mdns-js never releases an advertisement. */
  #advertisement: Advertisement | null = null;

  /** Sets the service to advertise, or null for none. */
  set(spoken: Spoken | null): void {
    this.#spoken = spoken;
    if (spoken === null) return;
    const { instance, port, texts } = spoken;
    const options = { name: instance, txt: texts };
    const advertisement =
      this.#advertisement ??
      new Advertisement(this.#networking, new ServiceType(SERVICE_TYPE), port, options);
    advertisement.port = port;
    advertisement.options = options;
    advertisement.alias = fullName(instance);
    if (this.#advertisement === null) {
      this.#advertisement = advertisement;
      advertisement.status = PUBLISHES_AT_ONCE;
      advertisement.start();
    }
  }

  /** Builds the announcement by having mdns-js answer a query. Returns null if nothing is advertised. */
  packet(): DNSPacket | null {
    const spoken = this.#spoken;
    if (spoken === null) return null;
    const query = new DNSPacket();
    query.question.push(new DNSRecord(SERVICE, Type.PTR, IN));
    const packets = packetsOf(() => this.#networking.deliver(query, '', ''));
    // Comparing by identity filters out stale records and those of other advertisers.
    return packets.find(({ answer }) => answer.some(({ data }) => data === spoken.texts)) ?? null;
  }

  isAsked({ name, type }: Pick<PacketRecord, 'name' | 'type'>): boolean {
    if (this.#spoken === null) return false;
    if (name === SERVICE || name === ALL_SERVICES) return type === Type.PTR || type === Type.ANY;
    return name === fullName(this.#spoken.instance);
  }

  /** Whether a record in a query shows that the querier already has our answer (RFC 6762 §7.1). */
  isKnown({ name, type, data, ttl = 0 }: PacketRecord, ownTtl: number): boolean {
    if (this.#spoken === null || name !== SERVICE || type !== Type.PTR) return false;
    return data === fullName(this.#spoken.instance) && ttl >= ownTtl / 2;
  }
}

function fullName(instance: string): string {
  return `${instance}.${SERVICE}`;
}
