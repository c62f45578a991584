/** Batches record notifications, so that a burst becomes one summary. */
import type { AppNotification, RecordNotification, Schedule } from './types.ts';

/** A batch is due after this long without additions. */
const DEBOUNCE_MS = 1_500;
/** Maximum delay after the first notification in a batch. */
const MAX_WAIT_MS = 15_000;
/** Larger batches become a summary. */
const MAX_INDIVIDUAL = 3;

export class Batch implements Schedule {
  dueAt = Infinity;
  readonly #items: RecordNotification[] = [];
  #firstAt = 0;

  add(notification: RecordNotification, now: number): void {
    if (this.#items.length === 0) this.#firstAt = now;
    this.#items.push(notification);
    this.dueAt = Math.min(now + DEBOUNCE_MS, this.#firstAt + MAX_WAIT_MS);
  }

  /** Returns the individual notifications, or one summary if there are too many. */
  take(): readonly AppNotification[] {
    const items = this.#items.splice(0);
    this.dueAt = Infinity;
    if (items.length <= MAX_INDIVIDUAL) return items;
    const low = items.filter(({ kind }) => kind === 'low').length;
    return [{ kind: 'summary', finished: items.length - low, low }];
  }
}
