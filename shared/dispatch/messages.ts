/** Formats the planner's reasons as sentences. */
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
    default:
      return t(`dispatch.waits.${wait.code}`);
  }
}
