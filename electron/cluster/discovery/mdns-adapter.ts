/**
 * Replaces the network layer of mdns-js. It is fed validated, filtered packets, and its outgoing packets are
 * returned to the caller, which decides whether, when and where to send them.
 *
 * mdns-js keeps a permanent, process-wide list of advertisements and sends them all through the most recent
 * network. Packets are therefore captured process-wide, and each advertiser picks out its own.
 */
import { EventEmitter } from 'node:events';
import type { DNSPacket } from 'dns-js';

let captured: DNSPacket[] | null = null;

/** Returns the packets that mdns-js sends, on any network, while `action` runs. */
export function capturePackets(action: () => void): readonly DNSPacket[] {
  const packets: DNSPacket[] = [];
  captured = packets;
  try {
    action();
  } finally {
    captured = null;
  }
  return packets;
}

export class MdnsAdapter extends EventEmitter {
  /** Passes a packet to mdns-js as if it had arrived on the given interface. */
  deliver(packet: DNSPacket, host: string, interfaceName: string): void {
    this.emit('packets', [packet], { address: host }, { networkInterface: interfaceName, interfaceIndex: 0 });
  }

  /** Called by mdns-js. Packets from its own timers are discarded, since we schedule repeats ourselves. */
  send(packet: DNSPacket): void {
    captured?.push(packet);
  }

  /** Called by mdns-js to wait for the network, which is always ready. */
  addUsage(_user: unknown, ready: () => void): void {
    ready();
  }

  /** Called by mdns-js. */
  removeUsage(): void {
    this.removeAllListeners();
  }
}
