/** Locale-aware formatters for amounts, times and lists. */
import type { TFunction } from 'i18next';
import { HOUR_MS, MINUTE_MS } from '../lib/time.ts';
import { dayOf, isDayEdge, knownZone } from './zoned-time.ts';

export type Formats = Readonly<{
  /** Up to three decimal places. */
  number: (value: number) => string;
  /** Formats milligrams as a scale shows them: `12.5 g`. */
  grams: (mg: number) => string;
  /** Rounds milligrams for lists: `4.9 g`, `205 g`, `1000 g`, `5.9 kg`. */
  roundedWeight: (mg: number) => string;
  /** Formats micrometres: `0.4 mm`. */
  millimetres: (um: number) => string;
  /** Formats hundredths of the shop's currency: `24.90`. */
  money: (cents: number) => string;
  /** Formats bytes: `3.4 MB`. */
  megabytes: (bytes: number) => string;
  /** Formats bytes in the decimal unit that suits them: `48 kB`, `3.4 MB`, `1.2 GB`. */
  fileSize: (bytes: number) => string;
  /** A duration in its one or two largest units: `45 s`, `12 min`, `3 h 05 min`, `2 days`. */
  duration: (ms: number) => string;
  /** A print time, which stays in hours however long it is: `45 min`, `3 h 05 min`, `113 h`. */
  printTime: (ms: number) => string;
  /** A time ahead, as exact as a forecast can be: `16:40`, `Tue 09:10`, `18 Jan`. */
  upcoming: (at: number, now: number) => string;
  /** `5 minutes ago`, `30 hours ago` or `3 days ago`, rounded down. */
  ago: (at: number, now: number) => string;
  /**
   * The time alone for today, otherwise with the date, and with the year if distant. All timestamps are epoch
   * milliseconds.
   */
  timestamp: (at: number, now: number) => string;
  /**
   * A due date in the shop's time zone, without a time if it is the end of a day.
   * @param now shortens the text like `timestamp`
   * @param short also leaves out the time, unless it is today
   */
  deadline: (at: number, timeZone: string, now?: number, short?: boolean) => string;
  /** `16:27`. */
  timeOfDay: (at: number) => string;
  /** Date and time, to the minute: `28 Nov 2026, 16:27`. */
  dateAndTime: (at: number) => string;
  /** The date alone, for tables: `28 Nov 2026`. */
  day: (at: number) => string;
  /** Date and time in full, for tooltips. */
  fullTimestamp: (at: number) => string;
  /** `A, B and C`. */
  andList: (names: readonly string[]) => string;
  /** `A, B or C`. */
  orList: (names: readonly string[]) => string;
}>;

/** Dates this close to now are shown without a year. */
const IMPLICIT_YEAR_MS = 180 * 24 * HOUR_MS;

function formatAge(ms: number, locale: string): string {
  const format = new Intl.RelativeTimeFormat(locale);
  const hours = Math.floor(ms / HOUR_MS);
  if (hours < 2) return format.format(-Math.floor(ms / MINUTE_MS), 'minute');
  return hours < 48 ? format.format(-hours, 'hour') : format.format(-Math.floor(hours / 24), 'day');
}

/** @param isolate prepares a name for embedding in other text */
export function createFormats(locale: string, t: TFunction, isolate: (name: string) => string): Formats {
  // Do not group four digits: 1.000 g could be read as one gram.
  const numbers = (digits: number, minDigits = 0) =>
    lazy(
      () =>
        new Intl.NumberFormat(locale, {
          maximumFractionDigits: digits,
          minimumFractionDigits: minDigits,
          useGrouping: 'min2',
        }),
    );
  const whole = numbers(0);
  const exact = numbers(3);
  const oneDecimal = numbers(1);
  const twoDecimals = numbers(2, 2);
  const dates = (options: Intl.DateTimeFormatOptions) => lazy(() => new Intl.DateTimeFormat(locale, options));
  const time = dates({ hour: '2-digit', minute: '2-digit' });
  const date = dates({ day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' });
  const weekday = dates({ weekday: 'short', hour: '2-digit', minute: '2-digit' });
  const dayAndMonth = dates({ day: 'numeric', month: 'short' });
  const day = dates({ dateStyle: 'medium' });
  const full = dates({ dateStyle: 'medium', timeStyle: 'short' });
  const exactly = dates({ dateStyle: 'full', timeStyle: 'medium' });
  const deadlines = new Map<string, Intl.DateTimeFormat>();
  // No Oxford comma in any English locale.
  const listLocale = locale.startsWith('en') ? 'en-GB' : locale;
  const lists = (type: Intl.ListFormatType) => lazy(() => new Intl.ListFormat(listLocale, { type }));
  const and = lists('conjunction');
  const or = lists('disjunction');
  // A tiny amount must not become zero.
  const grams = (mg: number) => `${(Math.abs(mg) < 100 ? exact : oneDecimal)().format(mg / 1_000)} g`;
  return {
    number: (value) => exact().format(value),
    grams,
    roundedWeight: (mg) => {
      if (Math.abs(mg) < 10_000) return grams(mg);
      return Math.round(mg / 1_000) > 1_000
        ? `${oneDecimal().format(mg / 1e6)} kg`
        : `${whole().format(mg / 1_000)} g`;
    },
    millimetres: (um) => `${exact().format(um / 1_000)} mm`,
    money: (cents) => twoDecimals().format(cents / 100),
    megabytes: (bytes) => `${oneDecimal().format(bytes / (1024 * 1024))} MB`,
    fileSize(bytes) {
      if (bytes < 1e6) return `${whole().format(Math.ceil(bytes / 1e3))} kB`;
      return bytes < 1e9
        ? `${oneDecimal().format(bytes / 1e6)} MB`
        : `${oneDecimal().format(bytes / 1e9)} GB`;
    },
    duration: (ms) => formatDuration(ms, t),
    printTime: (ms) =>
      ms < 10 * HOUR_MS
        ? formatDuration(ms, t)
        : t('units.wholeHours', { hours: whole().format(ms / HOUR_MS) }),
    upcoming(at, now) {
      if (new Date(at).toDateString() === new Date(now).toDateString()) return time().format(at);
      return (at - now < 6 * 24 * HOUR_MS ? weekday : dayAndMonth)().format(at);
    },
    ago: (at, now) => formatAge(Math.max(0, now - at), locale),
    timestamp(at, now) {
      const sameDay = new Date(at).toDateString() === new Date(now).toDateString();
      return (sameDay ? time : Math.abs(at - now) < IMPLICIT_YEAR_MS ? date : full)().format(at);
    },
    deadline(at, timeZone, now, short = false) {
      const options = deadlineOptions(at, timeZone, now, short);
      const key = JSON.stringify(options);
      const format = deadlines.get(key) ?? new Intl.DateTimeFormat(locale, options);
      deadlines.set(key, format);
      return format.format(at);
    },
    timeOfDay: (at) => time().format(at),
    dateAndTime: (at) => full().format(at),
    day: (at) => day().format(at),
    fullTimestamp: (at) => exactly().format(at),
    andList: (names) => and().format(names.map(isolate)),
    orList: (names) => or().format(names.map(isolate)),
  };
}

function deadlineOptions(
  at: number,
  zone: string,
  now: number | undefined,
  short: boolean,
): Intl.DateTimeFormatOptions {
  const timeZone = knownZone(zone);
  const hasTime = !isDayEdge(at, timeZone, 'end');
  if (now === undefined || Math.abs(at - now) >= IMPLICIT_YEAR_MS)
    return { timeZone, dateStyle: 'medium', ...(hasTime && !short && { timeStyle: 'short' }) };
  const hasDay = !hasTime || dayOf(at, timeZone) !== dayOf(now, timeZone);
  return {
    timeZone,
    ...(hasDay && { day: 'numeric', month: 'short' }),
    ...(hasTime && !(short && hasDay) && { hour: '2-digit', minute: '2-digit' }),
  };
}

/** Formatters are created lazily: together they take about 8 MB, and a headless workstation needs none. */
function lazy<T>(create: () => T): () => T {
  let value: T | undefined;
  return () => (value ??= create());
}

function formatDuration(ms: number, t: TFunction): string {
  const seconds = Math.max(0, Math.floor(ms / 1_000));
  if (seconds < 60) return t('units.seconds', { seconds });
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return t('units.minutes', { minutes });
  const hours = Math.floor(minutes / 60);
  if (hours < 24) return t('units.hours', { hours, minutes: String(minutes % 60).padStart(2, '0') });
  return t('units.days', { count: Math.floor(hours / 24) });
}
