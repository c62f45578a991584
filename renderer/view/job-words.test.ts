import { expect, it } from 'vitest';
import { copiesWords, prioritiesFor, priorityWords, weightWords } from './job-words.ts';
import { createWords, ENGLISH } from '../../shared/words/words.ts';

it("shows copies only if there are several, and failures only if there are any", () => {
  expect(copiesWords(ENGLISH, { copies: 1, done: 0, failed: 0 })).toBe('');
  expect(copiesWords(ENGLISH, { copies: 5, done: 2, failed: 0 })).toBe('2 of 5');
  expect(copiesWords(ENGLISH, { copies: 5, done: 2, failed: 1 })).toBe('2 of 5, 1 failed');
  expect(copiesWords(ENGLISH, { copies: 1, done: 0, failed: 2 })).toBe('2 failed');
});

it("shows the weight per copy", () => {
  expect(weightWords(ENGLISH, { copies: 1, weightMg: 12_500 })).toBe('12.5 g');
  expect(weightWords(ENGLISH, { copies: 3, weightMg: 12_500 })).toBe('3 × 12.5 g');
});

it("names the standard priorities and numbers the others", () => {
  expect([2, 1, 0, -1, 7].map((each) => priorityWords(ENGLISH, each))).toEqual([
    'Urgent',
    'High',
    'Normal',
    'Low',
    'Priority 7',
  ]);
  expect(prioritiesFor(0)).toEqual([2, 1, 0, -1]);
  expect(prioritiesFor(-4)).toEqual([2, 1, 0, -1, -4]);
});

it("formats in the current language", () => {
  const german = createWords({ language: 'de', locale: 'de' });
  expect(copiesWords(german, { copies: 5, done: 2, failed: 1 })).toBe('2 von 5, 1 fehlgeschlagen');
  expect(weightWords(german, { copies: 3, weightMg: 12_500 })).toBe('3 × 12,5 g');
  expect([1, 7].map((each) => priorityWords(german, each))).toEqual(['Hoch', 'Priorität 7']);
});
