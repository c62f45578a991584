/** Decides whether to reload the page after a renderer crash. */

/** More crashes than this within `WINDOW_MS` count as a crash loop. */
const MAX_CRASHES = 3;
const WINDOW_MS = 60_000;

/**
 * @param now monotonic time in ms
 * @returns a function to call on each crash; it returns true if the page should be reloaded
 */
export function createCrashLimiter(now: () => number): () => boolean {
  let times: number[] = [];
  return () => {
    const at = now();
    times = [...times.filter((time) => at - time < WINDOW_MS), at];
    return times.length <= MAX_CRASHES;
  };
}
