import { useSyncExternalStore } from 'react';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { createClock } from '../lib/clock.ts';
import { useShopTimeZone } from '../store/replica/time-zone.ts';

const now = createClock();

/** The current time, updated every 20 seconds by one shared timer. */
export function useNow(): number {
  return useSyncExternalStore(now.subscribe, now.get, now.get);
}

/** Shows a timestamp as a time of day or a date. */
export function Timestamp({ at }: Readonly<{ at: number }>) {
  const { fullTimestamp: exactMoment, timestamp: moment } = useTranslator();
  return (
    <time dateTime={new Date(at).toISOString()} title={exactMoment(at)}>
      {moment(at, useNow())}
    </time>
  );
}

/** Shows a due date in the shop's time zone. `short` leaves the time of another day to the tooltip. */
export function Deadline({ at, short = false }: Readonly<{ at: number; short?: boolean }>) {
  const { deadline } = useTranslator();
  const timeZone = useShopTimeZone();
  return (
    <time dateTime={new Date(at).toISOString()} title={`${deadline(at, timeZone)} (${timeZone})`}>
      {deadline(at, timeZone, useNow(), short)}
    </time>
  );
}

/** Shows the time elapsed since `at`. */
export function Elapsed({ at }: Readonly<{ at: number }>) {
  const { t, fullTimestamp: exactMoment, duration: span } = useTranslator();
  const ago = useNow() - at;
  return (
    <time dateTime={new Date(at).toISOString()} title={t('components.since', { moment: exactMoment(at) })}>
      {ago < MINUTE_MS ? t('components.underMinute') : span(ago)}
    </time>
  );
}
