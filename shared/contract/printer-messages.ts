/** Puts what a printer reports into words. The printer's own text follows in parentheses, untranslated. */
import type { Translator } from '../i18n/translator.ts';
import { distinct } from '../lib/arrays.ts';
import { formatBlockers } from './blocker-messages.ts';
import { formatNetworkAdvice } from './network.ts';
import {
  type BusyWith,
  faultDetail,
  type PrinterFault,
  type PrinterProblem,
  type PrinterReport,
  storageProblem,
} from './printer-status.ts';
import type { AttemptReason } from '../domain/printers/connection-schema.ts';

const withDetail = ({ t }: Translator, message: string, detail: string): string =>
  detail === '' ? message : t('live.withDetail', { message, detail });

/** Formats a `PrinterProblem`, or the reason why a print did not go as planned. */
export function formatPrinterProblem(
  translator: Translator,
  { code, detail, blockers = [], fileRemains, blockedBy }: AttemptReason & Pick<PrinterProblem, 'blockedBy'>,
): string {
  if (code === 'preflight')
    return translator.t('live.problems.preflight', { blockers: formatBlockers(translator, blockers) });
  if (code === 'duplicate' && detail !== '') return translator.t('live.duplicateOf', { name: detail });
  const problem = withDetail(translator, translator.t(`live.problems.${code}`), detail);
  if (blockedBy) return `${problem} ${formatNetworkAdvice(translator, blockedBy)}`;
  return fileRemains ? `${problem} ${translator.t('live.outcome.fileRemains')}` : problem;
}

export function formatPrinterFault(translator: Translator, fault: PrinterFault): string {
  if (fault.finding)
    return withDetail(translator, translator.t(`live.findings.${fault.finding}`), fault.code);
  return withDetail(translator, translator.t(`live.faults.${fault.kind}`), faultDetail(fault));
}

export function formatBusyWith(translator: Translator, { kind, text }: BusyWith): string {
  return withDetail(translator, translator.t(`live.busyWith.${kind}`), text);
}

/** Everything that keeps a printer from taking a print. A report has room for one problem, which may hide its storage. */
export function formatReportedProblems(translator: Translator, report: PrinterReport): string[] {
  const problems = [report.problem, report.state === 'offline' ? null : storageProblem(report)];
  return distinct(problems.flatMap((problem) => (problem ? formatPrinterProblem(translator, problem) : [])));
}
