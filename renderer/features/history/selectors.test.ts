import { expect, it } from 'vitest';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { aJob, aPrint } from '../../test/support/records.ts';
import { endedPrints, formatAmount, formatPrintTime, jobsById } from './selectors.ts';

const ended = (id: string, endedAt: number, more = {}) =>
  aPrint({ id, endedAt, outcome: 'done', startedAt: 0, ...more });
const idsOn = (...sources: ReturnType<typeof aPrint>[][]) =>
  endedPrints(({ printer }) => printer === 'MK4S-1', ...sources).map(({ id }) => id);

it('merges ended prints from tables and archive, in the order in which they ended', () => {
  const live = [aPrint({ id: '9' }), ended('2', 20), ended('5', 50), ended('6', 5)];
  const archived = [ended('2', 20), ended('1', 10), ended('3', 30, { printer: 'XL-1' })];
  expect(idsOn(live, archived)).toEqual(['5', '2', '1', '6']);
});

it('ignores an older version of a print, even if only that matches', () => {
  expect(endedPrints(({ usedMg }) => usedMg === 7, [ended('1', 10), ended('1', 10, { usedMg: 7 })])).toEqual(
    [],
  );
});

it('excludes a print whose start was undone', () => {
  const mistaken = aPrint({ id: '2', outcome: 'cancelled', startedAt: 5, endedAt: 5, usedMg: 0 });
  expect(idsOn([mistaken, ended('1', 10)])).toEqual(['1']);
});

it('marks an estimate, and never shows an unknown figure as zero', () => {
  expect(formatAmount(ENGLISH, { usedMg: 0, source: 'measured' })).toMatch(/^0\sg$/);
  expect(formatAmount(ENGLISH, { usedMg: 9_000, source: 'estimated' })).toMatch(/^≈\s9\sg$/);
  expect(formatAmount(ENGLISH, { usedMg: 0, source: 'unknown' })).toBeNull();
  expect(formatPrintTime(ENGLISH, { seconds: 600, source: 'unknown' })).toContain('≈');
  expect(formatPrintTime(ENGLISH, { seconds: 0, source: 'unknown' })).toBe('time unknown');
});

it('keeps the newer version of a duplicated job', () => {
  const newer = aJob({ note: 'newer' });
  const older = aJob({ note: 'older' });
  expect([...jobsById([newer, older]).values()]).toEqual([newer]);
});
