/** One token bucket per address. Callers pass `now` as monotonic time in ms. */

/** Beyond this, the least recently used address is evicted. */
const MAX_ADDRESSES = 256;

export type Ration = Readonly<{
  /** Bucket capacity. */
  burst: number;
  /** Refill rate. */
  perSecond: number;
}>;

type Bucket = Readonly<{ tokens: number; at: number }>;

export class TokenBuckets {
  readonly #ration: Ration;
  /** Least recently used first. */
  readonly #buckets = new Map<string, Bucket>();

  constructor(ration: Ration) {
    this.#ration = ration;
  }

  /** Takes one token if available. */
  admits(address: string, now: number): boolean {
    const admitted = this.#tokens(address, now) >= 1;
    this.charge(address, admitted ? 1 : 0, now);
    return admitted;
  }

  /** Charges for work already done. The balance may go negative. */
  charge(address: string, tokens: number, now: number): void {
    const left = this.#tokens(address, now) - tokens;
    this.#buckets.delete(address);
    this.#buckets.set(address, { tokens: left, at: now });
    const [oldest] = this.#buckets.keys();
    if (this.#buckets.size > MAX_ADDRESSES && oldest !== undefined) this.#buckets.delete(oldest);
  }

  /** Returns the ms until the balance is no longer negative. */
  waitOf(address: string, now: number): number {
    const tokens = this.#tokens(address, now);
    return tokens >= 0 ? 0 : (-tokens / this.#ration.perSecond) * 1_000;
  }

  #tokens(address: string, now: number): number {
    const { burst, perSecond } = this.#ration;
    const { tokens, at } = this.#buckets.get(address) ?? { tokens: burst, at: now };
    return Math.min(burst, tokens + ((now - at) / 1_000) * perSecond);
  }
}
