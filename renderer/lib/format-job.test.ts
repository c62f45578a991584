import { expect, it } from 'vitest';
import { formatCopies, priorityOptions, formatPriority } from './format-job.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';

it('shows copies only if there are several, and failures only if there are any', () => {
  expect(formatCopies(ENGLISH, { copies: 1, done: 0, failed: 0 })).toBe('');
  expect(formatCopies(ENGLISH, { copies: 5, done: 2, failed: 0 })).toBe('2 of 5');
  expect(formatCopies(ENGLISH, { copies: 5, done: 2, failed: 1 })).toBe('2 of 5, 1 failed');
  expect(formatCopies(ENGLISH, { copies: 1, done: 0, failed: 2 })).toBe('2 failed');
});

it('shows a total weight rounded', () => {
  expect(ENGLISH.roundedWeight(205_390)).toBe('205 g');
  expect(ENGLISH.roundedWeight(5_858_000)).toBe('5.9 kg');
});

it('names the standard priorities and numbers the others', () => {
  expect([2, 1, 0, -1, 7].map((priority) => formatPriority(ENGLISH, priority))).toEqual([
    'Urgent',
    'High',
    'Normal',
    'Low',
    'Priority 7',
  ]);
  expect(priorityOptions(0)).toEqual([2, 1, 0, -1]);
  expect(priorityOptions(-4)).toEqual([2, 1, 0, -1, -4]);
});

it('formats in the current language', () => {
  const german = createTranslator({ language: 'de', locale: 'de' });
  expect(formatCopies(german, { copies: 5, done: 2, failed: 1 })).toBe('2 von 5, 1 fehlgeschlagen');
  expect(german.roundedWeight(4_850)).toBe('4,9 g');
  expect([1, 7].map((priority) => formatPriority(german, priority))).toEqual(['Hoch', 'Priorität 7']);
});
