/**
 * Bodies that wait to be appended by this node as leader. All that arrive in one turn of the event loop, or while what was
 * proposed before is on its way to the disks of a majority, become one proposal, so they share messages and an fsync
 * (dissertation §10.2.2): each proposal costs every node the same, however much is in it.
 */
import type { Index, NodeId } from '../raft/types.ts';
import type { Proposal } from './envelope.ts';

/** Told when the bodies were certainly not appended, now or later. */
export type Rejected = () => void;

type Waiting = Readonly<{ bodies: readonly Proposal[]; rejected: Rejected; asker: NodeId | null }>;

/** Hands bodies to the core under a reference; called once a turn at most, outside of `add`. @param askers who wait for them */
export type Propose = (ref: number, bodies: readonly Proposal[], askers: readonly NodeId[]) => void;

export class Proposals {
  readonly #propose: Propose;
  #waiting: Waiting[] = [];
  readonly #proposed = new Map<number, readonly Waiting[]>();
  /** What waits does so for what was proposed before. */
  #held = false;
  /** The last entry of that; null: it is committed, or nobody appended it. */
  #uncommitted: Index | null = null;
  #ticks = 0;
  /** When that was proposed, in ticks. */
  #since = 0;
  /** It took longer than a tick the last time: what waits for slow disks would miss their next write, too. */
  #isSlow = false;
  #nextRef = 1;

  constructor(propose: Propose) {
    this.#propose = propose;
  }

  /** Bodies that are held back. */
  get waiting(): number {
    return this.#waiting.reduce((sum, { bodies }) => sum + bodies.length, 0);
  }

  /** These are appended all or none. @param asker the workstation that waits for them; null: this one, or nobody */
  add(bodies: readonly Proposal[], rejected: Rejected = () => undefined, asker: NodeId | null = null): void {
    this.#waiting.push({ bodies, rejected, asker });
    if (this.#waiting.length === 1) setImmediate(() => this.#look());
  }

  /** To be called with every tick: what takes longer keeps nobody waiting. */
  release(): void {
    this.#ticks += 1;
    if (this.#held) this.#flush();
  }

  /** The core appended them. @param last the last entry of them */
  proposed(ref: number, last: Index): void {
    this.#proposed.delete(ref);
    this.#uncommitted = last;
    this.#since = this.#ticks;
  }

  /** The entries up to there are on the disks of a majority. */
  committed(index: Index): void {
    if (this.#uncommitted === null || index < this.#uncommitted) return;
    this.#uncommitted = null;
    this.#isSlow = this.#ticks - this.#since > 1;
    if (this.#held) this.#flush();
  }

  /** Another leads, or this node anew: what was proposed before may never be committed. */
  leaderChanged(): void {
    this.#uncommitted = null;
  }

  /** The core refused them. */
  notProposed(ref: number): void {
    const batch = this.#proposed.get(ref) ?? [];
    this.#proposed.delete(ref);
    this.#uncommitted = null;
    for (const { rejected } of batch) rejected();
  }

  #look(): void {
    if (this.#uncommitted === null || this.#isSlow) this.#flush();
    else this.#held = true;
  }

  #flush(): void {
    this.#held = false;
    const batch = this.#waiting;
    this.#waiting = [];
    const ref = this.#nextRef++;
    this.#proposed.set(ref, batch);
    this.#propose(
      ref,
      batch.flatMap(({ bodies }) => bodies),
      [...new Set(batch.map(({ asker }) => asker))].filter((asker) => asker !== null),
    );
  }
}
