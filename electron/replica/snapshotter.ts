/** When a node takes a snapshot (Raft §7). How one is written and loaded: `snapshots.ts`. */
import type { Index, SnapshotMeta } from '../raft/types.ts';
import { SnapshotTooLargeError } from '../storage/errors.ts';
import type { Storage } from '../storage/types.ts';
import type { Frozen, Machine } from './machine.ts';
import type { Timing } from './options.ts';
import type { KnownSegments } from './recount.ts';
import { loadSnapshot, writeSnapshot } from './snapshots.ts';

/** At rest a tenth of the entries will do: those that no snapshot covers are applied anew at the next start. */
const AT_REST = 10;

type SnapshotEvery = Pick<Timing, 'snapshotEntries' | 'snapshotBytes'>;

/** Whether one that is due is to wait, with so many bytes of entries applied since the last. */
export type PutOff = (bytes: number) => boolean;

export type SnapshotEvents = Readonly<{
  /** A snapshot of this state is durable. */
  compacted: (snapshot: SnapshotMeta) => void;
  /** One was given up, or is of no use; the node goes on. */
  dropped: (reason: 'no room for a snapshot' | 'own snapshot damaged') => void;
  failed: (cause: unknown) => void;
}>;

/**
 * Takes a snapshot every so many entries or bytes of them, one at a time, and drops the log that it covers. Of bytes
 * it takes as many as the state has at least: a large state is not written, nor sent to who lacks it, over and over.
 */
export class Snapshotter {
  readonly #storage: Storage;
  readonly #every: SnapshotEvery;
  readonly #on: SnapshotEvents;
  readonly #putOff: PutOff;
  readonly #knownSegments: KnownSegments = new Map();
  #index: Index;
  /** What the last one that was begun would have covered: one that found no room is not tried again at once. */
  #begun: Index = 0;
  /** Of the entries that were applied since the newest one was begun. */
  #bytes = 0;
  /** Of the newest one that was taken here, in characters. */
  #size = 0;
  #busy: Promise<void> | null = null;
  #stopped = false;

  /** @param index of the newest snapshot in storage */
  constructor(
    storage: Storage,
    every: SnapshotEvery,
    index: Index,
    on: SnapshotEvents,
    putOff: PutOff = () => false,
  ) {
    this.#storage = storage;
    this.#every = every;
    this.#index = index;
    this.#on = on;
    this.#putOff = putOff;
  }

  /** What the newest snapshot covers. */
  get index(): Index {
    return this.#index;
  }

  /** A machine at the newest snapshot in storage, this node's or another's; for the rest as `loadSnapshot`. */
  async load(goOn: () => boolean): Promise<Machine | null> {
    const machine = await loadSnapshot(this.#storage, goOn, this.#knownSegments);
    if (machine === null) return null;
    this.#index = Math.max(this.#index, machine.index);
    this.#bytes = 0;
    return machine;
  }

  /** An entry of this size was applied. */
  applied(bytes: number): void {
    this.#bytes += bytes;
  }

  /** Starts a snapshot if it is time for one and none is under way: sooner where that keeps nobody waiting. */
  consider(machine: Machine, when: 'at work' | 'at rest' = 'at work'): void {
    const { snapshotEntries, snapshotBytes } = this.#every;
    const entries = when === 'at rest' ? snapshotEntries / AT_REST : snapshotEntries;
    const isLarge = this.#bytes >= Math.max(snapshotBytes, this.#size);
    const isDue = machine.index - Math.max(this.#index, this.#begun) >= entries || isLarge;
    if (isDue && !this.#putOff(this.#bytes)) this.#begin(machine);
  }

  /** The file of the newest one has gone bad: the state in memory makes another. */
  renew(machine: Machine): void {
    if (machine.index >= this.#index && this.#begin(machine)) this.#on.dropped('own snapshot damaged');
  }

  #begin(machine: Machine): boolean {
    if (this.#stopped || this.#busy !== null) return false;
    this.#begun = machine.index;
    this.#bytes = 0;
    this.#busy = this.#take(machine.freeze());
    return true;
  }

  /** Gives up what is under way and resolves then. */
  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#busy;
  }

  async #take(frozen: Frozen): Promise<void> {
    try {
      const goOn = () => !this.#stopped;
      const written = await writeSnapshot(this.#storage, frozen, goOn, this.#knownSegments);
      if (written !== null) {
        const { meta } = frozen;
        this.#size = written.characters;
        this.#index = Math.max(this.#index, meta.index);
        this.#on.compacted(meta);
        await this.#storage.dropThrough(meta.index);
      }
    } catch (cause) {
      // #busy stays set: a store whose write failed takes no more.
      if (!(cause instanceof SnapshotTooLargeError)) {
        this.#on.failed(cause);
        return;
      }
      this.#on.dropped('no room for a snapshot');
    }
    this.#busy = null;
  }
}
