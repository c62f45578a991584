/**
 * Applies committed entries and installs snapshots in order, in slices, so that a long log or a
 * large snapshot never holds the event loop.
 */
import { setImmediate as turn } from 'node:timers/promises';
import { entryBytes } from '../raft/log.ts';
import type { Entry, SnapshotMeta } from '../raft/types.ts';

type Work = Readonly<{ entries: readonly Entry[] }> | Readonly<{ snapshot: SnapshotMeta }>;

const bytesOf = (work: Work) =>
  'entries' in work ? work.entries.reduce((bytes, entry) => bytes + entryBytes(entry), 0) : 0;

const SLICE_MS = 2;

export class ApplyQueue {
  readonly #prepare: (entry: Entry) => Iterator<unknown>;
  readonly #applyEntry: (entry: Entry) => void;
  readonly #restore: (snapshot: SnapshotMeta, goOn: () => boolean) => Promise<void>;
  readonly #afterSlice: () => void;
  readonly #failed: (cause: unknown) => void;
  #work: Work[] = [];
  /** Of the entries in it, and of those under way that are still to be applied. */
  #waitingBytes = 0;
  #underWayBytes = 0;
  #sliceEnd = 0;
  #busy: Promise<void> | null = null;
  #stopped = false;

  constructor(
    on: Readonly<{
      /** What can be done for an entry before it is applied: others may have a turn after each step. */
      prepare: (entry: Entry) => Iterator<unknown>;
      applyEntry: (entry: Entry) => void;
      /** `goOn` is false once the queue has been stopped. */
      restore: (snapshot: SnapshotMeta, goOn: () => boolean) => Promise<void>;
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

  /** How much the entries are that wait. */
  get waitingBytes(): number {
    return this.#waitingBytes + this.#underWayBytes;
  }

  push(work: Work): void {
    // It holds what they would do.
    if ('snapshot' in work) this.#clear();
    this.#work.push(work);
    this.#waitingBytes += bytesOf(work);
    this.#busy ??= this.#drain();
  }

  /** Stops after the slice under way and resolves then. */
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
      // Never within `push`: whoever pushes may be in the middle of something that applying would disturb.
      await Promise.resolve();
      // One for all batches that wait: nobody else has a turn between two of them.
      this.#sliceEnd = performance.now() + SLICE_MS;
      for (let work = this.#work.shift(); work !== undefined && !this.#stopped; work = this.#work.shift()) {
        this.#underWayBytes = bytesOf(work);
        this.#waitingBytes -= this.#underWayBytes;
        if ('snapshot' in work) await this.#restore(work.snapshot, () => !this.#halted());
        else await this.#applyAll(work.entries);
        this.#underWayBytes = 0;
        if (!this.#halted()) this.#afterSlice();
      }
      this.#busy = null;
    } catch (cause) {
      // #busy stays set: nothing may be applied behind a gap.
      this.#failed(cause);
    }
  }

  /** A method, because the flag changes behind the compiler's back while work is under way. */
  #halted(): boolean {
    return this.#stopped;
  }

  /** A snapshot came in meanwhile: nothing is left before it. */
  #isSuperseded(): boolean {
    const [next] = this.#work;
    return next !== undefined && 'snapshot' in next;
  }

  async #applyAll(entries: readonly Entry[]): Promise<void> {
    for (const entry of entries) {
      const steps = this.#prepare(entry);
      while (steps.next().done !== true) if (this.#isSliceOver() && !(await this.#goesOn())) return;
      this.#applyEntry(entry);
      this.#underWayBytes -= entryBytes(entry);
      if (this.#isSliceOver() && !(await this.#goesOn())) return;
    }
  }

  #isSliceOver(): boolean {
    return performance.now() >= this.#sliceEnd;
  }

  /** Ends the slice, and begins another once the others had their turn: false where nothing is to be applied any more. */
  async #goesOn(): Promise<boolean> {
    this.#afterSlice();
    await turn();
    this.#sliceEnd = performance.now() + SLICE_MS;
    return !this.#halted() && !this.#isSuperseded();
  }
}
