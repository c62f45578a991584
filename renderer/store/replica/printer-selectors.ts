/** Selectors for printers. */
import type { Print, Printer, Shop } from '#shared/domain/model.ts';
import { lastPrintsByPrinter } from '#shared/domain/printers/last-prints.ts';
import { byName, weakMemo } from '../../lib/collections.ts';
import { getPrinterState } from '#shared/domain/printers/state.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';

export { getPrinterState };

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
  { id, createdAt }: Pick<Printer, 'id' | 'createdAt'>,
): number {
  return lastPrintOn(prints, id)?.endedAt ?? createdAt;
}

/** Whether a person, rather than the printer, says how the print ended. */
export function endsByHand(shop: Shop, { attempt, outside }: Pick<Print, 'attempt' | 'outside'>): boolean {
  if (outside !== null) return false;
  return attempt === null || attempt.state === 'unknown' || !settingsOf(shop).printerControl;
}

/** Returns each slot with its spool, including loaded slots beyond the current slot count. */
export function slotsOf({
  slots,
  loaded,
}: Pick<Printer, 'slots' | 'loaded'>): readonly Readonly<{ slot: number; spool: string | null }>[] {
  return Array.from({ length: Math.max(slots, loaded.length) }, (_, index) => ({
    slot: index + 1,
    spool: loaded[index] ?? null,
  }));
}
