/** The printer list's order, and which printers each bulk action applies to. */
import { type ButtonControl, CONTROLS } from '#shared/contract/controls.ts';
import { BUTTON_CONTROLS } from '#shared/contract/printer-control.ts';
import { needsTrialPrint } from '#shared/domain/machines/confirmation.ts';
import type { Printer } from '#shared/domain/model.ts';
import { byName } from '../../../lib/collections.ts';
import { type SortOrder, sortRows } from '../../../lib/sorting.ts';
import {
  canClearPlate,
  type ControlTarget,
  controlTargetOf,
  type LivePrinter,
  livePrinter,
  type LiveShop,
} from '../../../store/live/live-state.ts';
import { groupNames } from '../group-selectors.ts';
import { progressOf, reportedLeftMs, reportedProgressOf } from '../progress-selectors.ts';

export type PrinterColumn = 'name' | 'group' | 'state' | 'left';
export type PrinterOrder = SortOrder<PrinterColumn>;

/**
 * Printers without a value come last in either direction. Ties are sorted by name.
 * @param ids most urgent first
 */
export function sortPrinters(
  shop: LiveShop,
  ids: readonly string[],
  { column, descending }: PrinterOrder,
  now: number,
): readonly string[] {
  const { printers } = shop.tables;
  const inNameOrder = ids.flatMap((id) => printers.get(id) ?? []).sort(byName);
  const values: Record<PrinterColumn, (printer: Printer) => number | null> = {
    name: (printer) => inNameOrder.indexOf(printer),
    group: ({ group }) => (group === '' ? null : groupNames(printers).indexOf(group)),
    state: ({ id }) => ids.indexOf(id),
    left: (printer) => timeLeftMs(shop, printer, now),
  };
  return sortRows(inNameOrder, values[column], descending).map(({ id }) => id);
}

function timeLeftMs(shop: LiveShop, printer: Printer, now: number): number | null {
  const live = livePrinter(shop, printer);
  const job = shop.tables.jobs.get(live.print?.job);
  const estimated = job && live.print?.attempt === null ? progressOf(live.print, job, now) : null;
  return reportedProgressOf(live) ? reportedLeftMs(live, now) : (estimated?.leftMs ?? null);
}

const BULK_ACTIONS = [
  ...BUTTON_CONTROLS,
  'clear',
  'maintain',
  'endMaintenance',
  'dispatchOn',
  'dispatchOff',
] as const;
export type BulkAction = (typeof BULK_ACTIONS)[number];
export const isControl = (action: BulkAction): action is ButtonControl => action in CONTROLS;

/** `after` is the print that last used the plate. */
export type BulkTarget = ControlTarget & Readonly<{ after: string | null }>;
export type BulkPlan = Readonly<{
  action: BulkAction;
  params?: Record<string, number>;
  targets: readonly BulkTarget[];
}>;

/** Returns each action that applies to any of the printers, with those it applies to. */
export function planBulkActions(shop: LiveShop, ids: readonly string[]): readonly BulkPlan[] {
  const printers = ids
    .flatMap((id) => shop.tables.printers.get(id) ?? [])
    .filter(({ retired }) => !retired)
    .map((printer) => livePrinter(shop, printer));
  return BULK_ACTIONS.map((action) => ({
    action,
    targets: printers
      .filter((live) => applies(action, live))
      .map((live) => ({ ...controlTargetOf(live), after: live.printer.connection?.lastPrint ?? null })),
  })).filter(({ targets }) => targets.length > 0);
}

function applies(action: BulkAction, live: LivePrinter): boolean {
  if (action === 'clear') return canClearPlate(live);
  if (action === 'maintain') return live.printer.state !== 'maintenance';
  if (action === 'endMaintenance') return live.printer.state === 'maintenance';
  if (action === 'dispatchOn')
    return live.printer.connection !== null && !live.printer.autoDispatch && !needsTrialPrint(live.printer);
  if (action === 'dispatchOff') return live.printer.autoDispatch;
  return controlTargetOf(live).actions.includes(action);
}
