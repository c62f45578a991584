/**
 * Group commit: while one fsync is under way further writes gather, and the next one covers them
 * all. Order is kept, and nothing is reported durable before its fsync returned.
 */
import type { Append, Storage } from '../storage/types.ts';

type Write = Append & Readonly<{ write: number }>;

/** What one append must hold so that it has the effect of `earlier` followed by `later`. */
export function merge(earlier: Append, later: Append): Append {
  if (later.firstIndex <= earlier.firstIndex) return later;
  const kept = earlier.entries.filter((entry) => entry.index < later.firstIndex);
  return { hardState: later.hardState, firstIndex: earlier.firstIndex, entries: kept.concat(later.entries) };
}

export type DiskEvents = Readonly<{
  /** Called with the newest write number that is on disk, with all before it. */
  durable: (write: number) => void;
  /** How long one write took by the clock, and as told by `pass`. */
  written: (ms: number, waitedMs: number) => void;
  /** Called once; after it nothing is written any more. */
  failed: (cause: unknown) => void;
}>;

export class DiskQueue {
  readonly #storage: Pick<Storage, 'append'>;
  readonly #now: () => number;
  readonly #on: DiskEvents;
  #waiting: Write | null = null;
  #busy: Promise<void> | null = null;
  /** Ms for which the write under way was waited for, and the one right before it. */
  #waited = { now: 0, before: 0 };

  /** @param now monotonic ms */
  constructor(storage: Pick<Storage, 'append'>, now: () => number, on: DiskEvents) {
    this.#storage = storage;
    this.#now = now;
    this.#on = on;
  }

  push(write: Write): void {
    this.#waiting = this.#waiting === null ? write : { ...merge(this.#waiting, write), write: write.write };
    this.#busy ??= this.#drain();
  }

  /**
   * The log became a snapshot. What waits belongs to the log before it, and merged with what follows the
   * snapshot it would leave a gap, or entries of two histories, in one document. The step that replaces the
   * log pushes a write of its own, which covers the one dropped here.
   */
  replaced(): void {
    this.#waiting = null;
  }

  /** Whether something is under way or waits. */
  get isBusy(): boolean {
    return this.#busy !== null;
  }

  /**
   * For how long the write under way has been waited for, as told by `pass`, or the one that it followed without a pause: a disk
   * that takes too long for each is not well for a moment in between. 0 where none is under way.
   */
  get stalledMs(): number {
    return Math.max(this.#waited.now, this.#waited.before);
  }

  /** So much time has passed in which this process ran: a clock would blame the disk for a computer that slept. */
  pass(ms: number): void {
    if (this.isBusy) this.#waited.now += ms;
  }

  /** Entries that wait for the write under way. */
  get waiting(): number {
    return this.#waiting?.entries.length ?? 0;
  }

  /** Resolves when nothing is under way. */
  async idle(): Promise<void> {
    await this.#busy;
  }

  async #drain(): Promise<void> {
    try {
      // Writes pushed in the same turn belong to the same fsync.
      await Promise.resolve();
      while (this.#waiting !== null) {
        const { write, ...append } = this.#waiting;
        this.#waiting = null;
        const begun = this.#now();
        await this.#storage.append(append);
        this.#on.written(this.#now() - begun, this.#waited.now);
        this.#waited = { now: 0, before: this.#waited.now };
        this.#on.durable(write);
      }
      this.#busy = null;
      this.#waited.before = 0;
    } catch (cause) {
      // #busy stays set: a store whose write failed takes no more (an fsync is never tried again).
      this.#on.failed(cause);
    }
  }
}
