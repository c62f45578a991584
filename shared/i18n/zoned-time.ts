/** Converts between epoch milliseconds and ISO 8601 dates and times in a named time zone. */
import {
  fromAbsolute,
  parseDate,
  parseDateTime,
  toCalendarDate,
  toCalendarDateTime,
} from '@internationalized/date';

/** Which millisecond a date without a time stands for. Deadlines use `end`. */
export type DayEdge = 'start' | 'end';

/** Cached, because creating a formatter is slow. */
let lastValidZone = 'UTC';

/** Whether this runtime knows the zone. */
export function isTimeZone(timeZone: string): boolean {
  if (timeZone === lastValidZone || timeZone === 'UTC') return true;
  try {
    Intl.DateTimeFormat('en', { timeZone });
  } catch {
    return false;
  }
  lastValidZone = timeZone;
  return true;
}

/** Falls back to UTC for a zone that only a workstation with a newer runtime knows. */
export const knownZone = (timeZone: string): string => (isTimeZone(timeZone) ? timeZone : 'UTC');

/** This computer's time zone, or UTC if it is not set to a valid one. */
export function systemTimeZone(): string {
  // Despite its type, the zone is undefined if TZ is invalid.
  return knownZone(Intl.DateTimeFormat().resolvedOptions().timeZone || 'UTC');
}

const ISO = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d)?)(?:\.(\d{1,9}))?\s?(Z|[+-]\d\d:?\d\d)?)?$/i;

/**
 * Parses `2031-03-18` or `2031-03-18T14:00`, optionally with seconds and an offset.
 * @param timeZone applies unless the text has an offset
 * @returns epoch milliseconds, or null if the text is malformed or not a real date
 */
export function parseZonedTime(text: string, timeZone: string, edge: DayEdge = 'start'): number | null {
  const [, date, time, fraction = '', offset] = ISO.exec(text.trim()) ?? [];
  if (date === undefined) return null;
  const zone = knownZone(timeZone);
  try {
    const day = parseDate(date);
    // The library moves day 0 to day 1.
    if (day.toString() !== date) return null;
    if (time === undefined)
      return edge === 'start' ? day.toDate(zone).getTime() : day.add({ days: 1 }).toDate(zone).getTime() - 1;
    const local = parseDateTime(`${date}T${time}`);
    // The library's `parseAbsolute` misreads negative offsets with minutes, such as -03:30.
    const at =
      offset === undefined
        ? local.toDate(zone).getTime()
        : Date.parse(local.toString() + offset.toUpperCase().replace(/:?(\d\d)$/, ':$1'));
    return Number.isNaN(at) ? null : at + Number(fraction.padEnd(3, '0').slice(0, 3));
  } catch {
    return null;
  }
}

/** The calendar day of a time: `2031-03-18`. */
export const dayOf = (at: number, timeZone: string): string =>
  toCalendarDate(fromAbsolute(at, knownZone(timeZone))).toString();

/** Whether the time is the first or last millisecond of a day, and so stands for a date without a time. */
export const isDayEdge = (at: number, timeZone: string, edge: DayEdge): boolean =>
  dayOf(at, timeZone) !== dayOf(edge === 'start' ? at - 1 : at + 1, timeZone);

/** The inverse of `parseZonedTime`, to the minute. */
export function formatZonedTime(at: number, timeZone: string, edge: DayEdge = 'start'): string {
  if (isDayEdge(at, timeZone, edge)) return dayOf(at, timeZone);
  return toCalendarDateTime(fromAbsolute(at, knownZone(timeZone)))
    .toString()
    .slice(0, 'YYYY-MM-DDThh:mm'.length);
}
