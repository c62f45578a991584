/**
 * Throttles token guessing. Tokens have 256 bits and cannot be guessed, so this only limits the load and log
 * noise of a flood.
 */
import { rateLimitKey } from './addresses.ts';

/** Invalid tokens from one network before it is blocked. */
export const MAX_FAILURES = 20;
/** How long a block lasts and failures are remembered. */
export const WINDOW_MS = 60_000;
/** Beyond this, the least recently seen network is evicted. */
const MAX_NETWORKS = 4096;

type FailureRecord = { since: number; failures: number; lastGuess: string };

export type AuthThrottle = Readonly<{
  /** Returns the ms until the address is unblocked, or 0 if it is not blocked. */
  retryAfterMs: (address: string) => number;
  /**
   * Records an invalid token, identified by `guess`. Repeats of the last guess do not count, so that a client
   * with a revoked token cannot lock out others on its machine.
   * @returns true if this failure triggered the block
   */
  recordFailure: (address: string, guess: string) => boolean;
}>;

/** @param now monotonic time in ms */
export function createAuthThrottle(now: () => number = () => performance.now()): AuthThrottle {
  const networks = new Map<string, FailureRecord>();

  const activeRecord = (network: string): FailureRecord | undefined => {
    const record = networks.get(network);
    if (record === undefined || now() - record.since < WINDOW_MS) return record;
    networks.delete(network);
    return undefined;
  };

  return {
    retryAfterMs: (address) => {
      const record = activeRecord(rateLimitKey(address));
      return record !== undefined && record.failures >= MAX_FAILURES ? record.since + WINDOW_MS - now() : 0;
    },
    recordFailure: (address, guess) => {
      const network = rateLimitKey(address);
      const record = activeRecord(network);
      if (record?.lastGuess === guess) return false;
      const failures = (record?.failures ?? 0) + 1;
      const blocks = failures === MAX_FAILURES;
      networks.delete(network);
      // Restart the window when blocking, so that the block lasts its full length.
      networks.set(network, {
        since: blocks || record === undefined ? now() : record.since,
        failures,
        lastGuess: guess,
      });
      const [oldest] = networks.keys();
      if (networks.size > MAX_NETWORKS && oldest !== undefined) networks.delete(oldest);
      return blocks;
    },
  };
}
