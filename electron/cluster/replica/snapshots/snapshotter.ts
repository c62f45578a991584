/** Decides when to take a snapshot (Raft §7). */
import type { Index, Provisional, SnapshotMeta } from '../../raft/types.ts';
import { SnapshotTooLargeError } from '../../storage/errors.ts';
import type { Storage } from '../../storage/types.ts';
import type { FrozenState, StateMachine } from '../state-machine/state-machine.ts';
import type { Timing } from '../options.ts';
import type { KnownSegments } from './verifier.ts';
import { loadSnapshot, writeSnapshot } from './snapshots.ts';

/** When idle, snapshot at a tenth of the command threshold, to shorten replay at the next startup. */
const IDLE_THRESHOLD_DIVISOR = 10;

/**
 * The time, in ms, that counts as one command towards the snapshot threshold. Most commands take less, but those that
 * scan the queue of a large shop take many times as long.
 */
const COMMAND_MS = 0.5;

/** What an entry took to apply, and so would take to replay. */
export type ReplayCost = Readonly<{ commands: number; ms: number; bytes: number }>;

type SnapshotThresholds = Pick<Timing, 'snapshotCommands' | 'snapshotBytes'>;

/** Whether to defer a due snapshot, given the bytes applied since the last one. */
export type ShouldDefer = (bytes: number) => boolean;

export type SnapshotEvents = Readonly<{
  /** A snapshot of this state is durable. */
  compacted: (snapshot: SnapshotMeta) => void;
  /** A snapshot was abandoned or is corrupt. Not fatal. */
  dropped: (reason: 'no room for a snapshot' | 'own snapshot damaged') => void;
  failed: (cause: unknown) => void;
}>;

/**
 * Takes one snapshot at a time after enough commands or bytes, then compacts the log. The byte threshold is at
 * least the state's size, so that a large state is not repeatedly rewritten and resent.
 */
export class Snapshotter {
  readonly #storage: Storage;
  readonly #thresholds: SnapshotThresholds;
  readonly #on: SnapshotEvents;
  readonly #shouldDefer: ShouldDefer;
  readonly #knownSegments: KnownSegments = new Map();
  #index: Index;
  /** Set if the snapshot that was last loaded is provisional. */
  #provisional: Provisional | undefined;
  /** The commands applied since the last attempt started, so that a full disk does not cause an immediate retry. */
  #commands = 0;
  #bytes = 0;
  /** Size of the last local snapshot, in characters. */
  #size = 0;
  #busy: Promise<void> | null = null;
  #stopped = false;

  /** @param index index of the newest snapshot in storage */
  constructor(
    storage: Storage,
    thresholds: SnapshotThresholds,
    index: Index,
    on: SnapshotEvents,
    shouldDefer: ShouldDefer = () => false,
  ) {
    this.#storage = storage;
    this.#thresholds = thresholds;
    this.#index = index;
    this.#on = on;
    this.#shouldDefer = shouldDefer;
  }

  /** Last index covered by the newest snapshot. */
  get index(): Index {
    return this.#index;
  }

  /** Set while `machine` holds a provisional snapshot and no entry after it. */
  provisionalOf(machine: StateMachine): Provisional | undefined {
    return machine.index === this.#provisional?.index ? this.#provisional : undefined;
  }

  /** Loads the newest snapshot in storage, which may be newer than `requested`. See `loadSnapshot`. */
  async load(requested: SnapshotMeta, shouldContinue: () => boolean): Promise<StateMachine | null> {
    const machine = await loadSnapshot(this.#storage, shouldContinue, this.#knownSegments);
    if (machine === null) return null;
    this.#index = machine.index;
    this.#provisional = requested.provisional;
    this.#commands = 0;
    this.#bytes = 0;
    return machine;
  }

  /** Records an applied entry. A slow one counts as the number of ordinary commands that take as long. */
  applied({ commands, ms, bytes }: ReplayCost): void {
    this.#commands += Math.max(commands, ms / COMMAND_MS);
    this.#bytes += bytes;
  }

  /** Starts a snapshot if one is due and none is in progress. The threshold is lower when idle. */
  snapshotIfDue(machine: StateMachine, when: 'busy' | 'idle' = 'busy'): void {
    const { snapshotCommands, snapshotBytes } = this.#thresholds;
    const commands = when === 'idle' ? snapshotCommands / IDLE_THRESHOLD_DIVISOR : snapshotCommands;
    const isLarge = this.#bytes >= Math.max(snapshotBytes, this.#size);
    const isDue = this.#commands >= commands || isLarge;
    if (isDue && !this.#shouldDefer(this.#bytes)) this.#begin(machine);
  }

  /** Replaces a corrupt snapshot file from the in-memory state. */
  renew(machine: StateMachine): void {
    if (machine.index >= this.#index && this.#begin(machine)) this.#on.dropped('own snapshot damaged');
  }

  #begin(machine: StateMachine): boolean {
    if (this.#stopped || this.#busy !== null) return false;
    this.#commands = 0;
    this.#bytes = 0;
    const { meta, records } = machine.freeze();
    const provisional = this.provisionalOf(machine);
    this.#busy = this.#take({ meta: { ...meta, ...(provisional && { provisional }) }, records });
    return true;
  }

  /** Aborts any snapshot in progress and then resolves. */
  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#busy;
  }

  async #take(frozen: FrozenState): Promise<void> {
    try {
      const shouldContinue = () => !this.#stopped;
      const written = await writeSnapshot(this.#storage, frozen, shouldContinue, this.#knownSegments);
      if (written !== null) {
        const { meta } = frozen;
        this.#size = written.characters;
        this.#index = Math.max(this.#index, meta.index);
        this.#on.compacted(meta);
        await this.#storage.dropThrough(meta.index);
      }
    } catch (cause) {
      // #busy stays set, because storage accepts no writes after a failure.
      if (!(cause instanceof SnapshotTooLargeError)) {
        this.#on.failed(cause);
        return;
      }
      this.#on.dropped('no room for a snapshot');
    }
    this.#busy = null;
  }
}
