import { setTimeout as delay } from 'node:timers/promises';

/** Conditions are polled because they usually concern another process. */
const LOOK_MS = 20;
/** Generous, to allow for a busy machine. */
const PATIENCE_MS = 30_000;

/**
 * Polls `condition` and resolves with its first result other than null, undefined or false. Rejects after
 * `limitMs`, or if the condition throws.
 */
export async function until<T>(
  what: string,
  condition: () => T | null | undefined | false | Promise<T | null | undefined | false>,
  limitMs = PATIENCE_MS,
): Promise<T> {
  for (const end = performance.now() + limitMs; ;) {
    const found = await condition();
    if (found !== null && found !== undefined && found !== false) return found;
    if (performance.now() > end) throw new Error(`not within ${limitMs} ms: ${what}`);
    await delay(LOOK_MS);
  }
}
