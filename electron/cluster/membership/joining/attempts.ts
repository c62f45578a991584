/**
 * Exponential backoff for join attempts.
 *
 * A guess at the digits succeeds one time in a million. Each attempt counts as failed until it succeeds, so
 * parallel attempts gain nothing, and it also counts globally, so extra machines gain nothing.
 *
 * Secrets cannot be guessed, so only wrong ones count, and only per source. A flood then blocks no other
 * address, and valid joiners never block each other.
 */
import { HOUR_MS } from '#shared/lib/time.ts';

/** How a joiner is authorised. */
export type JoinMethod = 'digits' | 'secret';

/** Failures before the first wait. */
export const FREE_ATTEMPTS = 5;
export const FIRST_WAIT_MS = 60_000;
export const MAX_WAIT_MS = HOUR_MS;
/** The count resets after this long without a failure. */
const RESET_AFTER_MS = 2 * MAX_WAIT_MS;
/** Beyond this, the least recently seen source is evicted. */
const MAX_SOURCES = 1_024;

type FailureRecord = Readonly<{ failures: number; last: number }>;

export type Attempts = Readonly<{
  total: FailureRecord | null;
  /** The failure records by method and address, most recently seen last. */
  sources: ReadonlyMap<string, FailureRecord>;
}>;

export const NO_ATTEMPTS: Attempts = { total: null, sources: new Map() };

/**
 * Returns the ms until the source may try again, or 0.
 * @param now monotonic time in ms
 */
export function retryDelay(
  { total, sources }: Attempts,
  method: JoinMethod,
  source: string,
  now: number,
): number {
  const bySource = remainingWait(sources.get(keyOf(method, source)) ?? null, now);
  return method === 'digits' ? Math.max(bySource, remainingWait(total, now)) : bySource;
}

/** Records an attempt, which counts as failed until `recordSuccess`. */
export function recordAttempt(
  { total, sources }: Attempts,
  method: JoinMethod,
  source: string,
  now: number,
): Attempts {
  const key = keyOf(method, source);
  const others = [...sources].filter(([other]) => other !== key).slice(1 - MAX_SOURCES);
  return {
    total: method === 'digits' ? addFailure(total, now) : total,
    sources: new Map([...others, [key, addFailure(sources.get(key) ?? null, now)]]),
  };
}

/** Resets the source's count and, for digits, the global one. Other sources keep theirs. */
export function recordSuccess({ total, sources }: Attempts, method: JoinMethod, source: string): Attempts {
  const key = keyOf(method, source);
  return {
    total: method === 'digits' ? null : total,
    sources: new Map([...sources].filter(([other]) => other !== key)),
  };
}

/** The wait starts at the fifth failure and doubles with each further one. */
function remainingWait(record: FailureRecord | null, now: number): number {
  if (record === null || record.failures < FREE_ATTEMPTS) return 0;
  const wait = Math.min(MAX_WAIT_MS, FIRST_WAIT_MS * 2 ** (record.failures - FREE_ATTEMPTS));
  return Math.max(0, record.last + wait - now);
}

function addFailure(record: FailureRecord | null, now: number): FailureRecord {
  const isFresh = record === null || now - record.last > RESET_AFTER_MS;
  return { failures: isFresh ? 1 : record.failures + 1, last: now };
}

/** Treats an IPv4-mapped IPv6 address as IPv4. */
function keyOf(method: JoinMethod, source: string): string {
  return `${method} ${source.replace(/^::ffff:/i, '')}`;
}
