import { setTimeout as delay } from 'node:timers/promises';

/** Conditions are polled because they usually concern another process. */
const POLL_INTERVAL_MS = 20;
/** Generous, to allow for a busy machine. */
const TIMEOUT_MS = 90_000;

/**
 * Polls `condition` and resolves with its first result other than null, undefined or false. Rejects after
 * `limitMs`, or if the condition throws.
 */
export async function until<T>(
  description: string,
  condition: () => T | null | undefined | false | Promise<T | null | undefined | false>,
  limitMs = TIMEOUT_MS,
): Promise<T> {
  for (const end = performance.now() + limitMs; ;) {
    const result = await condition();
    if (result !== null && result !== undefined && result !== false) return result;
    if (performance.now() > end) throw new Error(`not within ${limitMs} ms: ${description}`);
    await delay(POLL_INTERVAL_MS);
  }
}
