/** What PrintRaft sets out to reach, and whether a measurement does. The rates of `throughput` stand with its loads. */
import { defaultTiming } from '../../electron/replica/options.ts';
import type { Must, Rates, Result } from './part.ts';

/** Each in the unit of its figure. */
export const MUSTS = {
  /** × etcd's. */
  p99: { median: { atMost: 1 } },
  /** ms to the next write. */
  killed: { median: { atMost: 200 }, worst: 600, times: 50 },
  /** Likewise: two election timeouts, each of which is drawn from once to twice that time. */
  silent: { worst: 2 * 2 * defaultTiming.election },
  /** Elections. */
  calm: { worst: 0 },
  /** MB. */
  memoryAtRest: { worst: 100 },
  memoryAtWork: { worst: 200 },
  /** ms to the first linearizable read. */
  start: { median: { atMost: 1_000 } },
  /** ms of the event loop. */
  delay: { median: { atMost: 10 } },
  slice: { worst: 50 },
  /** × what a write costs a small shop. */
  flat: { median: { atLeast: 0.8, atMost: 1.2 } },
  /** More than it was, in MB and in files or handles: as much comes and goes from one minute to the next. */
  memoryGrowth: { worst: 10 },
  countGrowth: { worst: 2 },
  /** × what a quiet shop writes: two that are alike differ by up to a tenth. */
  asQuiet: { median: { atLeast: 0.9 } },
  /** × what a write costs the leader of three. */
  leaderOfThirty: { median: { atMost: 2 } },
  /** kB/s. */
  sentAtRest: { median: { atMost: 25 } },
  /** % of a core. */
  processorAtRest: { median: { atMost: 1 } },
} as const satisfies Record<string, Must>;

export type Verdict = 'met' | 'missed';

/** Null where there is no must, or too little to hold against it. */
export function verdictOf(result: Result): Verdict | null {
  if (result.kind === 'left out' || result.must === undefined) return null;
  const measured = result.kind === 'rates' ? soundRatio(result) : result.ours;
  // Not every system tells everything.
  if (measured === undefined || Number.isNaN(measured.median)) return null;
  const {
    median: { atLeast = -Infinity, atMost = Infinity } = {},
    worst = Infinity,
    times = 0,
  } = result.must;
  if (measured.median < atLeast || measured.median > atMost || measured.most > worst) return 'missed';
  return result.kind === 'figure' && result.times < times ? null : 'met';
}

/** To be ahead of one who failed shows nothing. */
const soundRatio = ({ ratio, theirs }: Rates) =>
  theirs?.refused === 0 && theirs.unanswered === 0 ? ratio : undefined;
