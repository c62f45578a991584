/**
 * Limits how many packets are processed, so that the cost of a flood is bounded and spread over time. Pure.
 */

/** Packets per second. A workstation sends at most two, but an mDNS reflector relays a whole network. */
const PER_SOURCE = 64;
const WINDOW_MS = 1_000;
/** Packets per slice from all sources, not counting each source's first. */
const FROM_ALL = 64;
/** Separate allowance per slice for each source's first packet, so that a flood cannot hide new peers. */
const FIRST_OF = 128;
const SLICE_MS = 100;
/**
 * This many records (more than an announcement has) count as one packet. Parsing 192 records takes about 7
 * ms.
 */
const RECORDS_A_PACKET = 8;

export type Admission = 'admitted' | 'too many from one source' | 'too many from all sources';

export class FloodGate {
  #windowFrom = Number.NEGATIVE_INFINITY;
  #sliceFrom = Number.NEGATIVE_INFINITY;
  #all = 0;
  #firsts = 0;
  /**
   * Counts for the current window. Bounded by the two slice limits, since rejected sources are not stored.
   */
  readonly #bySource = new Map<string, number>();

  /**
   * @param now monotonic time in ms
   * @param records number of questions and records that the header declares
   */
  admit(source: string, now: number, records = 1): Admission {
    const count = Math.max(1, Math.ceil(records / RECORDS_A_PACKET));
    this.#turn(now);
    const before = this.#bySource.get(source) ?? 0;
    if (before >= PER_SOURCE) return 'too many from one source';
    if (before === 0 && this.#firsts < FIRST_OF) this.#firsts += count;
    else if (this.#all < FROM_ALL) this.#all += count;
    else return 'too many from all sources';
    this.#bySource.set(source, before + count);
    return 'admitted';
  }

  #turn(now: number): void {
    if (now - this.#sliceFrom >= SLICE_MS) {
      this.#sliceFrom = now;
      this.#all = this.#firsts = 0;
    }
    if (now - this.#windowFrom >= WINDOW_MS) {
      this.#windowFrom = now;
      this.#bySource.clear();
    }
  }
}
