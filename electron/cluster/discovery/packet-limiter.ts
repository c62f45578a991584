/**
 * Limits how many packets are processed, so that the cost of a flood is bounded and spread over time. Pure.
 */

/** Packets per second. A workstation sends at most two, but an mDNS reflector relays a whole network. */
const MAX_PER_SOURCE = 64;
const WINDOW_MS = 1_000;
/** Packets per slice from all sources, not counting each source's first. */
const MAX_TOTAL = 64;
/** Separate allowance per slice for each source's first packet, so that a flood cannot hide new peers. */
const MAX_FIRST_PACKETS = 128;
const SLICE_MS = 100;
/**
 * This many records (more than an announcement has) count as one packet. Parsing 192 records takes about 7
 * ms.
 */
const RECORDS_PER_PACKET = 8;

export type Admission = 'admitted' | 'too many from one source' | 'too many from all sources';

export class PacketLimiter {
  #windowStart = Number.NEGATIVE_INFINITY;
  #sliceStart = Number.NEGATIVE_INFINITY;
  #total = 0;
  #firstPackets = 0;
  /**
   * Counts for the current window. Bounded by the two slice limits, since rejected sources are not stored.
   */
  readonly #bySource = new Map<string, number>();

  /**
   * @param now monotonic time in ms
   * @param records number of questions and records that the header declares
   */
  admit(source: string, now: number, records = 1): Admission {
    const count = Math.max(1, Math.ceil(records / RECORDS_PER_PACKET));
    this.#advance(now);
    const before = this.#bySource.get(source) ?? 0;
    if (before >= MAX_PER_SOURCE) return 'too many from one source';
    if (before === 0 && this.#firstPackets < MAX_FIRST_PACKETS) this.#firstPackets += count;
    else if (this.#total < MAX_TOTAL) this.#total += count;
    else return 'too many from all sources';
    this.#bySource.set(source, before + count);
    return 'admitted';
  }

  #advance(now: number): void {
    if (now - this.#sliceStart >= SLICE_MS) {
      this.#sliceStart = now;
      this.#total = 0;
      this.#firstPackets = 0;
    }
    if (now - this.#windowStart >= WINDOW_MS) {
      this.#windowStart = now;
      this.#bySource.clear();
    }
  }
}
