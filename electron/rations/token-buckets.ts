/** How much of something each address may have: a token bucket for each. No clock of its own: `now` is in ms, monotonic. */

/** Addresses remembered; the one that was quiet for longest is forgotten first. */
const MAX_ADDRESSES = 256;

export type Ration = Readonly<{
  /** Tokens at once, after a quiet time. */
  burst: number;
  /** Tokens a second from then on. */
  perSecond: number;
}>;

type Bucket = Readonly<{ tokens: number; at: number }>;

export class TokenBuckets {
  readonly #ration: Ration;
  /** In the order of their last use. */
  readonly #buckets = new Map<string, Bucket>();

  constructor(ration: Ration) {
    this.#ration = ration;
  }

  /** Takes one token, if that address has one. */
  admits(address: string, now: number): boolean {
    const admitted = this.#tokens(address, now) >= 1;
    this.charge(address, admitted ? 1 : 0, now);
    return admitted;
  }

  /** Takes tokens for what is done already: what the address has not got, it owes. */
  charge(address: string, tokens: number, now: number): void {
    const left = this.#tokens(address, now) - tokens;
    this.#buckets.delete(address);
    this.#buckets.set(address, { tokens: left, at: now });
    const [oldest] = this.#buckets.keys();
    if (this.#buckets.size > MAX_ADDRESSES && oldest !== undefined) this.#buckets.delete(oldest);
  }

  /** Ms until that address owes nothing; 0 where it does not. */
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
