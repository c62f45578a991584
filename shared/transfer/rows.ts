/** Reads a sheet's rows and sorts them into import order. */
import { fileMessage } from '../contract/file-issues.ts';
import type { FileColumn, ImportOptions } from '../contract/import-export.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { MAX_ERRORS } from './limits.ts';
import type { State } from '../domain/model.ts';
import type { CsvSyntaxError, CsvRow } from './csv.ts';
import { withEditsOnly } from './edited-export.ts';
import { rowError } from './import-planner.ts';
import { type LineError, readSheet, type Row } from './sheets/read.ts';
import type { Fields, RowExpander, RowIssue, Sheet } from './sheets/sheet.ts';
import { resolvePrinterName } from './sheets/printers.ts';

export type RowsRead = Readonly<{
  rows: readonly Row[];
  errors: readonly LineError[];
  warnings: readonly LineError[];
  columns: readonly FileColumn[];
  /** If the file exceeds the limits, the number of rows that fitted; otherwise null. */
  overflow: number | null;
}>;

const NONE = { rows: [], errors: [], warnings: [], columns: [] } as const;

/**
 * Reads a sheet incrementally, stopping as soon as it is certain to exceed the limits.
 * @param limits on rows and on commands; each new record needs at least one command
 */
export function* readRows(
  sheet: Sheet,
  from: Iterable<CsvRow | CsvSyntaxError>,
  shop: State,
  limits: Readonly<{ commands: number; rows: number }>,
  options: ImportOptions = {},
): Generator<undefined, RowsRead> {
  const rows: Row[] = [];
  const errors: LineError[] = [];
  const warnings: LineError[] = [];
  let columns: readonly FileColumn[] = [];
  const expand: RowExpander = sheet.expander?.(shop) ?? ((given) => ({ records: [given] }));
  const lines = new Map<unknown, number>();
  let newRecords = 0;
  const add = (row: Row) => {
    const { id } = row.given;
    const earlier = id === undefined ? undefined : lines.get(id);
    if (earlier !== undefined) {
      errors.push(rowError(sheet, row, 'id', fileMessage('duplicateId', { id: String(id), line: earlier })));
      return;
    }
    if (id !== undefined) lines.set(id, row.line);
    if (needsOwnCommand(sheet, row.given, shop)) newRecords += 1;
    rows.push(row);
  };
  const items = readSheet(sheet, from, options, settingsOf(shop));
  for (const item of withEditsOnly(sheet, items, shop, { keep: options.keep, maxRows: limits.rows })) {
    if (item.kind === 'overflow') return { ...NONE, overflow: limits.rows };
    if (item.kind === 'warning') warnings.push(item.warning);
    if (item.kind === 'error') errors.push(item.error);
    if (item.kind === 'columns') columns = item.columns;
    if (item.kind === 'given') {
      const { records, error, warning } = expand(resolvePrinterName(sheet.table, item.given, shop));
      const locate = ({ field, ...message }: RowIssue) => rowError(sheet, item, field, message);
      if (error !== undefined) errors.push(locate(error));
      if (warning !== undefined) warnings.push(locate(warning));
      for (const given of records) add({ ...item, given });
    }
    if (errors.length >= MAX_ERRORS) {
      errors.push(tooManyErrors(errors));
      break;
    }
    if (newRecords > limits.commands || rows.length > limits.rows)
      return { ...NONE, overflow: rows.length - 1 };
    yield;
  }
  return { rows: sortForImport(sheet, rows, shop), errors, warnings, columns, overflow: null };
}

/** The final error, which says that the rest of the file was not checked. */
export const tooManyErrors = (errors: readonly LineError[]): LineError => ({
  line: errors.at(-1)?.line ?? 1,
  column: null,
  character: 1,
  ...fileMessage('tooManyErrors'),
});

/** Whether a row certainly needs a command of its own. Identical spools can share one. */
function needsOwnCommand({ table }: Sheet, { id }: Fields, shop: State): boolean {
  if (id === undefined) return table !== 'spools';
  return !isKnown(table, id, shop);
}

function isKnown(table: Sheet['table'], id: unknown, shop: State): boolean {
  if (typeof id !== 'string') return false;
  return shop[table].has(id) || (table === 'jobs' && shop.archive.jobs.has(id));
}

/** Rows with explicit ids go first, so that a generated id cannot collide with them. */
function sortForImport(sheet: Sheet, rows: readonly Row[], shop: State): readonly Row[] {
  const isFirst = ({ given }: Row) =>
    sheet.isFirst?.(given) === true && !isKnown(sheet.table, given['id'], shop);
  const phase = (row: Row) => (row.given['id'] === undefined ? 2 : 0) + (isFirst(row) ? 0 : 1);
  return rows
    .map((row) => ({ row, turn: phase(row) }))
    .sort((a, b) => a.turn - b.turn)
    .map(({ row }) => row);
}
