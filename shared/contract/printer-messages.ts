/** Puts what a printer reports into words. The printer's own text follows in parentheses, untranslated. */
import type { Translator } from '../i18n/translator.ts';
import type { PrinterFault, PrinterProblem } from './printer-status.ts';

const withDetail = ({ t }: Translator, message: string, detail: string): string =>
  detail === '' ? message : t('live.withDetail', { message, detail });

export function formatPrinterProblem(translator: Translator, { code, detail }: PrinterProblem): string {
  return withDetail(translator, translator.t(`live.problems.${code}`), detail);
}

export function formatPrinterFault(translator: Translator, { kind, code, text }: PrinterFault): string {
  return withDetail(translator, translator.t(`live.faults.${kind}`), [code, text].filter(Boolean).join(': '));
}
