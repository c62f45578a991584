import { expect, it } from 'vitest';
import { ENGLISH } from '../../shared/words/words.ts';
import { saidAtFirst } from './said-at-first.ts';

const values = { weight: '412' };
const doubt = { key: 'key', command: { type: 'job.finish', id: 'J-1' } } as const;

it('a form that was not sent says nothing', () => {
  expect(saidAtFirst(ENGLISH, null)).toBeNull();
  expect(saidAtFirst(ENGLISH, { values, doubt: null })).toBeNull();
});

it('one that was sent says that it is not known what became of it, also where it is too late to ask', () => {
  expect(saidAtFirst(ENGLISH, { values, doubt })).toMatch(/could not be confirmed/);
  expect(saidAtFirst(ENGLISH, { values, doubt: null, lost: true })).toMatch(/Check before/);
});
