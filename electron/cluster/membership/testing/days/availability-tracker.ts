/** Measures actual write availability against what was possible. */
import type { Configuration } from '../../../raft/types.ts';
import { timeWithAtLeast, bestFixed, bestPossible, type Slice } from './upper-bound.ts';
import type { Shop } from './shop.ts';

/** Times in ms. Without an always-on machine, they count from when there are three voters. */
export type AvailabilityStats = Readonly<{
  total: number;
  /** Time with at least one, and at least two, machines reachable. */
  oneOn: number;
  twoOn: number;
  /** Time in which writes were possible. */
  writable: number;
  /** The upper bound (see `upper-bound.ts`). With an always-on machine, one machine is enough. */
  best: number;
  /** With the best three fixed voters, chosen with hindsight. */
  bestFixedThree: number;
  /** With every machine as a permanent voter. */
  majorityOfAll: number;
  /** Longest write outage with two or more machines on. */
  longestWait: number;
}>;

export class AvailabilityTracker {
  readonly #shop: Shop;
  readonly #hasAlwaysOn: boolean;
  readonly #slices: Slice[] = [];
  #writable = 0;
  #wait = 0;
  #longestWait = 0;

  constructor(shop: Shop, hasAlwaysOn: boolean) {
    this.#hasAlwaysOn = hasAlwaysOn;
    this.#shop = shop;
  }

  /**
   * Records that the current state lasts for `ms`.
   * @returns whether an outage with two or more machines on has just begun
   */
  record(ms: number, { voters }: Configuration): boolean {
    if (ms === 0 || (!this.#hasAlwaysOn && voters.length === 1 && this.#slices.length === 0)) return false;
    const { machines, writer } = this.#shop;
    const on = machines.reduce((mask, { isReachable }, n) => mask | (isReachable ? 1 << n : 0), 0);
    this.#push({ ms, on });
    if (writer !== null) this.#writable += ms;
    const isWaiting = writer === null && (on & (on - 1)) !== 0;
    this.#wait = isWaiting ? this.#wait + ms : 0;
    this.#longestWait = Math.max(this.#longestWait, this.#wait);
    return isWaiting && this.#wait === ms;
  }

  /** @param sizes allowed numbers of voters */
  summarise(sizes: readonly number[]): AvailabilityStats {
    const slices = this.#slices;
    const { length } = this.#shop.machines;
    return {
      total: timeWithAtLeast(slices, 0),
      oneOn: timeWithAtLeast(slices, 1),
      twoOn: timeWithAtLeast(slices, 2),
      writable: this.#writable,
      best: this.#hasAlwaysOn ? timeWithAtLeast(slices, 1) : bestPossible(slices, length, sizes),
      bestFixedThree: bestFixed(slices, length, 3),
      majorityOfAll: timeWithAtLeast(slices, Math.floor(length / 2) + 1),
      longestWait: this.#longestWait,
    };
  }

  #push(slice: Slice): void {
    const last = this.#slices.at(-1);
    if (last?.on !== slice.on) this.#slices.push(slice);
    else this.#slices[this.#slices.length - 1] = { on: last.on, ms: last.ms + slice.ms };
  }
}
