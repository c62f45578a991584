/** Batches record notifications, so that a burst becomes one summary. */
import type { Notice, RecordNotice } from './notice.ts';

/** A batch is due after this long without additions. */
const QUIET_MS = 1_500;
/** Maximum delay after the first notification in a batch. */
const LONGEST_MS = 15_000;
/** Larger batches become a summary. */
const SEPARATELY = 3;

export type Gathered = Readonly<{
  /** The first `MAX_INDIVIDUAL` notifications. */
  kept: readonly RecordNotice[];
  finished: number;
  low: number;
  first: number;
  last: number;
}>;

export const NOTHING: Gathered = { kept: [], finished: 0, low: 0, first: 0, last: 0 };

/** @param now monotonic time in ms */
export function gather(gathered: Gathered, notices: readonly RecordNotice[], now: number): Gathered {
  if (notices.length === 0) return gathered;
  const low = notices.filter(({ kind }) => kind === 'low').length;
  return {
    kept: [...gathered.kept, ...notices].slice(0, SEPARATELY),
    finished: gathered.finished + notices.length - low,
    low: gathered.low + low,
    first: isEmpty(gathered) ? now : gathered.first,
    last: now,
  };
}

/** Returns when the batch is due, or null if it is empty. */
export function dueAt(gathered: Gathered): number | null {
  return isEmpty(gathered) ? null : Math.min(gathered.last + QUIET_MS, gathered.first + LONGEST_MS);
}

/** Returns the individual notifications, or one summary if there are too many. */
export function summed({ kept, finished, low }: Gathered): readonly Notice[] {
  return finished + low <= SEPARATELY ? kept : [{ kind: 'summary', finished, low }];
}

function isEmpty({ kept }: Gathered): boolean {
  return kept.length === 0;
}
