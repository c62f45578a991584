import { expect, it } from 'vitest';
import { toTimeRange, startOfDay } from './dates.ts';

it('covers whole days in the local time zone', () => {
  expect(toTimeRange('2026-11-28', '2026-11-28')).toEqual({
    from: new Date(2026, 10, 28).getTime(),
    to: new Date(2026, 10, 29).getTime(),
  });
  expect(toTimeRange('2026-12-31', '2026-12-31').to).toBe(new Date(2027, 0, 1).getTime());
});

it('treats an empty or incomplete date as unbounded', () => {
  expect(toTimeRange('', '')).toEqual({ from: null, to: null });
  expect(toTimeRange('2026-11', 'x-y-z')).toEqual({ from: null, to: null });
  expect(toTimeRange('0002-01-01', '').from).toBeLessThan(toTimeRange('1000-01-01', '').from ?? 0);
});

it('starts a day at midnight', () => {
  expect(startOfDay(new Date(2026, 10, 28, 23, 59).getTime())).toBe(new Date(2026, 10, 28).getTime());
});
