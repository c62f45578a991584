import { formatDetectorProblem } from '#shared/contract/detector.ts';
import { CHECK_SECONDS, type PrinterStatus } from '#shared/contract/printer-status.ts';
import type { Translator } from '#shared/i18n/translator.ts';

/** How many prints are being checked, how often the one that waits longest is, and what is wrong with the detector. */
export function formatPace(
  translator: Translator,
  statuses: Iterable<Pick<PrinterStatus, 'watch' | 'stale'>>,
): string {
  const { t } = translator;
  const watches = [...statuses].flatMap(({ watch, stale }) => (watch && !stale ? watch : []));
  const paces = watches.filter(({ state }) => state === 'watching').map(({ everySeconds }) => everySeconds);
  const seconds = Math.max(...paces);
  const problem = watches.find(({ detectorProblem }) => detectorProblem !== null)?.detectorProblem;
  return [
    paces.length === 0 ? t('alarms.pace.none') : t('alarms.pace.usual', { count: paces.length, seconds }),
    seconds > CHECK_SECONDS && t('alarms.pace.slow', { seconds: CHECK_SECONDS }),
    problem && formatDetectorProblem(translator, problem),
  ]
    .filter(Boolean)
    .join(' ');
}
