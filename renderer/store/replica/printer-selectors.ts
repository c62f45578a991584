/** Selectors for printers. */
import type { Print, Printer, Shop } from '../../../shared/domain/model.ts';
import { lastPrintsByPrinter } from '../../../shared/domain/printers/last-prints.ts';
import type { Translator } from '../../../shared/i18n/translator.ts';
import { byName, weakMemo } from '../../lib/collections.ts';
import { DISPLAYED_STATES as STATES, getPrinterState } from '../../../shared/domain/printers/state.ts';
import { settingsOf } from '../../../shared/domain/settings/schema.ts';
import type { SummaryOf, SummaryState } from '../live/live-state.ts';

export { getPrinterState, STATES };

/** A printer's operational fields, without descriptive ones such as its note. */
export type PrinterStatus = Pick<
  Printer,
  'id' | 'state' | 'print' | 'slots' | 'loaded' | 'retired' | 'createdAt' | 'connection'
>;

export function toPrinterStatus({
  id,
  state,
  print,
  slots,
  loaded,
  retired,
  createdAt,
  connection,
}: Printer): PrinterStatus {
  return { id, state, print, slots, loaded, retired, createdAt, connection };
}

/** Printers by name, with retired ones last. */
export const printersInOrder = weakMemo((printers: Shop['printers']): readonly Printer[] =>
  [...printers.values()].sort((a, b) => Number(a.retired) - Number(b.retired) || byName(a, b)),
);

/** Active printers by name. */
export const activePrinters = weakMemo((printers: Shop['printers']): readonly Printer[] =>
  printersInOrder(printers).filter(({ retired }) => !retired),
);

const lastPrints = weakMemo(lastPrintsByPrinter);

/** Returns the last finished print with any outcome; undefined if there is none or it is archived. */
export function lastPrintOn(prints: Shop['prints'], printer: string): Print | undefined {
  return lastPrints(prints).get(printer);
}

/** Returns when an idle printer's last print ended, or else when the printer was added. */
export function freeSince(
  prints: Shop['prints'],
  { id, createdAt }: Pick<PrinterStatus, 'id' | 'createdAt'>,
): number {
  return lastPrintOn(prints, id)?.endedAt ?? createdAt;
}

/** Whether a failed print is still on the plate. */
export function hasFailedPrint(prints: Shop['prints'], printer: PrinterStatus): boolean {
  return getPrinterState(printer) === 'plate' && lastPrintOn(prints, printer.id)?.outcome === 'failed';
}

/** How many printers could start a job now. */
export function freePrinters(printers: Shop['printers'], stateOf: SummaryOf = getPrinterState): number {
  return activePrinters(printers).filter((printer) => stateOf(printer) === 'free').length;
}

/** Whether a person, rather than the printer, says how the print ended. */
export function endsByHand(shop: Shop, { attempt, outside }: Pick<Print, 'attempt' | 'outside'>): boolean {
  if (outside !== null) return false;
  return attempt === null || attempt.state === 'unknown' || !settingsOf(shop).printerControl;
}

/** Returns, for example, `3 printing, 2 idle, 1 to clear`. */
export function formatPrinterCounts(
  { t, number }: Translator,
  printers: readonly Printer[],
  stateOf: SummaryOf = getPrinterState,
): string {
  const states = printers.map(stateOf);
  const count = (state: SummaryState) => states.filter((other) => other === state).length;
  // Printing and idle counts always appear; the others only if non-zero.
  return (['printing', 'free', 'plate', 'attention', 'offline', 'maintenance'] as const)
    .map((state) => ({ state, many: count(state) }))
    .filter(({ state, many }) => many > 0 || state === 'printing' || state === 'free')
    .map(({ state, many }) => t(`printers.counts.${state}`, { number: number(many) }))
    .join(', ');
}

/** Returns each slot with its spool, including loaded slots beyond the current slot count. */
export function slotsOf({
  slots,
  loaded,
}: Pick<PrinterStatus, 'slots' | 'loaded'>): readonly Readonly<{ slot: number; spool: string | null }>[] {
  return Array.from({ length: Math.max(slots, loaded.length) }, (_, index) => ({
    slot: index + 1,
    spool: loaded[index] ?? null,
  }));
}
