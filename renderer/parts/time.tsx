import { useSyncExternalStore } from 'react';
import { useWords } from '../store/language.ts';
import { createNow } from '../store/now.ts';

const now = createNow();

/** The time, three times a minute: one timer for the whole page. */
export function useNow(): number {
  return useSyncExternalStore(now.subscribe, now.get, now.get);
}

/** A moment as the time of day or the date. */
export function Moment({ at }: Readonly<{ at: number }>) {
  const { exactMoment, moment } = useWords();
  return (
    <time dateTime={new Date(at).toISOString()} title={exactMoment(at)}>
      {moment(at, useNow())}
    </time>
  );
}

/** How long ago, for something that still goes on. */
export function Since({ at }: Readonly<{ at: number }>) {
  const { t, exactMoment, span } = useWords();
  const ago = useNow() - at;
  return (
    <time dateTime={new Date(at).toISOString()} title={t('parts.since', { moment: exactMoment(at) })}>
      {ago < 60_000 ? t('parts.underMinute') : span(ago)}
    </time>
  );
}
