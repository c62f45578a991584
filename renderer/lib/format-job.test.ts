import { expect, it } from 'vitest';
import { formatCopies, priorityOptions, formatPriority, formatJobWeight } from './format-job.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { aJob } from '../test/support/records.ts';

it('shows copies only if there are several, and failures only if there are any', () => {
  expect(formatCopies(ENGLISH, { copies: 1, done: 0, failed: 0 })).toBe('');
  expect(formatCopies(ENGLISH, { copies: 5, done: 2, failed: 0 })).toBe('2 of 5');
  expect(formatCopies(ENGLISH, { copies: 5, done: 2, failed: 1 })).toBe('2 of 5, 1 failed');
  expect(formatCopies(ENGLISH, { copies: 1, done: 0, failed: 2 })).toBe('2 failed');
});

it('shows the rounded weight of all copies', () => {
  expect(formatJobWeight(ENGLISH, aJob({ copies: 10, weightMg: 20_539 }))).toBe('205 g');
  expect(formatJobWeight(ENGLISH, aJob({ copies: 2, weightMg: 2_929_000 }))).toBe('5.9 kg');
});

it('weighs the parts of a job that other printers made on larger plates', () => {
  const job = aJob({ parts: 14, partsPerPlate: 2, weightMg: 10_000, copies: 2 });
  expect(formatJobWeight(ENGLISH, job)).toBe('70 g');
  expect(formatJobWeight(ENGLISH, { ...job, rejectedParts: 1 })).toBe('80 g');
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
  expect(formatJobWeight(german, aJob({ copies: 1, weightMg: 4_850 }))).toBe('4,9 g');
  expect([1, 7].map((priority) => formatPriority(german, priority))).toEqual(['Hoch', 'Priorität 7']);
});
