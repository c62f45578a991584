import type { Translator } from '../i18n/translator.ts';

const NUMBERS = ['one', 'two', 'three', 'four', 'five'] as const;

/** Spells out one to five and formats other numbers as digits. */
export function spellNumber({ t, number }: Translator, count: number): string {
  const word = NUMBERS[count - 1];
  return word === undefined ? number(count) : t(`health.numbers.${word}`);
}
