import { useTranslator } from '../../store/preferences/language-store.ts';

/** Time of day only; the section heading has the date. */
export function ActivityTime({ at }: Readonly<{ at: number }>) {
  const { fullTimestamp: exactMoment, timeOfDay } = useTranslator();
  return (
    <time dateTime={new Date(at).toISOString()} title={exactMoment(at)}>
      {timeOfDay(at)}
    </time>
  );
}
