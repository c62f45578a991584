import { expect, it } from 'vitest';
import { DAY_MS } from '#shared/lib/time.ts';
import { gapsIn, placeIn, ticksIn } from './time-scale.ts';

const period = (startAt: number, endAt: number) => ({ startAt, endAt });
const view = period(100, 300);

it('cuts periods off at the edges, and keeps a print that is overdue', () => {
  expect(placeIn(view, period(0, 150))).toEqual({ left: '0%', width: '25%' });
  expect(placeIn(view, period(200, 900))).toEqual({ left: '50%', width: '50%' });
  expect(placeIn(view, period(0, 100))).toEqual({ left: '0%', width: '0%' });
  expect(placeIn(view, period(300, 400))).toBeNull();
});

it('finds the time between periods', () => {
  const periods = [period(50, 120), period(200, 220), period(400, 500)];
  expect(gapsIn(view, periods)).toEqual([period(120, 200), period(220, 300)]);
});

it('puts ticks on round hours', () => {
  const now = new Date(2031, 0, 6, 13, 20).getTime();
  const hours = (days: number) =>
    ticksIn(period(now, now + days * DAY_MS)).map(({ startAt }) => new Date(startAt).getHours());
  expect(hours(0.25)).toEqual([14, 15, 16, 17, 18, 19]);
  expect(hours(1)).toEqual([16, 20, 0, 4, 8, 12]);
  expect(hours(3)).toEqual([0, 0, 0]);
});
