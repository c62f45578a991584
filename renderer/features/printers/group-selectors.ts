/** Filters printers and arranges them in user-defined groups, such as rooms. */
import type { Printer, Shop } from '../../../shared/domain/model.ts';
import { groupBy, weakMemo } from '../../lib/collections.ts';
import { printersInOrder, getPrinterState } from '../../store/replica/printer-selectors.ts';
import type { SummaryOf, SummaryState } from '../../store/live/live-state.ts';

/** A null `group` or `state` matches all. The group `''` holds ungrouped printers. */
export type PrinterFilter = Readonly<{
  retired: boolean;
  group: string | null;
  state: SummaryState | null;
}>;
export type PrinterGroup = Readonly<{ group: string; ids: readonly string[] }>;

const collator = new Intl.Collator('en', { numeric: true });

/** Group names in natural order, with `''` (ungrouped) last. */
export const groupNames = weakMemo((printers: Shop['printers']): readonly string[] => {
  const names = new Set([...printers.values()].map(({ group }) => group));
  return [...names].sort((a, b) => Number(a === '') - Number(b === '') || collator.compare(a, b));
});

/** Returns the matching printers by name. A group that no longer exists is ignored. */
export function findPrinters(
  printers: Shop['printers'],
  { retired, group, state }: PrinterFilter,
  stateOf: SummaryOf = getPrinterState,
): readonly Printer[] {
  const activeGroup = group !== null && groupNames(printers).includes(group) ? group : null;
  return printersInOrder(printers).filter(
    (printer) =>
      (retired || !printer.retired) &&
      (activeGroup === null || printer.group === activeGroup) &&
      (state === null || stateOf(printer) === state),
  );
}

/** Groups printers in the order of `names`, omitting empty groups. */
export function groupPrinters(
  names: readonly string[],
  printers: readonly Printer[],
): readonly PrinterGroup[] {
  const groups = groupBy(printers, ({ group }) => group);
  return names.flatMap((group) => {
    const found = groups.get(group);
    return found === undefined ? [] : [{ group, ids: found.map(({ id }) => id) }];
  });
}

/**
 * Keeps the first `count` printers, skipping collapsed groups, so that a long list can render incrementally.
 */
export function truncateGroups(
  groups: readonly PrinterGroup[],
  collapsed: ReadonlySet<string>,
  count: number,
): readonly PrinterGroup[] {
  let remaining = count;
  return groups.map(({ group, ids }) => {
    if (collapsed.has(group)) return { group, ids: [] };
    const shown = ids.slice(0, remaining);
    remaining -= shown.length;
    return { group, ids: shown };
  });
}
