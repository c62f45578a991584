/**
 * Runs `task` now, and again `intervalMs` after each run ends, skipping runs while the page is hidden.
 * @param task must not reject
 * @returns a function that stops polling
 */
export function poll(task: (signal: AbortSignal) => Promise<void>, intervalMs: number): () => void {
  const stopped = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const run = async () => {
    if (!document.hidden) await task(stopped.signal);
    if (!stopped.signal.aborted) timer = setTimeout(() => void run(), intervalMs);
  };
  void run();
  return () => {
    stopped.abort();
    clearTimeout(timer);
  };
}
