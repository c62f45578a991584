/** Layout of the wall display. */

/** More tiles than this cannot be read at a glance. */
const MAX_TILES = 24;
/** The smallest tile, in px, that is legible across a room. */
const MIN_TILE = { width: 288, height: 216 };
const GAP = 12;
const MAX_SCALE = 3;

export type WallLayout = Readonly<{
  columns: number;
  rows: number;
  /** Tile size relative to the minimum. */
  scale: number;
}>;

/** Returns the grid with the largest tiles that holds all printers in `viewport` (px), or as many as fit. */
export function wallLayout(count: number, viewport: Readonly<{ width: number; height: number }>): WallLayout {
  const fits = (length: number, tile: number) => Math.max(1, Math.floor((length + GAP) / (tile + GAP)));
  const maxColumns = fits(viewport.width, MIN_TILE.width);
  const maxRows = fits(viewport.height, MIN_TILE.height);
  const shown = Math.max(1, Math.min(count, MAX_TILES, maxColumns * maxRows));
  let best: WallLayout | null = null;
  for (let columns = 1; columns <= maxColumns; columns += 1) {
    const rows = Math.ceil(shown / columns);
    if (rows > maxRows) continue;
    const scale = Math.min(
      ((viewport.width + GAP) / columns - GAP) / MIN_TILE.width,
      ((viewport.height + GAP) / rows - GAP) / MIN_TILE.height,
      MAX_SCALE,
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
  const perPage = Math.min(MAX_TILES, columns * rows);
  const pages = Array.from({ length: Math.ceil(ids.length / perPage) }, (_, page) =>
    ids.slice(page * perPage, (page + 1) * perPage),
  );
  return pages.length === 0 ? [[]] : pages;
}
