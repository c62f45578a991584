import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';
import { EARLIEST, judgeClocks } from './judge.ts';

const NOW = Date.UTC(2027, 5, 1);
const UNSET = -NOW;

/** Clocks, the log and the expected time are offsets from the true time. */
it.each<[string, number[], number, (string | null)[], number | null]>([
  ['a lone clock after a holiday', [0], -60 * DAY_MS, [null], 0],
  ['a lone clock that was corrected a little', [0], 3 * MINUTE_MS, [null], 0],
  ['a lone clock in 1970', [UNSET], -HOUR_MS, ['unset'], null],
  ['a lone clock before the log', [-DAY_MS], -HOUR_MS, ['beforeRecords'], null],
  ['a lone clock in the next year', [365 * DAY_MS], -HOUR_MS, ['longAfterRecords'], null],
  ['the first real time in a shop that had no clock', [0], EARLIEST + DAY_MS - NOW, [null], 0],
  ['clocks that have drifted', [0, 4 * MINUTE_MS, 8 * MINUTE_MS], 0, [null, null, null], 4 * MINUTE_MS],
  ['one of three ahead', [HOUR_MS, 0, 0], 0, ['outvoted', null, null], 0],
  ['one of three that stood still while it was off', [-DAY_MS, 0, 0], -DAY_MS, ['outvoted', null, null], 0],
  ['two of three in 1970', [UNSET, UNSET, 0], -HOUR_MS, ['unset', 'unset', null], 0],
  ['one of three that has put its future into the log', [DAY_MS, 0, 0], DAY_MS, ['outvoted', null, null], 0],
  ['two that agree after a year off', [0, 0], -400 * DAY_MS, [null, null], 0],
  ['one of two before the log', [-DAY_MS, 0], -HOUR_MS, ['beforeRecords', null], 0],
  ['one of two years ahead', [900 * DAY_MS, 0], -HOUR_MS, ['longAfterRecords', null], 0],
  ['two that could both be right', [HOUR_MS, 0], 0, ['disputed', 'disputed'], 0],
])('judges %s', (_, offsets, log, problems, time) => {
  const clocks = new Map(offsets.map((offset, n) => [String(n), NOW + offset]));
  const verdict = judgeClocks(clocks, { notBefore: NOW + log, latest: NOW + log });
  expect([...clocks.keys()].map((id) => verdict.problems.get(id) ?? null)).toEqual(problems);
  expect(verdict.time).toBe(time === null ? null : NOW + time);
});
