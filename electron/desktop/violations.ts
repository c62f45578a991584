/** Logs the renderer's policy violations, rate-limited so that it cannot fill the disk. */
import { MINUTE_MS } from '#shared/lib/time.ts';
import type { Logger } from '../platform/logging/logger.ts';
import type { ViolationReporter } from './security-policy.ts';

/** Further violations are only counted. */
const MAX_LOGGED_PER_MINUTE = 20;

/** @param now monotonic time in ms */
export function createViolationReporter(
  log: Logger,
  now: () => number = () => performance.now(),
): ViolationReporter {
  let windowStart = now();
  let logged = 0;
  let suppressed = 0;
  return (violation) => {
    if (now() - windowStart >= MINUTE_MS) {
      if (suppressed > 0) log.warn(`Suppressed ${suppressed} more policy violations.`);
      windowStart = now();
      logged = 0;
      suppressed = 0;
    }
    if (logged >= MAX_LOGGED_PER_MINUTE) {
      suppressed += 1;
      return;
    }
    logged += 1;
    log.warn(`Policy violation: the renderer ${violation}.`);
  };
}
