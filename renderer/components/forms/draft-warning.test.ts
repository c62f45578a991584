import { expect, it } from 'vitest';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { formatDraftWarning } from './draft-warning.ts';

const values = { weight: '412' };
const unconfirmed = { key: 'key', command: { type: 'job.finish', id: 'J-1' } } as const;

it('returns null for a draft that was never submitted', () => {
  expect(formatDraftWarning(ENGLISH, null)).toBeNull();
  expect(formatDraftWarning(ENGLISH, { values, unconfirmed: null })).toBeNull();
});

it('reports an unknown outcome for a submitted draft, even if it is too late to retry', () => {
  expect(formatDraftWarning(ENGLISH, { values, unconfirmed })).toMatch(/could not be confirmed/);
  expect(formatDraftWarning(ENGLISH, { values, unconfirmed: null, lost: true })).toMatch(/Check before/);
});
