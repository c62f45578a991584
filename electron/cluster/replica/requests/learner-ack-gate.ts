/**
 * Briefly delays acknowledgements in a single-voter shop until a learner has the entry on disk too. The
 * learner does not affect commitment, but its copy survives the loss of the voter's disk.
 */
import type { CoreView, Index } from '../../raft/types.ts';

export const MAX_ACK_DELAY_MS = 500;
/** Learners silent for this many ticks are ignored. */
const MAX_SILENT_TICKS = 25;

type PendingAck = Readonly<{ index: Index; until: number; release: () => void }>;

export class LearnerAckGate {
  readonly #view: () => CoreView;
  readonly #now: () => number;
  #pending: PendingAck[] = [];

  /** @param now monotonic ms */
  constructor(view: () => CoreView, now: () => number) {
    this.#view = view;
    this.#now = now;
  }

  /**
   * Calls `release` once entry `index` is on a learner's disk, or immediately if there is no learner to wait
   * for.
   */
  hold(index: Index, release: () => void): void {
    const match = highestLearnerMatch(this.#view());
    if (match === null || match >= index) return release();
    this.#pending.push({ index, until: this.#now() + MAX_ACK_DELAY_MS, release });
  }

  /** Call periodically, and whenever a peer may have acknowledged entries. */
  releaseReady(): void {
    if (this.#pending.length === 0) return;
    const match = highestLearnerMatch(this.#view()) ?? Infinity;
    const now = this.#now();
    const done = this.#pending.filter(({ index, until }) => index <= match || until <= now);
    if (done.length === 0) return;
    this.#pending = this.#pending.filter((ack) => !done.includes(ack));
    for (const { release } of done) release();
  }
}

/** Highest match index among responsive learners, or null if there is no need to wait. */
function highestLearnerMatch({ id, role, configuration, progress }: CoreView): Index | null {
  const { voters, outgoing, learners } = configuration;
  if (role !== 'leader' || outgoing.length > 0 || voters.length !== 1 || voters[0] !== id) return null;
  const matches = learners
    .map((learner) => progress.get(learner))
    .filter((peer) => peer?.state === 'replicate' && peer.silentTicks < MAX_SILENT_TICKS)
    .map((peer) => peer?.match ?? 0);
  return matches.length === 0 ? null : Math.max(...matches);
}
