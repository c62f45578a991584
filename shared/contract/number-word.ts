import type { Words } from '../words/words.ts';

const NUMBERS = ['one', 'two', 'three', 'four', 'five'] as const;

/** Spells out one to five and formats other numbers as digits. */
export function numberWord({ t, number }: Words, count: number): string {
  const word = NUMBERS[count - 1];
  return word === undefined ? number(count) : t(`health.numbers.${word}`);
}
