import type { State } from '../../domain/model.ts';
import { BYTE_ORDER_MARK, writeCsv } from '../csv.ts';
import type { Sheet } from './sheet.ts';
import { exportedPrinterNames } from './printers.ts';

/**
 * Yields the lines of a sheet's CSV export, starting with the header.
 * @param includeArchived includes archived jobs
 * @param withBom starts with a byte order mark
 */
export function* writeSheet(
  sheet: Sheet,
  shop: State,
  {
    includeArchived = false,
    withBom = false,
  }: Readonly<{ includeArchived?: boolean; withBom?: boolean }> = {},
): Generator<string, undefined> {
  if (withBom) yield BYTE_ORDER_MARK;
  yield* writeCsv(rows(sheet, shop, includeArchived));
}

function* rows(
  { columns, rows: recordsOf }: Sheet,
  shop: State,
  includeArchived: boolean,
): Generator<readonly string[]> {
  yield columns.map(({ header }) => header);
  const names = exportedPrinterNames(shop);
  for (const record of recordsOf(shop, includeArchived)) {
    const printer = names.get(record['printer']);
    const row = printer === undefined ? record : { ...record, printer };
    yield columns.map(({ write }) => write(row));
  }
}
