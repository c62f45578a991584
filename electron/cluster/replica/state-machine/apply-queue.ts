/**
 * Applies committed entries and installs snapshots in order. Works in time slices so that a long log or a
 * large snapshot never blocks the event loop.
 */
import { setImmediate as turn } from 'node:timers/promises';
import { sumBy } from '#shared/lib/arrays.ts';
import { entryBytes } from '../../raft/log.ts';
import type { Entry, SnapshotMeta } from '../../raft/types.ts';

type Work = Readonly<{ entries: readonly Entry[] }> | Readonly<{ snapshot: SnapshotMeta }>;

const bytesOf = (work: Work) => ('entries' in work ? sumBy(work.entries, entryBytes) : 0);

const SLICE_MS = 2;

export class ApplyQueue {
  readonly #prepare: (entry: Entry) => Iterator<unknown>;
  readonly #applyEntry: (entry: Entry) => void;
  readonly #restore: (snapshot: SnapshotMeta, shouldContinue: () => boolean) => Promise<void>;
  readonly #afterSlice: () => void;
  readonly #failed: (cause: unknown) => void;
  #work: Work[] = [];
  /** Bytes of queued entries, and of unapplied entries in the current batch. */
  #waitingBytes = 0;
  #inFlightBytes = 0;
  #sliceEnd = 0;
  #busy: Promise<void> | null = null;
  #stopped = false;

  constructor(
    on: Readonly<{
      /** Preparatory work for an entry. The queue may yield to the event loop after each step. */
      prepare: (entry: Entry) => Iterator<unknown>;
      applyEntry: (entry: Entry) => void;
      /** `shouldContinue` returns false once the queue has been stopped. */
      restore: (snapshot: SnapshotMeta, shouldContinue: () => boolean) => Promise<void>;
      /** Called after each slice of entries, and after each restore. */
      afterSlice: () => void;
      failed: (cause: unknown) => void;
    }>,
  ) {
    this.#prepare = on.prepare;
    this.#applyEntry = on.applyEntry;
    this.#restore = on.restore;
    this.#afterSlice = on.afterSlice;
    this.#failed = on.failed;
  }

  /** Total size of the entries not yet applied. */
  get waitingBytes(): number {
    return this.#waitingBytes + this.#inFlightBytes;
  }

  push(work: Work): void {
    // A snapshot supersedes all queued work.
    if ('snapshot' in work) this.#clear();
    this.#work.push(work);
    this.#waitingBytes += bytesOf(work);
    this.#busy ??= this.#drain();
  }

  /** Stops after the current slice and then resolves. */
  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#busy;
  }

  #clear(): void {
    this.#work = [];
    this.#waitingBytes = 0;
  }

  async #drain(): Promise<void> {
    try {
      // Never apply synchronously in `push`: the caller may not be re-entrant.
      await Promise.resolve();
      // Queued batches share one deadline, because the loop does not yield between them.
      this.#sliceEnd = performance.now() + SLICE_MS;
      for (let work = this.#work.shift(); work !== undefined && !this.#stopped; work = this.#work.shift()) {
        this.#inFlightBytes = bytesOf(work);
        this.#waitingBytes -= this.#inFlightBytes;
        if ('snapshot' in work) await this.#restore(work.snapshot, () => !this.#isStopped());
        else await this.#applyAll(work.entries);
        this.#inFlightBytes = 0;
        if (!this.#isStopped()) this.#afterSlice();
      }
      this.#busy = null;
    } catch (cause) {
      // #busy stays set so that nothing is applied after a gap.
      this.#failed(cause);
    }
  }

  /** A method, so that TypeScript does not narrow the flag across awaits. */
  #isStopped(): boolean {
    return this.#stopped;
  }

  /** Whether a newly queued snapshot supersedes the current batch. */
  #isSuperseded(): boolean {
    const [next] = this.#work;
    return next !== undefined && 'snapshot' in next;
  }

  async #applyAll(entries: readonly Entry[]): Promise<void> {
    for (const entry of entries) {
      const steps = this.#prepare(entry);
      while (steps.next().done !== true) if (this.#isSliceOver() && !(await this.#nextSlice())) return;
      this.#applyEntry(entry);
      this.#inFlightBytes -= entryBytes(entry);
      if (this.#isSliceOver() && !(await this.#nextSlice())) return;
    }
  }

  #isSliceOver(): boolean {
    return performance.now() >= this.#sliceEnd;
  }

  /**
   * Ends the slice, yields to the event loop and starts the next. Returns false if the batch should be
   * abandoned.
   */
  async #nextSlice(): Promise<boolean> {
    this.#afterSlice();
    await turn();
    this.#sliceEnd = performance.now() + SLICE_MS;
    return !this.#isStopped() && !this.#isSuperseded();
  }
}
