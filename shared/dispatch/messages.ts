/** Formats the planner's reasons as sentences. */
import { formatBlockers } from '../contract/blocker-messages.ts';
import { formatPrinterFault, formatPrinterProblem } from '../contract/printer-messages.ts';
import type { Decision } from '../domain/dispatch/schema.ts';
import type { Translator } from '../i18n/translator.ts';
import type { Wait } from './planner.ts';

export const formatDecision = ({ t }: Translator, decision: Decision): string =>
  t(`dispatch.decisions.${decision}`);

/** @param now epoch milliseconds, to leave out today's date */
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
      return t(`dispatch.${wait.code}`, { time: timestamp(wait.until, now) });
    case 'fault':
      return t('dispatch.fault', { fault: formatPrinterFault(translator, wait.fault) });
    case 'noJob':
    case 'needsSpool':
    case 'noPrinter':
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
