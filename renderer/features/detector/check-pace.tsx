import { CHECK_SECONDS } from '#shared/contract/printer-status.ts';
import { useLive } from '../../store/live/live-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** How many prints are being checked, and how often the one that waits longest is. */
export function CheckPace() {
  const { t } = useTranslator();
  const statuses = useLive((live) => live.statuses);
  const paces = [...statuses.values()].flatMap(({ watch, stale }) =>
    watch?.state === 'watching' && !stale ? watch.everySeconds : [],
  );
  const seconds = Math.max(...paces);
  return (
    <p className="muted check-pace">
      {paces.length === 0 ? t('alarms.pace.none') : t('alarms.pace.usual', { count: paces.length, seconds })}
      {seconds > CHECK_SECONDS && ` ${t('alarms.pace.slow', { seconds: CHECK_SECONDS })}`}
    </p>
  );
}
