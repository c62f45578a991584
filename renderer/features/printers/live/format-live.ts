/** Texts for connected printers. */
import { formatPrinterFault, formatPrinterProblem } from '../../../../shared/contract/printer-messages.ts';
import type { Temperature } from '../../../../shared/contract/printer-status.ts';
import type { Shop } from '../../../../shared/domain/model.ts';
import { unique } from '../../../../shared/domain/text.ts';
import type { Translator } from '../../../../shared/i18n/translator.ts';
import { type LivePrinter, runStatusOf } from '../../../store/live/live-state.ts';

/** `Nozzle`, or `Nozzle 2` if there are several. */
export function formatHeater({ t }: Translator, all: readonly Temperature[], index: number): string {
  const heater = all[index]?.heater ?? 'nozzle';
  const countIn = (some: readonly Temperature[]) => some.filter((one) => one.heater === heater).length;
  const name = t(`live.heaters.${heater}`);
  return countIn(all) > 1 ? `${name} ${countIn(all.slice(0, index + 1))}` : name;
}

/** `214 / 215 °C`, or `23 °C` if the heater is off. */
export function formatTemperature({ t }: Translator, actual: number, target: number | null = null): string {
  return t('live.celsius', { degrees: (target ? [actual, target] : [actual]).map(Math.round).join(' / ') });
}

/** Why the last print failed or did not start; null if there is nothing to report. */
export function formatFailure(
  translator: Translator,
  { printer }: Pick<LivePrinter, 'printer'>,
): string | null {
  const failure = printer.connection?.failure;
  if (!failure) return null;
  const { job } = failure;
  return failure.code === 'printFailed'
    ? translator.t('live.printFailed', { job })
    : translator.t('live.startFailed', { job, reason: formatPrinterProblem(translator, failure) });
}

/** The printer's current problem and faults. */
export function formatAlerts(translator: Translator, { status }: LivePrinter): readonly string[] {
  if (status === undefined) return [];
  const { problem, faults } = status;
  return unique([
    ...(problem === null ? [] : [formatPrinterProblem(translator, problem)]),
    ...faults.map((fault) => formatPrinterFault(translator, fault)),
  ]);
}

/** The name of what is printing, or null if nothing is. */
export function formatRunName({ t }: Translator, live: LivePrinter, { jobs }: Shop): string | null {
  if (live.print) return jobs.get(live.print.job)?.file ?? t('printers.now.unknown');
  const run = live.printer.connection?.external ?? runStatusOf(live);
  return run ? (run.file ?? t('printers.now.unknown')) : null;
}
