/** Ordering and layout of the wall display. */
import type { Printer, Shop } from '../../shared/domain/model.ts';
import { byId } from './memo.ts';
import { groupNames } from './printers-groups.ts';
import { holdsFailure, type PrinterState, stateOf } from './printers.ts';
import { doneAt } from './progress.ts';

export type WallState = PrinterState | 'failed';

/** The printer's state, or `failed` if a failed print is still on its plate. */
export function wallStateOf({ prints }: Pick<Shop, 'prints'>, printer: Printer): WallState {
  return holdsFailure(prints, printer) ? 'failed' : stateOf(printer);
}

/**
 * Returns the active printers, most urgent first: failed, plate to clear, over estimate, printing, idle,
 * maintenance. Ties are sorted by name so that printers are easy to find.
 * @param group null for all
 */
export function wallOrder(shop: Shop, group: string | null, now: number): readonly string[] {
  const asked = group !== null && groupNames(shop.printers).includes(group) ? group : null;
  return [...shop.printers.values()]
    .filter((printer) => !printer.retired && (asked === null || printer.group === asked))
    .map((printer) => ({ id: printer.id, rank: rankOf(shop, printer, now) }))
    .sort((a, b) => a.rank - b.rank || byId(a, b))
    .map(({ id }) => id);
}

function rankOf(shop: Shop, printer: Printer, now: number): number {
  switch (wallStateOf(shop, printer)) {
    case 'failed':
      return 0;
    case 'plate':
      return 1;
    case 'printing':
      return isOver(shop, printer, now) ? 2 : 3;
    case 'free':
      return 4;
    case 'maintenance':
    case 'retired':
      return 5;
  }
}

function isOver({ prints, jobs }: Shop, printer: Printer, now: number): boolean {
  const print = prints.get(printer.print ?? '');
  const job = jobs.get(print?.job ?? '');
  const at = print && job ? doneAt(print, job) : null;
  return at !== null && now >= at;
}

/** More tiles than this cannot be read at a glance. */
const MOST = 24;
/** The smallest tile, in px, that is legible across a room. */
const TILE = { width: 288, height: 216 };
const GAP = 12;
const LARGEST = 3;

export type WallLayout = Readonly<{
  columns: number;
  rows: number;
  /** Tile size relative to the minimum. */
  scale: number;
}>;

/** Returns the grid with the largest tiles that holds all printers in `viewport` (px), or as many as fit. */
export function wallLayout(count: number, room: Readonly<{ width: number; height: number }>): WallLayout {
  const fits = (length: number, tile: number) => Math.max(1, Math.floor((length + GAP) / (tile + GAP)));
  const mostColumns = fits(room.width, TILE.width);
  const mostRows = fits(room.height, TILE.height);
  const shown = Math.max(1, Math.min(count, MOST, mostColumns * mostRows));
  let best: WallLayout | null = null;
  for (let columns = 1; columns <= mostColumns; columns += 1) {
    const rows = Math.ceil(shown / columns);
    if (rows > mostRows) continue;
    const scale = Math.min(
      ((room.width + GAP) / columns - GAP) / TILE.width,
      ((room.height + GAP) / rows - GAP) / TILE.height,
      LARGEST,
    );
    // On a tie, prefer fewer columns to leave more room for names.
    if (best === null || scale > best.scale + 0.01) best = { columns, rows, scale };
  }
  return best === null ? { columns: 1, rows: 1, scale: 1 } : { ...best, scale: Math.max(1, best.scale) };
}

/** Splits the printers into pages. Always returns at least one. */
export function wallPages(
  ids: readonly string[],
  { columns, rows }: WallLayout,
): readonly (readonly string[])[] {
  const each = Math.min(MOST, columns * rows);
  const pages = Array.from({ length: Math.ceil(ids.length / each) }, (_, page) =>
    ids.slice(page * each, (page + 1) * each),
  );
  return pages.length === 0 ? [[]] : pages;
}
