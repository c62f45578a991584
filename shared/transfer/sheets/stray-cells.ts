/** Recognises cells that stand alone beside or below a table. */
import type { CsvRow } from '../csv.ts';

const isFilled = (cell = '') => cell.trim() !== '';

/** The position of a row's only filled cell, or -1. */
function loneCell({ cells }: CsvRow): number {
  const at = cells.findIndex((cell) => isFilled(cell));
  return at === cells.findLastIndex((cell) => isFilled(cell)) ? at : -1;
}

/** Whether all that the row has is one cell without a header. */
export function isStray(row: CsvRow, header: CsvRow): boolean {
  const at = loneCell(row);
  return at >= 0 && !isFilled(header.cells[at]);
}

/**
 * Whether the row is one cell that reads like a remark. `PLA Matte` is more likely a row that was left unfinished.
 * @param isApart an empty row or another remark is above it
 */
export function isRemark(row: CsvRow, header: CsvRow, isApart: boolean): boolean {
  const text = row.cells[loneCell(row)]?.trim() ?? '';
  if (loneCell(header) >= 0 || !/\p{L}{2}/u.test(text)) return false;
  return /^[*†(]|: /.test(text) || text.split(/\s+/, 3).length >= (isApart ? 2 : 3);
}
