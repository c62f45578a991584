/** Slows down the guessing of passwords and PINs, account by account. */
import type { AuthErrorCode, AuthFailure } from '#shared/contract/access.ts';

/** Consecutive failures before the first delay. Each further failure doubles it. */
export const FREE_ATTEMPTS = 5;
const FIRST_DELAY_MS = 30_000;
const MAX_DELAY_MS = 15 * 60_000;
/** Unknown names are tracked too, so that a delay does not reveal who has an account. */
const MAX_ACCOUNTS = 10_000;

export class AttemptLimiter {
  readonly #now: () => number;
  /** For each account, its consecutive failures and when its delay ends. The least recently failed comes first. */
  readonly #failures = new Map<string, Readonly<{ count: number; blockedUntil: number }>>();
  readonly #running = new Set<Readonly<{ account: string }>>();

  /** @param now time in ms */
  constructor(now: () => number) {
    this.#now = now;
  }

  /** Runs `verify` unless the account has to wait. Resolves with null on success, and with `error` on failure. */
  async attempt(
    account: string,
    error: AuthErrorCode,
    verify: () => Promise<boolean>,
  ): Promise<AuthFailure | null> {
    const waitMs = this.#waitMs(account);
    if (waitMs > 0)
      return { ok: false, error: 'tooManyAttempts', retryAfterSeconds: Math.ceil(waitMs / 1000) };
    const attempt = { account };
    this.#running.add(attempt);
    try {
      if (await verify()) {
        this.#failures.delete(account);
        return null;
      }
      this.#recordFailure(account);
      return { ok: false, error };
    } finally {
      this.#running.delete(attempt);
    }
  }

  #waitMs(account: string): number {
    const { count = 0, blockedUntil = 0 } = this.#failures.get(account) ?? {};
    // Parallel guesses must not get past the limit.
    const running = [...this.#running].filter((attempt) => attempt.account === account).length;
    return running > 0 && count + running >= FREE_ATTEMPTS ? 1_000 : blockedUntil - this.#now();
  }

  #recordFailure(account: string): void {
    const count = (this.#failures.get(account)?.count ?? 0) + 1;
    const delayMs = Math.min(FIRST_DELAY_MS * 2 ** (count - FREE_ATTEMPTS), MAX_DELAY_MS);
    this.#failures.delete(account);
    this.#failures.set(account, { count, blockedUntil: count < FREE_ATTEMPTS ? 0 : this.#now() + delayMs });
    const [oldest] = this.#failures.keys();
    if (this.#failures.size > MAX_ACCOUNTS && oldest !== undefined) this.#failures.delete(oldest);
  }
}
