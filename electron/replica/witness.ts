/**
 * Briefly delays acknowledgements in a single-voter shop until a learner has the entry on disk too. The
 * learner does not affect commitment, but its copy survives the loss of the voter's disk.
 */
import type { CoreView, Index } from '../raft/types.ts';

export const WITNESS_MS = 500;
/** Learners silent for this many ticks are ignored. */
const FRESH_TICKS = 25;

type Held = Readonly<{ index: Index; until: number; release: () => void }>;

export class Witness {
  readonly #view: () => CoreView;
  readonly #now: () => number;
  #held: Held[] = [];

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
    const match = witnessed(this.#view());
    if (match === null || match >= index) return release();
    this.#held.push({ index, until: this.#now() + WITNESS_MS, release });
  }

  /** Call periodically, and whenever a peer may have acknowledged entries. */
  look(): void {
    if (this.#held.length === 0) return;
    const match = witnessed(this.#view()) ?? Infinity;
    const now = this.#now();
    const done = this.#held.filter(({ index, until }) => index <= match || until <= now);
    if (done.length === 0) return;
    this.#held = this.#held.filter((held) => !done.includes(held));
    for (const { release } of done) release();
  }
}

/** Highest match index among responsive learners, or null if there is no need to wait. */
function witnessed({ id, role, configuration, progress }: CoreView): Index | null {
  const { voters, outgoing, learners } = configuration;
  if (role !== 'leader' || outgoing.length > 0 || voters.length !== 1 || voters[0] !== id) return null;
  const there = learners
    .map((learner) => progress.get(learner))
    .filter((peer) => peer?.state === 'replicate' && peer.silentTicks < FRESH_TICKS)
    .map((peer) => peer?.match ?? 0);
  return there.length === 0 ? null : Math.max(...there);
}
