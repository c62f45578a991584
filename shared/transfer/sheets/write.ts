import type { State } from '../../domain/model.ts';
import { BYTE_ORDER_MARK, writeCsv } from '../csv.ts';
import { EXPORT_CODE_HEADER, writeExportCode } from './export-code.ts';
import type { Fields, Sheet } from './sheet.ts';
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

function* rows(sheet: Sheet, shop: State, includeArchived: boolean): Generator<readonly string[]> {
  const { columns } = sheet;
  yield [...columns.map(({ header }) => header), EXPORT_CODE_HEADER];
  const rowOf = exportedRows(sheet, shop);
  for (const record of sheet.records(shop, includeArchived)) {
    const row = rowOf(record);
    const cells = columns.map(({ write }) => write(row));
    yield [...cells, writeExportCode(columns, row, cells)];
  }
}

/** Returns a function that gives a record's values as an export has them. */
export function exportedRows(sheet: Sheet, shop: State): (record: Fields) => Fields {
  const names = exportedPrinterNames(shop);
  return (record) => {
    const row = sheet.rowOf?.(record, shop) ?? record;
    const printer = names.get(row['printer']);
    return printer === undefined ? row : { ...row, printer };
  };
}
