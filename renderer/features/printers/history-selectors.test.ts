import { expect, it } from 'vitest';
import { aJob, aPrint } from '../../test/support/records.ts';
import { jobsById, printsOn, printDurationMs } from './history-selectors.ts';

const ended = (id: string, endedAt: number, more = {}) =>
  aPrint({ id, endedAt, outcome: 'done', startedAt: 0, ...more });

it('merges finished prints from tables and archive, deduplicated and newest first', () => {
  const moved = ended('2', 20);
  const found = printsOn(
    'MK4S-1',
    [aPrint({ id: '9' }), moved, ended('5', 50)],
    [ended('2', 20, { usedMg: 7 }), ended('1', 10), ended('3', 30, { printer: 'XL-1' })],
  );
  expect(found.map(({ id }) => id)).toEqual(['5', '2', '1']);
  expect(found[1]).toBe(moved);
});

it('excludes a print whose start was undone', () => {
  const mistaken = aPrint({ id: '2', outcome: 'cancelled', startedAt: 5, endedAt: 5, usedMg: 0 });
  expect(printsOn('MK4S-1', [mistaken, ended('1', 10)]).map(({ id }) => id)).toEqual(['1']);
});

it('measures the duration of a print, clamped at zero', () => {
  const [print] = printsOn('MK4S-1', [ended('1', 60_000)]);
  expect(printDurationMs(print!)).toBe(60_000);
  expect(printDurationMs({ ...print!, startedAt: 90_000 })).toBe(0);
});

it('keeps the newer version of a duplicated job', () => {
  const [newer, older] = [aJob({ note: 'newer' }), aJob({ note: 'older' })];
  expect([...jobsById([newer, older]).values()]).toEqual([newer]);
});
