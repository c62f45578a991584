/** Local calendar day helpers. */
import type { TimeRange } from '#shared/domain/jobs/search.ts';

/**
 * Returns the range from the start of `from` to the end of `to`. Both are local dates such as `2026-11-28`;
 * empty means unbounded.
 */
export function toTimeRange(from: string, to: string): TimeRange {
  return { from: parseDayStart(from, 0), to: parseDayStart(to, 1) };
}

function parseDayStart(day: string, offsetDays: number): number | null {
  const [year, month, date] = day.split('-').map(Number);
  if (year === undefined || month === undefined || date === undefined) return null;
  const begin = new Date(year, month - 1, date + offsetDays);
  // The `Date` constructor maps years 0 to 99 to the 1900s, and such years occur while typing.
  begin.setFullYear(year, month - 1, date + offsetDays);
  return Number.isNaN(begin.getTime()) ? null : begin.getTime();
}

/** Returns the preceding local midnight. */
export function startOfDay(at: number): number {
  return new Date(at).setHours(0, 0, 0, 0);
}
