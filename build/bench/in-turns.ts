/** A machine's speed drifts by more than most things differ: two are compared by what they do one right after the other. */
import type { Spread } from './part.ts';
import { spread } from './spread.ts';

/** What came of each, turn by turn. */
export type Turns<T> = readonly [one: readonly T[], other: readonly T[]];

/** Each has two turns a round, and goes first in one of them. */
export async function inTurns<T>(
  rounds: number,
  one: () => Promise<T>,
  other: () => Promise<T>,
): Promise<Turns<T>> {
  const [ones, others]: [T[], T[]] = [[], []];
  for (let round = 0; round < rounds; round++) {
    ones.push(await one());
    others.push(await other());
    others.push(await other());
    ones.push(await one());
  }
  return [ones, others];
}

/** The one ÷ the other, within each turn. Throws where there was none. */
export const ratioOf = ([ones, others]: Turns<number>): Spread =>
  spread(ones.map((value, turn) => value / (others[turn] ?? Number.NaN)));
