/** Logs the renderer's policy violations, rate-limited so that it cannot fill the disk. */
import type { Logger } from '../logging/logger.ts';
import type { Breach } from './policy.ts';

/** Further violations are only counted. */
const PER_MINUTE = 20;
const MINUTE_MS = 60_000;

/** @param now monotonic time in ms */
export function createBreaches(log: Logger, now: () => number = () => performance.now()): Breach {
  let since = now();
  let told = 0;
  let untold = 0;
  return (what) => {
    if (now() - since >= MINUTE_MS) {
      if (untold > 0) log.warn(`Suppressed ${untold} more policy violations.`);
      since = now();
      told = untold = 0;
    }
    if (told >= PER_MINUTE) {
      untold += 1;
      return;
    }
    told += 1;
    log.warn(`Policy violation: the renderer ${what}.`);
  };
}
