/** Turns calendar days into time ranges. */
import { parseDate, startOfMonth } from '@internationalized/date';
import type { Report, ReportScope } from '../contract/reports.ts';
import { dayOf, knownZone } from '../i18n/zoned-time.ts';

/** Epoch milliseconds. `end` is exclusive. */
export type Span = Readonly<{ start: number; end: number }>;

export const overlapMs = (a: Span, b: Span) =>
  Math.max(0, Math.min(a.end, b.end) - Math.max(a.start, b.start));

/** A time in `timeZone` on the day that `at` fell on in `recordedIn`. Times are epoch milliseconds. */
export const sameDayIn = (timeZone: string, at: number, recordedIn: string): number =>
  timeZone === recordedIn ? at : parseDate(dayOf(at, recordedIn)).toDate(knownZone(timeZone)).getTime();

export const PRESETS = ['last7', 'last30', 'thisMonth', 'lastMonth', 'thisYear', 'lastYear'] as const;
export type Preset = (typeof PRESETS)[number];

/** The first and last day of a preset. All days are ISO 8601 dates. */
export function presetDays(preset: Preset, today: string): Pick<Report, 'from' | 'to'> {
  const day = parseDate(today);
  const month = startOfMonth(day);
  const year = month.set({ month: 1 });
  const { from, to } = {
    last7: { from: day.subtract({ days: 6 }), to: day },
    last30: { from: day.subtract({ days: 29 }), to: day },
    thisMonth: { from: month, to: day },
    lastMonth: { from: month.subtract({ months: 1 }), to: month.subtract({ days: 1 }) },
    thisYear: { from: year, to: day },
    lastYear: { from: year.subtract({ years: 1 }), to: year.subtract({ days: 1 }) },
  }[preset];
  return { from: from.toString(), to: to.toString() };
}

/** Longer periods are divided into months. */
const MAX_DAYS = 92;

/** Fills in the default days, and divides the period into days or months. */
export function* resolvePeriod(scope: Pick<ReportScope, 'from' | 'to'>, timeZone: string, now: number) {
  const zone = knownZone(timeZone);
  const today = dayOf(now, zone);
  const from = scope.from ?? presetDays('last30', scope.to ?? today).from;
  const to = scope.to ?? (from > today ? from : today);
  const first = parseDate(from);
  const after = parseDate(to).add({ days: 1 });
  const interval: Report['interval'] = first.add({ days: MAX_DAYS }).compare(after) < 0 ? 'month' : 'day';
  const steps: Readonly<{ from: string; start: number }>[] = [];
  for (let day = first; day.compare(after) < 0;) {
    steps.push({ from: day.toString(), start: day.toDate(zone).getTime() });
    day = interval === 'day' ? day.add({ days: 1 }) : startOfMonth(day).add({ months: 1 });
    yield;
  }
  const span: Span = { start: first.toDate(zone).getTime(), end: after.toDate(zone).getTime() };
  return { from, to, interval, steps, span };
}
