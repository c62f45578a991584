/**
 * Returns a function that gives the milliseconds of computing since this call. Elapsed time also counts other
 * processes, and CPU time also counts other threads, so it takes the smaller of the two.
 */
export function startStopwatch(): () => number {
  const startedAt = performance.now();
  const before = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(before);
    return Math.min(performance.now() - startedAt, (user + system) / 1_000);
  };
}
