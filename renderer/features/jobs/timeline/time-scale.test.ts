import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS } from '#shared/lib/time.ts';
import { gapsIn, legibleHours, placeIn, ticksIn, viewOf } from './time-scale.ts';

const period = (startAt: number, endAt: number) => ({ startAt, endAt });
const view = period(100, 300);

it('cuts periods off at the edges, and keeps a print that is overdue', () => {
  expect(placeIn(view, period(0, 150))).toEqual({ left: 0, width: 0.25 });
  expect(placeIn(view, period(200, 900))).toEqual({ left: 0.5, width: 0.5 });
  expect(placeIn(view, period(0, 100))).toEqual({ left: 0, width: 0 });
  expect(placeIn(view, period(300, 400))).toBeNull();
});

it('finds the time between periods', () => {
  const periods = [period(50, 120), period(200, 220), period(400, 500)];
  expect(gapsIn(view, periods)).toEqual([period(120, 200), period(220, 300)]);
});

it('puts ticks on round hours', () => {
  const now = new Date(2031, 0, 6, 13, 20).getTime();
  const hours = (days: number) =>
    ticksIn(period(now, now + days * DAY_MS), 6).map((at) => new Date(at).getHours());
  expect(hours(0.25)).toEqual([14, 15, 16, 17, 18, 19]);
  expect(hours(1)).toEqual([16, 20, 0, 4, 8, 12]);
  expect(hours(3)).toEqual([0, 12, 0, 12, 0, 12]);
});

it('pages on from now without leaving a gap', () => {
  const at = (hour: number, minute = 0) => new Date(2031, 0, 6, hour, minute).getTime();
  expect([0, 1, 2].map((page) => viewOf(at(1, 20), 6, page))).toEqual([
    period(at(1, 20), at(7, 20)),
    period(at(7), at(13)),
    period(at(13), at(19)),
  ]);
});

it.each([
  ['two-hour prints on a laptop', 2, 0, 7, 12],
  ['the same on a phone', 2, 0, 2, 6],
  ['long prints', 30, 0, 7, 24],
  ['short prints that begin tomorrow', 1, 15, 7, 24],
  ['prints that begin next week', 1, 200, 7, 24],
])('opens on a range that suits %s', (_, length, start, labels, hours) => {
  expect(legibleHours([period(start * HOUR_MS, (start + length) * HOUR_MS)], 0, labels)).toBe(hours);
});
