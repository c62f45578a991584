import { expect, it } from 'vitest';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { weighingQuestion, weightQuestion } from './weight-question.ts';

it('asks about a spool whose weight was meant in kilograms', () => {
  expect(weightQuestion(ENGLISH, 1_000)).toBe('Does a full spool really hold 1 g? Weights are in grams.');
  expect(weightQuestion(ENGLISH, 1_000_000)).toBeNull();
});

it('asks about a weighing of far more than the spool holds, without its reel', () => {
  const ask = (reading: object, reelMg: number | null = null) =>
    weighingQuestion(ENGLISH, { totalMg: 1_000_000 }, reading, reelMg);
  expect(ask({ remainingMg: 9_700_000 })).toMatch(/^Is there really 9,?700 g left/);
  expect(ask({ remainingMg: 1_050_000 })).toBeNull();
  expect(ask({ grossMg: 1_250_000 }, 250_000)).toBeNull();
  expect(ask({ grossMg: 1_250_000, emptyReelMg: 25_000 })).not.toBeNull();
});
