/**
 * Remembers that a tray was empty until that is committed. Without a majority, a spool may run out and be replaced by
 * one that looks the same, and nothing else would show it.
 */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import type { ConnectedPrinter } from '#shared/domain/machines/connected.ts';
import type { Machine, TrayFacts } from '#shared/domain/machines/schema.ts';

/** `tray` is as it was while empty, and `spool` is the one that was linked to it. */
export type EmptiedTray = Readonly<{ tray: TrayFacts; spool: string | null }>;

const isSameTray = (a: TrayFacts) => (b: TrayFacts) => a.slot === b.slot && a.label === b.label;

/**
 * Returns the trays that have been empty and are not committed as such yet.
 * @param settled the facts that have settled, or null if they equal the committed ones
 */
export function trackEmptied(
  last: readonly EmptiedTray[],
  settled: Machine | null,
  { loaded, connection }: ConnectedPrinter,
  report: PrinterReport,
): readonly EmptiedTray[] {
  const spoolIn = ({ slot }: TrayFacts) => loaded[slot - 1] ?? null;
  const added = (settled?.trays ?? [])
    // An external holder may read empty with a spool on it, because its sensor may sit behind the extruder.
    .filter((tray) => tray.loaded === false && !tray.external)
    .filter((tray) => !last.some((earlier) => isSameTray(tray)(earlier.tray)))
    .map((tray) => ({ tray, spool: spoolIn(tray) }));
  return [...last, ...added].filter(({ tray, spool }) => {
    const committed = connection.machine.trays.find(isSameTray(tray));
    const current = report.trays.find(isSameTray(tray));
    const isBack = current?.loaded === true && current.tag !== null && current.tag === committed?.tag;
    return committed?.loaded === true && spool === spoolIn(tray) && !isBack;
  });
}

/** Returns the machine facts to commit next, or null. A tray is committed as empty before its new content is. */
export function withEmptied(
  settled: Machine | null,
  committed: Machine,
  emptied: readonly EmptiedTray[],
): Machine | null {
  if (emptied.length === 0) return settled;
  const machine = settled ?? committed;
  const trays = machine.trays.map(
    (tray) => emptied.map((entry) => entry.tray).find(isSameTray(tray)) ?? tray,
  );
  return { ...machine, trays };
}
