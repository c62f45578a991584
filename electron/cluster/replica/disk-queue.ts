/**
 * Group commit: writes queued during one fsync are all covered by the next. Order is preserved, and no write
 * is reported durable before its fsync returns. A write that does not fit on the disk stays queued and is tried
 * again, so the Raft core sees a full disk as a stalled one.
 */
import { LogFullError } from '../storage/errors.ts';
import type { Append, Storage } from '../storage/types.ts';

export const RETRY_MS = 2_000;

type Write = Append & Readonly<{ write: number }>;

/** Returns one append equivalent to `earlier` followed by `later`. */
export function merge(earlier: Append, later: Append): Append {
  if (later.firstIndex <= earlier.firstIndex) return later;
  const kept = earlier.entries.filter((entry) => entry.index < later.firstIndex);
  return { hardState: later.hardState, firstIndex: earlier.firstIndex, entries: kept.concat(later.entries) };
}

const combine = (earlier: Write | null, later: Write): Write =>
  earlier === null ? later : { ...merge(earlier, later), write: later.write };

export type DiskEvents = Readonly<{
  /** Called when all writes up to this number are on disk. */
  durable: (write: number) => void;
  /** Duration of one write, by the clock and as accumulated through `advance`. */
  written: (ms: number, waitedMs: number) => void;
  /** Called once. No further writes follow. */
  failed: (cause: unknown) => void;
}>;

export class DiskQueue {
  readonly #storage: Pick<Storage, 'append'>;
  readonly #now: () => number;
  readonly #on: DiskEvents;
  #queued: Write | null = null;
  /** The write in flight, unless a snapshot has superseded it. */
  #writing: Write | null = null;
  #busy: Promise<void> | null = null;
  /** Time in ms until the next attempt. Null unless the last one found the disk full. */
  #retryInMs: number | null = null;
  /** Time in ms spent waiting for the current write and for the previous one. */
  #waited = { now: 0, before: 0 };

  /** @param now monotonic ms */
  constructor(storage: Pick<Storage, 'append'>, now: () => number, on: DiskEvents) {
    this.#storage = storage;
    this.#now = now;
    this.#on = on;
  }

  push(write: Write): void {
    this.#queued = combine(this.#queued, write);
    if (!this.isFull) this.#busy ??= this.#drain();
  }

  /**
   * Drops the queued write after a snapshot has replaced the log. Merging it with later writes would leave a
   * gap or mix entries of two histories. The step that replaces the log pushes its own write, which
   * supersedes the dropped one.
   */
  dropQueued(): void {
    this.#queued = null;
    this.#writing = null;
  }

  /** Whether writes are waiting for space on the disk. */
  get isFull(): boolean {
    return this.#retryInMs !== null;
  }

  /** Whether a write is queued or in flight. False while writes wait for space. */
  get isBusy(): boolean {
    return this.#busy !== null;
  }

  /**
   * The longer wait of the current write and the one directly before it, so that a consistently slow disk
   * does not look healthy between writes. 0 if idle.
   */
  get stalledMs(): number {
    return Math.max(this.#waited.now, this.#waited.before);
  }

  /**
   * Adds time during which the process was running. Reading a clock would count system sleep as a disk stall.
   */
  advance(ms: number): void {
    if (this.isBusy) this.#waited.now += ms;
    else if (this.#retryInMs !== null && (this.#retryInMs -= ms) <= 0) this.#busy = this.#drain();
  }

  /** Number of entries queued behind the write in flight. */
  get queuedEntries(): number {
    return this.#queued?.entries.length ?? 0;
  }

  /** Resolves when no write is in flight. */
  async idle(): Promise<void> {
    await this.#busy;
  }

  async #drain(): Promise<void> {
    try {
      // Let writes pushed in the same event loop turn share an fsync.
      await Promise.resolve();
      while (this.#queued !== null) {
        const { write, ...append } = this.#queued;
        this.#writing = this.#queued;
        this.#queued = null;
        const startedAt = this.#now();
        await this.#storage.append(append);
        this.#retryInMs = null;
        this.#on.written(this.#now() - startedAt, this.#waited.now);
        this.#waited = { now: 0, before: this.#waited.now };
        this.#on.durable(write);
      }
      this.#busy = null;
      this.#waited.before = 0;
    } catch (cause) {
      // After any other failure, #busy stays set to block further writes: the disk's state is unknown.
      if (cause instanceof LogFullError) this.#waitForSpace();
      else this.#on.failed(cause);
    }
  }

  #waitForSpace(): void {
    this.#queued = this.#queued === null ? this.#writing : combine(this.#writing, this.#queued);
    this.#retryInMs = RETRY_MS;
    this.#waited = { now: 0, before: 0 };
    this.#busy = null;
  }
}
