/** Counts dropped packets and other discovery failures by reason. */
import { addTo } from '#shared/lib/maps.ts';
import type { PacketFault } from './packet-check.ts';

export type DropReason =
  | PacketFault
  /** The per-source or the global rate limit was exceeded. */
  | 'too many from one source'
  | 'too many from all sources'
  /** The source address is in none of this machine's subnets. */
  | 'outside the subnet'
  /** A response that did not come from port 5353 (RFC 6762 §6). */
  | 'from another port'
  /** The packet passed validation, but the parser rejected it. */
  | 'not parsed'
  /** The TXT record is not a valid workstation announcement. */
  | 'malformed announcement'
  /** A name was too long or had control characters. The sanitised name is kept. */
  | 'text cleaned'
  | 'too many workstations'
  | 'too many workstations from one address'
  | 'too many addresses of one workstation'
  /** Our own announcement is invalid. */
  | 'not announceable'
  /** Local failures. */
  | 'interfaces unknown'
  | 'socket failed'
  | 'send failed';

export class DropCounter {
  readonly #counts = new Map<DropReason, number>();

  count(reason: DropReason): void {
    addTo(this.#counts, reason, 1);
  }

  counts(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#counts);
  }
}
