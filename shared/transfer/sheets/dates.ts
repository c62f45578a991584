/** Formats and parses the dates in cells. Local notations are rewritten as ISO 8601 for `parseZonedTime`. */
import { fileMessage } from '../../contract/file-issues.ts';
import type { DateOrder } from '../../contract/import-export.ts';
import { type DayEdge, parseZonedTime } from '../../i18n/zoned-time.ts';
import { distinct } from '../../lib/arrays.ts';
import { DAY_MS } from '../../lib/time.ts';
import { type CellFormat, type CellResult, fail, ok } from './cell-format.ts';

/** Formats epoch milliseconds as `2026-01-31T09:05:00Z`, including milliseconds only if non-zero. */
export function formatTimestamp(at: number): string {
  return new Date(at).toISOString().replace('.000Z', 'Z');
}

/** Longer than any real date. */
const MAX_LENGTH = 60;

const TIME =
  /(?:t|,?\s+(?:at )?)(\d\d?)(:\d\d(?::\d\d(?:\.\d+)?)?)\s?(?:([ap])\.?m\.?|uhr)?\s?(z|utc|[+-]\d\d:?\d\d)?$/;
const YEAR_FIRST = /^(\d{4})[-/.] ?(\d\d?)[-/.] ?(\d\d?)\.?$/;
/** Excludes `26-03-18`, which may start with the year. */
const YEAR_LAST = /^(?!\d\d-\d\d-\d\d$)(\d\d?)[-/.] ?(\d\d?)[-/.] ?(\d{4}|\d\d)$/;
/** Both may start with a weekday. */
const NAMED_MONTH = [
  /^(?:\p{L}+[., ]+)?(?<day>\d\d?)(?:st|nd|rd|th)?[-/. ]*(?<month>\p{L}{3,})[-/., ]*(?<year>\d{4}|\d\d)$/u,
  /^(?:\p{L}+[., ]+)?(?<month>\p{L}{3,})[-/. ]*(?<day>\d\d?)(?:st|nd|rd|th)?[-/, ]+(?<year>\d{4}|\d\d)$/u,
];

const LANGUAGES = ['en', 'de', 'fr', 'es', 'it', 'nl'];
let monthNames: readonly (readonly string[])[] | undefined;

/** Returns 1 to 12 for a lower-case month name or abbreviation, or 0 unless exactly one month matches. */
function monthNumber(name: string): number {
  monthNames ??= LANGUAGES.map((language) => {
    const format = new Intl.DateTimeFormat(language, { month: 'long', timeZone: 'UTC' });
    return Array.from({ length: 12 }, (_, month) => format.format(Date.UTC(2000, month)).toLowerCase());
  });
  // German Excel abbreviates März as Mrz.
  if (name === 'mrz') return 3;
  const [month = 0, other] = new Set(
    monthNames.flatMap((names) => names.flatMap((full, i) => (full.startsWith(name) ? [i + 1] : []))),
  );
  return other === undefined ? month : 0;
}

const pad = (value: string | number) => String(value).padStart(2, '0');
const isoDate = (year = '', month: string | number = '', day = '') =>
  `${year.padStart(4, '20')}-${pad(month)}-${pad(day)}`;

/** Splits a cell into its lower-case date and its ISO time (`T14:30`), which may be empty. */
function splitTime(cell: string): readonly [date: string, time: string] {
  const text = cell.length > MAX_LENGTH ? '' : cell.toLowerCase();
  const match = TIME.exec(text);
  if (match === null) return [text, ''];
  const [, hour = '', rest = '', half, offset = ''] = match;
  const hour24 = half === undefined ? hour : (Number(hour) % 12) + (half === 'p' ? 12 : 0);
  return [text.slice(0, match.index), `T${pad(hour24)}${rest}${offset.replace('utc', 'z')}`];
}

/** The order of a numeric date whose day is above 12. */
export function provenOrder(cell: string): DateOrder | undefined {
  const [, first, second] = YEAR_LAST.exec(splitTime(cell)[0]) ?? [];
  if (Number(first) > 12) return 'dmy';
  return Number(second) > 12 ? 'mdy' : undefined;
}

/** The order in a header's pattern, such as `dd.mm.yyyy` or the German `tt.mm.jjjj`. */
export function patternOrder(pattern: string): DateOrder | undefined {
  if (/^[dt]+\Wm/.test(pattern)) return 'dmy';
  return /^m+\Wd/.test(pattern) ? 'mdy' : undefined;
}

/** Returns the ISO dates that the text could mean. They may not exist. */
function readings(date: string, columnOrder: DateOrder | undefined): readonly string[] {
  const iso = YEAR_FIRST.exec(date);
  if (iso !== null) return [isoDate(iso[1], iso[2], iso[3])];
  const [, first, second, year] = YEAR_LAST.exec(date) ?? [];
  if (year !== undefined) {
    const dates = { dmy: isoDate(year, second, first), mdy: isoDate(year, first, second) };
    // Countries that write dates with dots put the day first.
    const order = columnOrder ?? provenOrder(date) ?? (date.includes('.') ? 'dmy' : undefined);
    return order === undefined ? distinct(Object.values(dates)) : [dates[order]];
  }
  return NAMED_MONTH.flatMap((pattern) => {
    const parts = pattern.exec(date)?.groups;
    return parts ? [isoDate(parts['year'], monthNumber(parts['month'] ?? ''), parts['day'])] : [];
  });
}

/** Excel counts days from here, and saves that number if a date's cell has lost its format. */
const SERIAL_EPOCH = Date.UTC(1899, 11, 30);

/** Rewrites a serial number from 1982 to 2091, such as `46099.5`, as a local date and time. Other cells stay. */
function withoutSerial(cell: string): string {
  if (!/^[3-6]\d{4}(?:[.,]\d+)?$/.test(cell)) return cell;
  const at = SERIAL_EPOCH + Math.round((Number(cell.replace(',', '.')) * DAY_MS) / 1_000) * 1_000;
  return new Date(at).toISOString().slice(0, 19).replace('T00:00:00', '');
}

/**
 * Parses `2026-03-18`, `18.03.2026`, `3/18/26` or `Mar 18, 2026`, optionally with a time, to epoch milliseconds.
 * The shop's time zone applies, except to a time that has an offset or whose header says UTC.
 */
export function parseDate(cell: string, edge: DayEdge, format: CellFormat): CellResult<number> {
  const [date, time] = splitTime(withoutSerial(cell));
  const [first = '', second] = readings(date, format.dateOrder);
  const at = parseZonedTime(
    first + time,
    time !== '' && format.unit === 'utc' ? 'UTC' : format.timeZone,
    edge,
  );
  if (at === null) return fail(fileMessage('notDate'));
  return second === undefined
    ? ok(at)
    : fail(fileMessage('ambiguousDate', { cell, one: first, other: second }));
}
