/** Batches record notifications, so that a burst becomes one summary. */
import type { AppNotification, RecordNotification } from './types.ts';

/** A batch is due after this long without additions. */
const DEBOUNCE_MS = 1_500;
/** Maximum delay after the first notification in a batch. */
const MAX_WAIT_MS = 15_000;
/** Larger batches become a summary. */
const MAX_INDIVIDUAL = 3;

export type Batch = Readonly<{
  /** The first `MAX_INDIVIDUAL` notifications. */
  items: readonly RecordNotification[];
  finished: number;
  low: number;
  firstAt: number;
  lastAt: number;
}>;

export const EMPTY_BATCH: Batch = { items: [], finished: 0, low: 0, firstAt: 0, lastAt: 0 };

/** @param now monotonic time in ms */
export function addToBatch(batch: Batch, notifications: readonly RecordNotification[], now: number): Batch {
  if (notifications.length === 0) return batch;
  const low = notifications.filter(({ kind }) => kind === 'low').length;
  return {
    items: [...batch.items, ...notifications].slice(0, MAX_INDIVIDUAL),
    finished: batch.finished + notifications.length - low,
    low: batch.low + low,
    firstAt: isEmpty(batch) ? now : batch.firstAt,
    lastAt: now,
  };
}

/** Returns when the batch is due, or null if it is empty. */
export function dueAt(batch: Batch): number | null {
  return isEmpty(batch) ? null : Math.min(batch.lastAt + DEBOUNCE_MS, batch.firstAt + MAX_WAIT_MS);
}

/** Returns the individual notifications, or one summary if there are too many. */
export function summarise({ items, finished, low }: Batch): readonly AppNotification[] {
  return finished + low <= MAX_INDIVIDUAL ? items : [{ kind: 'summary', finished, low }];
}

function isEmpty({ items }: Batch): boolean {
  return items.length === 0;
}
