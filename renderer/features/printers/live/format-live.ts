/** Texts for connected printers. */
import type { AttentionItem } from '#shared/attention/item.ts';
import { allowForShutdown } from '#shared/attention/power.ts';
import {
  formatBusyWith,
  formatPrinterFault,
  formatPrinterProblem,
  formatReportedProblems,
} from '#shared/contract/printer-messages.ts';
import { faultDetail, type Nozzle, type Temperature, type Tray } from '#shared/contract/printer-status.ts';
import type { Shop } from '#shared/domain/model.ts';
import { nameOfPrint, runName } from '#shared/domain/prints/names.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { type LivePrinter, runStatusOf } from '../../../store/live/live-state.ts';

/** `Nozzle`, or `Nozzle 2` if there are several. */
export function formatHeater({ t }: Translator, all: readonly Temperature[], index: number): string {
  const heater = all[index]?.heater ?? 'nozzle';
  const countIn = (some: readonly Temperature[]) =>
    some.filter((temperature) => temperature.heater === heater).length;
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
  { printer, status }: Pick<LivePrinter, 'printer'> & Partial<LivePrinter>,
): string | null {
  const failure = printer.connection?.failure;
  if (!failure) return null;
  const { t } = translator;
  const { job, code, detail } = failure;
  if (code !== 'printFailed')
    return t('live.startFailed', { job, reason: formatPrinterProblem(translator, failure) });
  const message = t('live.printFailed', { job });
  // The printer forgets its fault when it restarts. Until then, it is shown already.
  const isShown =
    detail === '' ||
    [...(status?.faults ?? []), printer.fault ?? undefined].some((fault) => faultDetail(fault) === detail);
  return isShown ? message : t('live.withDetail', { message, detail });
}

/**
 * The printer's current faults, question and problems, the most urgent first.
 * @param items what is shown already, and so is left out
 */
export function formatAlerts(
  translator: Translator,
  live: LivePrinter,
  items: readonly AttentionItem[] = [],
): readonly string[] {
  const status = allowForShutdown(live.printer, live.status);
  if (status === undefined) return [];
  const { state, busyWith, faults } = status;
  const shown = items.flatMap((item) => {
    if ('fault' in item) return item.fault ? formatPrinterFault(translator, item.fault) : [];
    if (item.kind === 'question') return formatBusyWith(translator, { kind: 'question', text: item.text });
    if (item.kind === 'waiting' && item.busyWith) return formatBusyWith(translator, item.busyWith);
    if (item.kind === 'alarm')
      return faults
        .filter(({ finding }) => finding === item.finding)
        .map((fault) => formatPrinterFault(translator, fault));
    const isAboutPrinter =
      item.kind === 'offline' || item.kind === 'plug' || item.kind === 'waiting' || item.kind === 'notReady';
    return isAboutPrinter && item.problem ? formatPrinterProblem(translator, item.problem) : [];
  });
  return distinct([
    ...faults.map((fault) => formatPrinterFault(translator, fault)),
    ...(state === 'busy' && busyWith?.kind === 'question' ? [formatBusyWith(translator, busyWith)] : []),
    ...formatReportedProblems(translator, status),
  ]).filter((text) => !shown.includes(text));
}

/** What a busy printer is doing, unless that is an alert. */
export function formatTask(translator: Translator, { status }: LivePrinter): string | null {
  const busyWith = status?.state === 'busy' ? status.busyWith : null;
  return busyWith === null || busyWith.kind === 'question' ? null : formatBusyWith(translator, busyWith);
}

/** `0.4 mm`, or `0.4 mm (right), 0.6 mm (left)`. Empty if the printer reports no diameter. */
export function formatReportedNozzles({ t, millimetres }: Translator, nozzles: readonly Nozzle[]): string {
  if (nozzles.every(({ diameterUm }) => diameterUm === null)) return '';
  const format = ({ diameterUm, side }: Nozzle) => {
    const message = diameterUm === null ? '?' : millimetres(diameterUm);
    return side === null ? message : t('live.withDetail', { message, detail: t(`live.reported.${side}`) });
  };
  return nozzles.map(format).join(', ');
}

/** A tray's material, or as much as is known. */
export function formatTrayContent({ t }: Translator, { loaded, material }: Tray): string {
  if (loaded === false) return t('printers.slots.empty');
  return material ?? t(loaded ? 'live.tray.undescribed' : 'live.tray.unknown');
}

/** Whether a tray is feeding, the nozzles that it can feed if that is not all of them, and its tag. One to a line. */
export function formatTrayDetails({ t }: Translator, tray: Tray, all: readonly Nozzle[]): string {
  const names = (tray.nozzles ?? []).map((index) => {
    const side = all[index]?.side;
    return side ? t(`live.reported.${side}`) : String(index + 1);
  });
  return [
    tray.feeding && t('live.tray.feeding'),
    names.length > 0 &&
      names.length < all.length &&
      t('live.tray.feeds', { nozzles: distinct(names).join(', ') }),
    tray.tag !== null && t('live.tray.tag', { tag: tray.tag }),
  ]
    .filter(Boolean)
    .join('\n');
}

/** The name of what is printing, or null if nothing is. */
export function formatRunName({ t }: Translator, live: LivePrinter, shop: Shop): string | null {
  const external = live.printer.connection?.external;
  const print = live.print ?? shop.prints.get(external?.print);
  if (print) return nameOfPrint(shop, print) || t('printers.now.unknown');
  const run = external ?? runStatusOf(live);
  if (!run) return null;
  return run.file ? runName(run.file) : t('printers.now.unknown');
}
