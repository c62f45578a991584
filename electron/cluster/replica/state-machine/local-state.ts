/**
 * Runs this node's state machine: applies committed entries, installs received snapshots and takes periodic
 * ones. Notifies listeners once per time slice.
 */
import type { Change, ArchiveAppend } from '#shared/domain/model.ts';
import { entryBytes } from '../../raft/log.ts';
import type { Entry, Index, SnapshotMeta } from '../../raft/types.ts';
import type { Storage } from '../../storage/types.ts';
import type { Roster } from '../../membership/roster/types.ts';
import type { Checkpoint } from '../status/divergence-check.ts';
import { ApplyQueue } from './apply-queue.ts';
import { StateMachine } from './state-machine.ts';
import type { ReplicaOptions, Timing } from '../options.ts';
import type { Outcome } from './sessions.ts';
import { type ShouldDefer, type SnapshotEvents, Snapshotter } from '../snapshots/snapshotter.ts';

export type LocalStateEvents = Pick<ReplicaOptions['on'], 'changes' | 'reset' | 'roster'> &
  SnapshotEvents &
  Readonly<{
    /** A command was applied, or skipped as stale. */
    outcome: (session: string, seq: number, outcome: Outcome, index: Index) => void;
    /** Reports the state digest every `digestEntries` entries. */
    checkpoint: (checkpoint: Checkpoint) => void;
    /** A slice of entries or a snapshot has been applied. */
    applied: (index: Index) => void;
    /** The apply backlog has crossed its limit, in either direction. */
    behind: (behind: boolean) => void;
    /** Called when a snapshot is due, to decide whether to defer it. */
    shouldDefer: ShouldDefer;
    /** Monotonic ms. */
    now: () => number;
  }>;

type StateTiming = Pick<Timing, 'snapshotCommands' | 'snapshotBytes' | 'digestEntries' | 'unappliedBytes'>;

export class LocalState {
  readonly #on: LocalStateEvents;
  readonly #timing: StateTiming;
  readonly #queue: ApplyQueue;
  readonly #snapshots: Snapshotter;
  #machine = new StateMachine();
  /** Time spent on the current entry, without the pauses between its steps. */
  #entryMs = 0;
  #reportedBehind = false;
  #reported: Readonly<{ roster: Roster; isProvisional: boolean }> = {
    roster: this.#machine.roster,
    isProvisional: false,
  };
  #batch: { from: Index; changes: Change[]; appends: ArchiveAppend[] } | null = null;

  constructor(storage: Storage, timing: StateTiming, newest: SnapshotMeta | null, on: LocalStateEvents) {
    this.#on = on;
    this.#timing = timing;
    this.#snapshots = new Snapshotter(storage, timing, newest?.index ?? 0, on, on.shouldDefer);
    this.#queue = new ApplyQueue({
      prepare: (entry) => this.#prepare(entry),
      applyEntry: (entry) => this.#apply(entry),
      restore: (snapshot, shouldContinue) => this.#restore(snapshot, shouldContinue),
      afterSlice: () => this.#afterSlice(),
      failed: on.failed,
    });
  }

  get machine(): StateMachine {
    return this.#machine;
  }
  /** Whether the state is a converted one, which may hold changes that never take effect. */
  get isProvisional(): boolean {
    return this.#snapshots.provisionalOf(this.#machine) !== undefined;
  }
  /** The highest index that is both applied and committed. Only a provisional state reaches further. */
  get applied(): Index {
    return this.#snapshots.provisionalOf(this.#machine)?.commit ?? this.#machine.index;
  }
  /** Whether the apply backlog exceeds its limit. */
  get isBehind(): boolean {
    return this.#reportedBehind;
  }
  get snapshotIndex(): Index {
    return this.#snapshots.index;
  }

  apply(entries: readonly Entry[]): void {
    this.#queue.push({ entries });
    this.#reportBacklog();
  }

  /** Replaces the state with a snapshot from storage. */
  restore(snapshot: SnapshotMeta): void {
    this.#queue.push({ snapshot });
    this.#reportBacklog();
  }

  /** Considers a snapshot while idle, to shorten the next startup. */
  onIdle(): void {
    this.#snapshots.snapshotIfDue(this.#machine, 'idle');
  }

  /** Replaces a corrupt snapshot file. */
  renewSnapshot(): void {
    this.#snapshots.renew(this.#machine);
  }

  /** Stops after the current slice, aborts any snapshot being written, and then resolves. */
  async stop(): Promise<void> {
    await Promise.all([this.#queue.stop(), this.#snapshots.stop()]);
  }

  #reportBacklog(): void {
    const isBehind = this.#queue.waitingBytes > this.#timing.unappliedBytes;
    if (isBehind === this.#reportedBehind) return;
    this.#reportedBehind = isBehind;
    this.#on.behind(isBehind);
  }

  *#prepare(entry: Entry): Generator<undefined, void> {
    if (this.#isCheckpoint(entry)) yield* this.#machine.prepareDigest();
    this.#entryMs = 0;
    const steps = this.#machine.prepare(entry);
    while (this.#timed(() => steps.next()).done !== true) yield;
  }

  #timed<T>(work: () => T): T {
    const start = this.#on.now();
    const result = work();
    this.#entryMs += this.#on.now() - start;
    return result;
  }

  #isCheckpoint({ index }: Entry): boolean {
    return index % this.#timing.digestEntries === 0;
  }

  #apply(entry: Entry): void {
    // A newer snapshot already covers this entry.
    if (entry.index <= this.#machine.index) return;
    this.#batch ??= { from: this.#machine.index, changes: [], appends: [] };
    const { commands, changes, appends, answer } = this.#timed(() => this.#machine.apply(entry));
    this.#snapshots.applied({ commands, ms: this.#entryMs, bytes: entryBytes(entry) });
    for (const change of changes) this.#batch.changes.push(change);
    for (const append of appends) this.#batch.appends.push(append);
    if (answer !== null) this.#on.outcome(answer.session, answer.seq, answer.outcome, entry.index);
    if (this.#isCheckpoint(entry))
      this.#on.checkpoint({ index: entry.index, digest: this.#machine.digest, tenure: this.#machine.tenure });
  }

  /** Loads the newest snapshot in storage, which may be newer than the one requested. */
  async #restore(snapshot: SnapshotMeta, shouldContinue: () => boolean): Promise<void> {
    if (snapshot.index <= this.#machine.index && !this.isProvisional) return;
    const machine = await this.#snapshots.load(snapshot, shouldContinue);
    if (machine === null) return;
    this.#machine = machine;
    this.#batch = null;
    this.#on.reset();
  }

  #afterSlice(): void {
    const { index, roster } = this.#machine;
    const { isProvisional } = this;
    if (this.#batch !== null) {
      const { from, changes, appends } = this.#batch;
      this.#batch = null;
      this.#on.changes({ from, to: index, changes, appends });
    }
    if (this.#reported.roster !== roster || this.#reported.isProvisional !== isProvisional) {
      this.#reported = { roster, isProvisional };
      this.#on.roster(roster, isProvisional);
    }
    this.#reportBacklog();
    this.#on.applied(this.applied);
    this.#snapshots.snapshotIfDue(this.#machine);
  }
}
