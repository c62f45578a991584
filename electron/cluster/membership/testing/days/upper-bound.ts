/**
 * Upper bound on write availability: the longest time with a quorum, given the whole schedule in advance. The
 * policy's constraints apply: three voters (or five, if allowed) and never fewer, a change needs majorities
 * of the old and new voters at once (Raft §6), and new voters must be online. Catch-up, stabilisation and
 * election times are ignored and the initial voters are free, which makes it a true bound.
 *
 * Computed by dynamic programming over intervals with a constant set of machines. The state is the voter set.
 */

/** An interval in which exactly these machines are on and connected. Bit n is machine n. */
export type Slice = Readonly<{ ms: number; on: number }>;

/**
 * @param sizes allowed numbers of voters
 * @returns ms
 */
export function bestPossible(slices: readonly Slice[], machines: number, sizes: readonly number[]): number {
  const states = sizes.flatMap((size) => subsets(machines, size).map((voters) => ({ voters, size })));
  let values = states.map(() => 0);
  for (const { ms, on } of slices) {
    const hasQuorum = ({ voters, size }: (typeof states)[number]) => 2 * popcount(voters & on) > size;
    // Keyed by the set of offline voters: they may stay, but no other offline machine can be promoted.
    const best = new Map<number, Map<number, number>>();
    states.forEach((state, n) => {
      const value = values[n] ?? 0;
      if (!hasQuorum(state)) return;
      for (const off of submasks(state.voters & ~on)) {
        const bySize = best.get(off) ?? new Map<number, number>();
        best.set(off, bySize);
        bySize.set(state.size, Math.max(bySize.get(state.size) ?? -Infinity, value + ms));
      }
    });
    values = states.map((state, n) => {
      if (!hasQuorum(state)) return values[n] ?? 0;
      const from = [...(best.get(state.voters & ~on) ?? [])].filter(([size]) => size <= state.size);
      return from.reduce((max, [, value]) => Math.max(max, value), 0);
    });
  }
  return values.reduce((max, value) => Math.max(max, value), 0);
}

/** Availability of the best fixed voter set, chosen with hindsight. */
export function bestFixed(slices: readonly Slice[], machines: number, size: number): number {
  return subsets(machines, size).reduce((max, voters) => {
    const working = slices.filter(({ on }) => 2 * popcount(voters & on) > size);
    return Math.max(max, total(working));
  }, 0);
}

/** Total ms in which at least this many machines are on. */
export function timeWithAtLeast(slices: readonly Slice[], machines: number): number {
  return total(slices.filter(({ on }) => popcount(on) >= machines));
}

function total(slices: readonly Slice[]): number {
  return slices.reduce((sum, { ms }) => sum + ms, 0);
}

function subsets(machines: number, size: number): number[] {
  return Array.from({ length: 1 << machines }, (_, mask) => mask).filter((mask) => popcount(mask) === size);
}

/** Returns all subsets, including the empty set and `mask` itself. */
function submasks(mask: number): number[] {
  const found = [0];
  for (let part = mask; part > 0; part = (part - 1) & mask) found.push(part);
  return found;
}

function popcount(mask: number): number {
  let count = 0;
  for (let rest = mask; rest > 0; rest &= rest - 1) count++;
  return count;
}
