/** One token bucket per address. Callers pass `now` as monotonic time in ms. */

/** Beyond this, the least recently used address is evicted. */
const MAX_ADDRESSES = 256;

export type RateLimit = Readonly<{
  /** Bucket capacity. */
  burst: number;
  /** Refill rate. */
  perSecond: number;
}>;

type Bucket = Readonly<{ tokens: number; at: number }>;

export class TokenBuckets {
  readonly #limit: RateLimit;
  /** The bucket of each address, least recently used first. */
  readonly #buckets = new Map<string, Bucket>();

  constructor(limit: RateLimit) {
    this.#limit = limit;
  }

  /** Takes one token if available. */
  tryTake(address: string, now: number): boolean {
    const admitted = this.#tokens(address, now) >= 1;
    this.charge(address, admitted ? 1 : 0, now);
    return admitted;
  }

  /** Charges for work already done. The balance may go negative. */
  charge(address: string, tokens: number, now: number): void {
    const balance = this.#tokens(address, now) - tokens;
    this.#buckets.delete(address);
    this.#buckets.set(address, { tokens: balance, at: now });
    const [oldest] = this.#buckets.keys();
    if (this.#buckets.size > MAX_ADDRESSES && oldest !== undefined) this.#buckets.delete(oldest);
  }

  /** Returns the ms until the balance is no longer negative. */
  delayFor(address: string, now: number): number {
    const tokens = this.#tokens(address, now);
    return tokens >= 0 ? 0 : (-tokens / this.#limit.perSecond) * 1_000;
  }

  #tokens(address: string, now: number): number {
    const { burst, perSecond } = this.#limit;
    const { tokens, at } = this.#buckets.get(address) ?? { tokens: burst, at: now };
    return Math.min(burst, tokens + ((now - at) / 1_000) * perSecond);
  }
}
