/** Which spool a person is about to replace, worked out from the records and the printer's report. */
import { compareMaterials } from '../domain/filaments/materials.ts';
import { recordedSlots, reportedContent } from '../domain/machines/slot-states.ts';
import { type MachineStatus, reportedMachine } from '../domain/machines/status.ts';
import { printFilament } from '../domain/printers/print-filament.ts';
import type { Print, Printer, Shop } from '../domain/model.ts';
import { currentPrintId } from '../domain/printers/spool-change.ts';
import { type PrintFilament, spoolsInTurn } from '../domain/prints/schema.ts';
import type { Id } from '../domain/text.ts';
import type { PrinterStatus } from './printer-status.ts';

type Records = Pick<Shop, 'prints' | 'spools'>;
type Status = Pick<PrinterStatus, 'trays' | 'toolSlots' | 'progress'>;

/** `slot` and `from` are for `printer.changeSpool`. */
export type Feed = Readonly<{
  slot: number | null;
  from: Id | null;
  /** The spool that is known to come next: it is in the slot already, or was planned. */
  next: Id | null;
  /** Whether `from` was loaded at the print's current position, and so cannot be the spool that ran out. */
  isFresh: boolean;
}>;

/**
 * Positions this close count as the same, since a printer may report a little progress as it resumes and stops again.
 */
const SAME_PLACE = 0.002;

/** Returns one feed for each slot, then one for each of the print's spools that is not in a slot. */
export function feedsOf(shop: Records, printer: Printer, status: Status | undefined): readonly Feed[] {
  const print = shop.prints.get(currentPrintId(printer));
  const materials = print?.outside === null ? print.materials : [];
  const feeds = Array.from({ length: Math.max(printer.slots, printer.loaded.length) }, (_, index): Feed => {
    const slot = index + 1;
    const loaded = printer.loaded[index] ?? null;
    if (print === undefined) return { slot, from: loaded, next: null, isFresh: false };
    const isFresh = loaded !== null && isUnused(shop, print, status, slot, loaded);
    const gone = loaded === null || isFresh ? unrecordedRemoval(shop, print, slot) : undefined;
    if (gone !== undefined) return { slot, from: gone, next: loaded, isFresh: false };
    const next = materials.find(({ spool }) => spool === loaded)?.next[0]?.spool ?? null;
    return { slot, from: loaded, next, isFresh };
  });
  for (const { spool, next } of materials)
    if (spool !== '' && !feeds.some(({ from }) => from === spool))
      feeds.push({ slot: null, from: spool, next: next[0]?.spool ?? null, isFresh: false });
  return feeds;
}

function isUnused(shop: Records, print: Print, status: Status | undefined, slot: number, spool: Id): boolean {
  const isNew = (shop.spools.get(spool)?.loadedAt ?? 0) > print.startedAt;
  if (!isNew || status === undefined) return false;
  const stretches = print.reading?.track?.stretches ?? [];
  const since = stretches.find(({ spools }) => spools[slot - 1] === spool)?.from.progress ?? Infinity;
  return (status.progress ?? 0) <= since + SAME_PLACE;
}

/** A spool that has fed from the slot, and that the printer's sensor or another spool's tag has unloaded. */
function unrecordedRemoval(shop: Records, print: Print, slot: number): Id | undefined {
  // Such a print's other spools are on the shelf by plan.
  if (spoolsInTurn(print).length > 0) return undefined;
  const uses = [...(print.reading?.usage ?? []), ...(print.outside === null ? print.materials : [])];
  return uses
    .flatMap((use) => (use.slot === slot ? (shop.spools.get(use.spool) ?? []) : []))
    .findLast(
      ({ id, printer, retired }) =>
        printer === null && !retired && !print.spoolChanges.some(({ from }) => from === id),
    )?.id;
}

/** The feed that has most likely run out. */
export function runOutFeed(shop: Records, printer: Printer, status: Status | undefined): Feed {
  const print = shop.prints.get(currentPrintId(printer));
  const used = [...(print?.materials ?? []), ...(print?.reading?.usage ?? [])];
  const clues = ({ slot, from, next, isFresh }: Feed) => {
    const tray = status?.trays.find((candidate) => candidate.slot === slot);
    const isUsed =
      used.some((use) => (slot !== null && use.slot === slot) || (from !== null && use.spool === from)) ||
      (slot !== null && status?.toolSlots.includes(slot) === true);
    const spool = shop.spools.get(from);
    const hasEmptied = tray?.loaded === false || spool?.doubt === 'changed' || spool?.printer === null;
    const signs = [isUsed || tray?.feeding, isFresh, tray?.feeding, hasEmptied, next !== null, spool];
    return [
      ...signs.map((sign) => Number(Boolean(sign))),
      (spool?.printingMg ?? 0) - (spool?.remainingMg ?? 0),
    ];
  };
  const ranked = feedsOf(shop, printer, status).map((feed) => ({ feed, ranks: clues(feed) }));
  ranked.sort((a, b) => b.ranks.map((rank, index) => rank - (a.ranks[index] ?? 0)).find(Boolean) ?? 0);
  return ranked[0]?.feed ?? { slot: 1, from: null, next: null, isFresh: false };
}

/**
 * The two filaments, if the feed has been given another material than its print is in, and nobody has chosen that. Close
 * ones pass, since a tray may call a spool of PLA-CF just PLA.
 */
export function wrongMaterial(
  shop: Pick<Shop, 'prints' | 'spools' | 'filaments' | 'jobs'>,
  printer: Printer,
  status: Status & MachineStatus,
): Readonly<{ has: PrintFilament; wants: PrintFilament }> | null {
  const print = shop.prints.get(currentPrintId(printer));
  if (print === undefined || spoolsInTurn(print).length > 0) return null;
  const feed = runOutFeed(shop, printer, status);
  const slots = recordedSlots(shop, printer, reportedMachine(status));
  const { content, isStated, tray } = slots.find(({ slot }) => slot === feed.slot) ?? {};
  // A person's word may be no more than a form's default.
  const { material: has = null, colour = null } = (isStated && reportedContent(tray)) || content || {};
  const wants = printFilament(shop, print, feed);
  if (has === null || wants === null) return null;
  const known = print.slotFilaments.flatMap(({ slot, material }) => (slot === feed.slot ? material : []));
  const isWrong = [wants.material, ...known].every((material) => compareMaterials(material, has) === 'other');
  return isWrong ? { has: { material: has, colour }, wants } : null;
}
