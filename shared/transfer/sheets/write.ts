import type { State } from '../../domain/model.ts';
import { BYTE_ORDER_MARK, writeCsv } from '../csv.ts';
import type { Sheet } from './sheet.ts';

/**
 * Yields the lines of a sheet's CSV export, starting with the header.
 * @param past includes archived jobs
 * @param mark starts with a byte order mark
 */
export function* writeSheet(
  sheet: Sheet,
  shop: State,
  { past = false, mark = false }: Readonly<{ past?: boolean; mark?: boolean }> = {},
): Generator<string, undefined> {
  if (mark) yield BYTE_ORDER_MARK;
  yield* writeCsv(rows(sheet, shop, past));
}

function* rows(
  { columns, rows: recordsOf }: Sheet,
  shop: State,
  past: boolean,
): Generator<readonly string[]> {
  yield columns.map(({ header }) => header);
  for (const row of recordsOf(shop, past)) yield columns.map(({ write }) => write(row));
}
