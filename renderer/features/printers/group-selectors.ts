/** Finds printers by their user-defined group, such as a room, and by text. */
import { UNKNOWN_MODEL } from '#shared/domain/machines/common-models.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { compareNatural } from '#shared/lib/strings.ts';
import { weakMemo } from '../../lib/collections.ts';
import { ifShort } from '../../lib/if-short.ts';
import { printersInOrder } from '../../store/replica/printer-selectors.ts';

/** A null `group` matches all. The group `''` holds ungrouped printers. */
export type PrinterScope = Readonly<{ retired: boolean; group: string | null; search: string }>;

/** Group names in natural order, with `''` (ungrouped) last. */
export const groupNames = weakMemo((printers: Shop['printers']): readonly string[] => {
  const names = new Set([...printers.values()].map(({ group }) => group));
  return [...names].sort((a, b) => Number(a === '') - Number(b === '') || compareNatural(a, b));
});

/** Returns the matching printers by name. A group that no longer exists is ignored. */
export function findPrinters(
  printers: Shop['printers'],
  { retired, group, search }: PrinterScope,
): readonly Printer[] {
  const activeGroup = group !== null && groupNames(printers).includes(group) ? group : null;
  const words = search.toLowerCase().split(/\s+/);
  return printersInOrder(printers).filter(
    (printer) =>
      (retired || !printer.retired) &&
      (activeGroup === null || printer.group === activeGroup) &&
      words.every((word) => searchText(printer).includes(word)),
  );
}

const searchText = weakMemo(({ name, maker, model, group, note, tags }: Printer) =>
  [name, maker, model, group, note, ...tags].join(' ').toLowerCase(),
);

/** `Prusa MK4S · Hall 2 · By the window`. */
export function formatPrinterSubtitle({ maker, model, group, note }: Printer): string {
  return joinFacts(model === UNKNOWN_MODEL ? maker : `${maker} ${model}`, group, ifShort(note, 60));
}
