/** What loads did, one by one and over the rounds. */
import type { Done } from './client/orders.ts';
import { ratioOf, type Turns } from './in-turns.ts';
import type { Rates, Side } from './part.ts';
import { spread } from './spread.ts';

/** One load. Times in ms. */
export type Loaded = Readonly<{
  perSecond: number;
  p50: number;
  p99: number;
  refused: number;
  unanswered: number;
}>;

export function loaded({ latencies, seconds, refused, unanswered }: Done): Loaded {
  const sorted = latencies.toSorted();
  const at = (part: number) => sorted[Math.floor((sorted.length - 1) * part)] ?? Number.NaN;
  return { perSecond: sorted.length / seconds, p50: at(0.5), p99: at(0.99), refused, unanswered };
}

/** Throws where there was no load. */
export const sideOf = (loads: readonly Loaded[]): Side => ({
  perSecond: spread(loads.map(({ perSecond }) => perSecond)),
  p50: spread(loads.map(({ p50 }) => p50)),
  p99: spread(loads.map(({ p99 }) => p99)),
  refused: loads.reduce((sum, { refused }) => sum + refused, 0),
  unanswered: loads.reduce((sum, { unanswered }) => sum + unanswered, 0),
});

/** Loads that were made in turns, side by side. */
export function compared([ours, theirs]: Turns<Loaded>): Pick<Rates, 'ours' | 'theirs' | 'ratio'> {
  const rates = (loads: readonly Loaded[]) => loads.map(({ perSecond }) => perSecond);
  return { ours: sideOf(ours), theirs: sideOf(theirs), ratio: ratioOf([rates(ours), rates(theirs)]) };
}
