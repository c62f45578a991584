/** What PrintRaft sets out to reach, and whether a measurement does. The rates of `throughput` stand with its loads. */
import { defaultTiming } from '../../electron/replica/options.ts';
import type { Must, Result } from './part.ts';

/** A fifth either way is what two alike may differ by on a shared machine. */
const SAME = { atLeast: 0.8, atMost: 1.2 } as const;

/** Each in the unit of its figure. */
export const MUSTS = {
  /** × etcd's. */
  p99: { atMost: 1 },
  /** ms to the next write. */
  killed: { atMost: 200, worst: 600 },
  /** Likewise: two election timeouts, each of which is drawn from once to twice that time. */
  silent: { worst: 2 * 2 * defaultTiming.election },
  /** MB. */
  memoryAtRest: { worst: 100 },
  memoryAtWork: { worst: 200 },
  /** ms to the first linearizable read. */
  start: { atMost: 1_000 },
  /** ms of the event loop. */
  delay: { atMost: 10 },
  slice: { worst: 50 },
  /** × what a small shop takes. */
  flat: SAME,
  /** × what it was. */
  noGrowth: { worst: SAME.atMost },
  /** × what a quiet shop writes. */
  asQuiet: { atLeast: SAME.atLeast },
  /** × what a write costs the leader of three. */
  leaderOfThirty: { atMost: 2 },
  /** kB/s. */
  sentAtRest: { atMost: 25 },
  /** % of a core. */
  processorAtRest: { atMost: 1 },
} as const satisfies Record<string, Must>;

export type Verdict = 'met' | 'missed';

/** Null where there is no must, or nothing to hold against it: a ratio without etcd, or of what this system does not tell. */
export function verdictOf(result: Result): Verdict | null {
  if (result.kind === 'left out' || result.must === undefined) return null;
  const measured = result.kind === 'rates' ? result.ratio : result.ours;
  if (measured === undefined || Number.isNaN(measured.median)) return null;
  const { atLeast = -Infinity, atMost = Infinity, worst = Infinity } = result.must;
  const { median, most } = measured;
  return median >= atLeast && median <= atMost && most <= worst ? 'met' : 'missed';
}
