/** Turns weekly hours into points in time. All times are epoch milliseconds. */
import { getDayOfWeek, parseDate, parseTime, toCalendarDateTime } from '@internationalized/date';
import type { WeeklyHours } from '../domain/dispatch/schema.ts';
import { dayOf, knownZone } from '../i18n/zoned-time.ts';

/** `endAt` is exclusive. */
export type Period = Readonly<{ startAt: number; endAt: number }>;

/** The periods from `now` until `days` later, in order. Those that touch are merged. */
export function periodsOf(hours: WeeklyHours, timeZone: string, now: number, days: number): Period[] {
  if (hours.length === 0) return [];
  const today = parseDate(dayOf(now, timeZone));
  const at = (day: number, time: string) =>
    toCalendarDateTime(today.add({ days: day }), parseTime(time))
      .toDate(knownZone(timeZone))
      .getTime();
  const periods: Period[] = [];
  for (let day = -1; day <= days; day++) {
    const weekday = getDayOfWeek(today.add({ days: day }), 'en', 'mon') + 1;
    for (const { from, to } of hours.filter((entry) => entry.days.includes(weekday)))
      periods.push({ startAt: at(day, from), endAt: at(to > from ? day : day + 1, to) });
  }
  const merged: { startAt: number; endAt: number }[] = [];
  for (const period of periods.sort((a, b) => a.startAt - b.startAt)) {
    const last = merged.at(-1);
    if (last !== undefined && period.startAt <= last.endAt) last.endAt = Math.max(last.endAt, period.endAt);
    else merged.push({ ...period });
  }
  return merged.filter(({ endAt }) => endAt > now);
}

/** The period that contains `at`, or else the next one. */
export const periodFrom = (periods: readonly Period[], at: number) => periods.find(({ endAt }) => endAt > at);

/** The first time from `at` on that is within a period, or `at` if none follows. */
export const nextWithin = (periods: readonly Period[], at: number): number =>
  Math.max(at, periodFrom(periods, at)?.startAt ?? at);

/** The first time from `at` on that is outside all periods. */
export function nextOutside(periods: readonly Period[], at: number): number {
  const period = periodFrom(periods, at);
  return period !== undefined && period.startAt <= at ? period.endAt : at;
}

export const isWithin = (periods: readonly Period[], at: number): boolean => nextWithin(periods, at) === at;

/**
 * The last time up to `at` that is within a period, and at least `marginMs` before its end. With periods from 9:00 to
 * 17:00 and a margin of 30 minutes, Tuesday 7:00 gives Monday 16:30. Before the first period and after the last, it is
 * `at`.
 */
export function lastWithin(periods: readonly Period[], at: number, marginMs: number): number {
  const index = periods.findIndex(({ endAt }) => endAt - marginMs >= at);
  const period = periods[index];
  const previous = periods[index - 1];
  return period && previous && period.startAt > at ? previous.endAt - marginMs : at;
}

/**
 * Converts `at` to working time, in which each gap between periods counts for at most `gapMs`. With periods from 9:00
 * to 17:00 and a `gapMs` of 5 h, Monday 16:00 to Tuesday 10:00 is 1 + 5 + 1 = 7 h. Only differences between results are
 * meaningful.
 */
export function workingTime(periods: readonly Period[], at: number, gapMs: number): number {
  let lostMs = 0;
  let gapAt = Infinity;
  for (const { startAt, endAt } of periods) {
    lostMs += Math.max(0, Math.min(at, startAt) - gapAt - gapMs);
    if (at <= endAt) break;
    gapAt = endAt;
  }
  return at - lostMs;
}
