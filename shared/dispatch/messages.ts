/** Formats the planner's reasons as sentences. */
import { formatBlocker, formatBlockers } from '../contract/blocker-messages.ts';
import type { MissingPlates } from '../contract/orders.ts';
import { formatPrinterFault, formatPrinterProblem } from '../contract/printer-messages.ts';
import type { Decision } from '../domain/dispatch/schema.ts';
import type { Translator } from '../i18n/translator.ts';
import { distinct } from '../lib/arrays.ts';
import { HOUR_MS } from '../lib/time.ts';
import type { OrderObstacle } from './order-outlook.ts';
import type { Obstacle, Outlook } from './outlook.ts';
import type { Wait } from './waits.ts';

export const formatDecision = ({ t }: Translator, decision: Decision): string =>
  t(`dispatch.decisions.${decision}`);

/**
 * Says why a printer or a job waits.
 * @param now epoch milliseconds, so that a time today is shown without its date
 */
export function formatWait(translator: Translator, wait: Wait, now: number): string {
  const { t, timestamp } = translator;
  switch (wait.code) {
    case 'unconfirmed':
      return t(`dispatch.unconfirmed.${wait.reason}`);
    case 'failures':
      return t('dispatch.failures', { count: wait.count });
    case 'failedStarts':
      return t('dispatch.failedStarts', {
        count: wait.count,
        reason: formatPrinterProblem(translator, wait.reason),
      });
    case 'quietHours':
    case 'stagger':
    case 'spoolChange':
      return t(`dispatch.${wait.code}`, { time: timestamp(wait.until, now) });
    case 'fault':
      return t('dispatch.fault', { fault: formatPrinterFault(translator, wait.fault) });
    case 'noJob':
    case 'needsSpool':
    case 'noPrinter':
    case 'noFreePrinter':
    case 'notLoaded': {
      if (wait.nearest === undefined) return t(`dispatch.waits.${wait.code}`);
      const { job, printer } = wait.nearest;
      const blockers = formatBlockers(translator, wait.nearest.blockers);
      return wait.code === 'noJob' || wait.code === 'needsSpool'
        ? t('dispatch.blockedJob', { job, blockers })
        : t('dispatch.blockedOn', { printer, blockers });
    }
    default:
      return t(`dispatch.waits.${wait.code}`);
  }
}

/** Says in a few words why a job has no expected finish: `200 g short of PETG Red`. */
export function formatObstacle(translator: Translator, obstacle: Obstacle): string {
  const { t, locale } = translator;
  const { code } = obstacle;
  if (code === 'held' || code === 'unapproved' || code === 'beyond') return t(`dispatch.obstacles.${code}`);
  // `now` can be 0: it is used only to show a time, and no obstacle has one.
  if (code !== 'blocked') return formatWait(translator, obstacle, 0);
  const reason = distinct(obstacle.blockers.map((blocker) => formatBlocker(translator, blocker))).join(' · ');
  return obstacle.printer === null
    ? reason.charAt(0).toLocaleUpperCase(locale) + reason.slice(1)
    : t('dispatch.obstacles.on', { printer: obstacle.printer, reason });
}

/** Says in a few words why an order has no expected finish. */
export function formatOrderObstacle(translator: Translator, obstacle: OrderObstacle): string {
  const { t, andList } = translator;
  switch (obstacle.code) {
    case 'unknownSku':
      return t('estimate.obstacles.unknownSku', { names: andList(obstacle.names) });
    case 'missing':
      return t('estimate.obstacles.missing', { count: obstacle.count });
    case 'toFill':
    case 'toSlice':
    case 'toReview':
      return t(`estimate.obstacles.${obstacle.code}`, { names: andList(obstacle.names) });
    case 'noPrintTime':
      return t('estimate.obstacles.noPrintTime');
    default:
      return formatObstacle(translator, obstacle);
  }
}

/**
 * Names the printer models that an order has no plates for, and when it would finish with them.
 * @param time `expectedAt`, already formatted
 */
export const formatMissingPlates = (
  { t, andList }: Translator,
  { models, parts }: MissingPlates,
  time: string,
): string =>
  t('estimate.missingPlates', {
    models: andList(models),
    parts: andList(distinct(parts.map(({ name }) => name))),
    time,
  });

/** The text for a job or order without an expected finish: `Not before 18 Jan` or `Unknown`. */
export const formatNoFinish = (
  { t, upcoming }: Translator,
  obstacle: Obstacle | OrderObstacle | null,
  now: number,
): string =>
  obstacle?.code === 'beyond'
    ? t('jobs.finishAt.beyond', { date: upcoming(obstacle.horizon, now) })
    : t('jobs.finishAt.unknown');

/** `2 days late`, `Late` or `At risk`. Empty for a job that is on time. */
export function formatLateness(
  { t, duration }: Translator,
  { late, lateMs, finishAt }: Pick<Outlook, 'late' | 'lateMs' | 'finishAt'>,
): string {
  if (lateMs === null) return late ? t('dispatch.late.atRisk') : '';
  if (finishAt === null) return t('dispatch.late.byUnknown');
  const hours = Math.floor(lateMs / HOUR_MS);
  const time =
    hours >= 1 && hours < 24 ? t('units.wholeHours', { hours }) : duration(Math.max(lateMs, 60_000));
  return t('dispatch.late.by', { time });
}
