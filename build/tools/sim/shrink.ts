/** Minimises a failing run. */

/**
 * Finds a small failing subset of `count` steps by delta debugging (Zeller and Hildebrandt, TSE 2002).
 * @param fails whether the run still fails with these steps skipped
 * @returns the steps to skip
 */
export async function shrink(
  count: number,
  fails: (without: ReadonlySet<number>) => Promise<boolean>,
): Promise<ReadonlySet<number>> {
  let kept = Array.from({ length: count }, (_, step) => step);
  const without = (steps: readonly number[]) => {
    const included = new Set(steps);
    return new Set(Array.from({ length: count }, (_, step) => step).filter((step) => !included.has(step)));
  };
  for (let size = Math.ceil(count / 2); size >= 1; size = Math.floor(size / 2)) {
    for (let at = 0; at < kept.length;) {
      const rest = [...kept.slice(0, at), ...kept.slice(at + size)];
      if (await fails(without(rest))) kept = rest;
      else at += size;
    }
  }
  return without(kept);
}
