/**
 * Entries that are committed, on their way to being applied. One change is applied at once. Where one follows the other and nobody
 * waits for them here, those of a tick are applied together: that costs much less than each by itself, and what the leader sends
 * meanwhile gets to the disk without waiting for it. In a flood that nobody could follow on a screen, those of several ticks.
 * Raft does not say when an entry is applied, only in which order (§5.3).
 */
import type { Entry } from '../raft/types.ts';

/** A flood: something came in each of so many ticks in a row. */
const FLOOD_TICKS = 10;
/** In a flood those of so many ticks are applied together. */
const TICKS_TOGETHER = 5;

export class Committed {
  readonly #apply: (entries: readonly Entry[]) => void;
  readonly #isAwaited: () => boolean;
  #held: Entry[] = [];
  /** Something was handed on with the last tick, or since. */
  #isBusy = false;
  /** Something came since the last tick; and in how many in a row before it. */
  #hasCome = false;
  #ticksInARow = 0;

  /** @param isAwaited whether anybody here waits for what is committed */
  constructor(apply: (entries: readonly Entry[]) => void, isAwaited: () => boolean) {
    this.#apply = apply;
    this.#isAwaited = isAwaited;
  }

  add(entries: readonly Entry[]): void {
    for (const entry of entries) this.#held.push(entry);
    this.#hasCome = true;
    if (!this.#isBusy || this.#isAwaited()) this.release();
  }

  tick(): void {
    this.#ticksInARow = this.#hasCome ? this.#ticksInARow + 1 : 0;
    this.#hasCome = false;
    const gathers = this.#ticksInARow > FLOOD_TICKS && this.#ticksInARow % TICKS_TOGETHER !== 0;
    if (gathers && !this.#isAwaited()) return;
    this.#isBusy = false;
    this.release();
  }

  /** Hands on what is held. */
  release(): void {
    if (this.#held.length === 0) return;
    const entries = this.#held;
    this.#held = [];
    this.#isBusy = true;
    this.#apply(entries);
  }
}
