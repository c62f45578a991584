/**
 * Batches entry bodies on the leader. Bodies that arrive in one event loop turn, or while the previous
 * proposal is uncommitted, become one proposal and share messages and an fsync (dissertation §10.2.2). A
 * proposal's cost barely depends on its size.
 */
import { distinct, sumBy } from '#shared/lib/arrays.ts';
import type { Index, NodeId } from '../../raft/types.ts';
import type { Proposal } from '../state-machine/envelope.ts';

/** Called if the bodies were not appended and never will be. */
export type Rejected = () => void;

type QueuedBodies = Readonly<{ bodies: readonly Proposal[]; rejected: Rejected; submitter: NodeId | null }>;

/**
 * Proposes bodies to the core under `ref`. Called at most once per turn, never from within `add`.
 * @param submitters the nodes waiting for these bodies
 */
export type Propose = (ref: number, bodies: readonly Proposal[], submitters: readonly NodeId[]) => void;

export class ProposalBatcher {
  readonly #propose: Propose;
  #queue: QueuedBodies[] = [];
  readonly #proposed = new Map<number, readonly QueuedBodies[]>();
  /** Whether the queue is waiting for the previous proposal to commit. */
  #held = false;
  /** Last index of the previous proposal, or null if it was committed or rejected. */
  #uncommitted: Index | null = null;
  #ticks = 0;
  /** Tick count at the previous proposal. */
  #proposedAtTick = 0;
  /** The last commit took longer than a tick. With slow disks, held bodies would also miss the next write. */
  #isSlow = false;
  #nextRef = 1;

  constructor(propose: Propose) {
    this.#propose = propose;
  }

  /** Number of queued bodies. */
  get waiting(): number {
    return sumBy(this.#queue, ({ bodies }) => bodies.length);
  }

  /**
   * Queues bodies to be appended atomically.
   * @param submitter the peer waiting for them, if any
   */
  add(
    bodies: readonly Proposal[],
    rejected: Rejected = () => undefined,
    submitter: NodeId | null = null,
  ): void {
    this.#queue.push({ bodies, rejected, submitter });
    if (this.#queue.length === 1) setImmediate(() => this.#flushOrHold());
  }

  /** Call on every tick, so that a slow commit never holds the queue for longer. */
  release(): void {
    this.#ticks += 1;
    if (this.#held) this.#flush();
  }

  /**
   * The core appended the proposal.
   * @param last index of its last entry
   */
  proposed(ref: number, last: Index): void {
    this.#proposed.delete(ref);
    this.#uncommitted = last;
    this.#proposedAtTick = this.#ticks;
  }

  /** Entries up to `index` are committed. */
  committed(index: Index): void {
    if (this.#uncommitted === null || index < this.#uncommitted) return;
    this.#uncommitted = null;
    this.#isSlow = this.#ticks - this.#proposedAtTick > 1;
    if (this.#held) this.#flush();
  }

  /** Stops waiting for the previous proposal, which may never commit after an election. */
  leaderChanged(): void {
    this.#uncommitted = null;
  }

  /** The core rejected the proposal. */
  notProposed(ref: number): void {
    const batch = this.#proposed.get(ref) ?? [];
    this.#proposed.delete(ref);
    this.#uncommitted = null;
    for (const { rejected } of batch) rejected();
  }

  #flushOrHold(): void {
    if (this.#uncommitted === null || this.#isSlow) this.#flush();
    else this.#held = true;
  }

  #flush(): void {
    this.#held = false;
    const batch = this.#queue;
    this.#queue = [];
    const ref = this.#nextRef++;
    this.#proposed.set(ref, batch);
    this.#propose(
      ref,
      batch.flatMap(({ bodies }) => bodies),
      distinct(batch.map(({ submitter }) => submitter)).filter((submitter) => submitter !== null),
    );
  }
}
