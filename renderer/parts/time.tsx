import { useSyncExternalStore } from 'react';
import { useWords } from '../store/language.ts';
import { createNow } from '../store/now.ts';

const now = createNow();

/** The current time, updated every 20 seconds by one shared timer. */
export function useNow(): number {
  return useSyncExternalStore(now.subscribe, now.get, now.get);
}

/** Shows a timestamp as a time of day or a date. */
export function Moment({ at }: Readonly<{ at: number }>) {
  const { exactMoment, moment } = useWords();
  return (
    <time dateTime={new Date(at).toISOString()} title={exactMoment(at)}>
      {moment(at, useNow())}
    </time>
  );
}

/** Shows the time elapsed since `at`. */
export function Since({ at }: Readonly<{ at: number }>) {
  const { t, exactMoment, span } = useWords();
  const ago = useNow() - at;
  return (
    <time dateTime={new Date(at).toISOString()} title={t('parts.since', { moment: exactMoment(at) })}>
      {ago < 60_000 ? t('parts.underMinute') : span(ago)}
    </time>
  );
}
