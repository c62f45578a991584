/** Matches a CSV header to a sheet's columns and parses each cell with its column's codec. */
import { type FileMessage, fileMessage } from '../../contract/file-issues.ts';
import { type CsvSyntaxError, type CsvPosition, type CsvRow, unescapeFormula } from '../csv.ts';
import type { CellResult } from './codecs.ts';
import type { Column, Fields, Sheet } from './sheet.ts';

/**
 * `column` is the invalid cell's header, its offset in the line if it has none, or null for the whole row.
 * `character` is the cell's 1-based offset, for text editors.
 */
export type LineError = Readonly<{ line: number; column: string | null; character: number }> & FileMessage;
/** A parsed row. `positionOf` returns the start of a field's cell, or of the row if it has none. */
export type Row = Readonly<{
  line: number;
  given: Fields;
  positionOf: (field: string | null) => CsvPosition;
}>;
export type SheetItem =
  | Readonly<{ kind: 'ignored'; headers: readonly string[] }>
  | (Row & Readonly<{ kind: 'given' }>)
  | Readonly<{ kind: 'blank' }>
  | Readonly<{ kind: 'error'; error: LineError }>;

/** More than any real table has. Checking the header takes quadratic time. */
export const MAX_COLUMNS = 200;
/** Longer than any valid field. */
const MAX_CELL = 16_384;

const cleanHeader = (header: string) => unescapeFormula(header).trim().replace(/\s+/g, ' ');
const key = (header: string) => cleanHeader(header).toLowerCase();

function columnFor({ columns }: Sheet, header: string): Column | undefined {
  const name = key(header);
  return (
    columns.find((column) => key(column.header) === name) ??
    columns.find(({ aliases }) => aliases.includes(name))
  );
}

/** Counts the sheet's columns in a header and checks whether they suffice for an import. */
export function matchHeader(
  sheet: Sheet,
  header: readonly string[],
): Readonly<{ count: number; hasRequired: boolean }> {
  const fields = new Set(header.map((name) => columnFor(sheet, name)?.field));
  fields.delete(undefined);
  return {
    count: fields.size,
    hasRequired: sheet.requiredColumns.some((needed) => needed.every((field) => fields.has(field))),
  };
}

/**
 * Yields the ignored headers, then each row's values or errors. Stops after a header error. Blank rows have
 * no values, and cells missing from a short row are left unset.
 * @param rows from `parseCsv`
 */
export function* readSheet(
  sheet: Sheet,
  rows: Iterable<CsvRow | CsvSyntaxError>,
): Generator<SheetItem, undefined> {
  let columns: readonly (Column | undefined)[] | null = null;
  for (const row of rows) {
    if (row.kind === 'fault') {
      yield error(row, String(row.column), { message: row.message, why: row.why });
      return;
    }
    if (row.cells.every((cell) => cell.trim() === '')) {
      yield { kind: 'blank' };
      continue;
    }
    if (columns !== null) {
      yield* readRow(columns, row);
      continue;
    }
    if (row.cells.length > MAX_COLUMNS) {
      yield error(
        row.positionOf(0),
        null,
        fileMessage('tooManyColumns', { has: row.cells.length, most: MAX_COLUMNS }),
      );
      return;
    }
    columns = row.cells.map((header) => columnFor(sheet, header));
    const errors = [...headerErrors(sheet, columns, row)];
    yield* errors;
    if (errors.length > 0) return;
    const ignored = row.cells.filter((header, i) => columns?.[i] === undefined && cleanHeader(header) !== '');
    yield { kind: 'ignored', headers: ignored.map(cleanHeader) };
  }
  if (columns === null) yield error(START, null, fileMessage('noHeader'));
}

const START: CsvPosition = { line: 1, column: 1 };

const error = (
  { line, column: character }: CsvPosition,
  column: string | null,
  message: FileMessage,
): SheetItem => ({
  kind: 'error',
  error: { line, column, character, ...message },
});

function* headerErrors(
  sheet: Sheet,
  columns: readonly (Column | undefined)[],
  { cells, positionOf: cellPosition }: CsvRow,
): Generator<SheetItem, undefined> {
  const keys = cells.map(key);
  for (const [i, column] of columns.entries()) {
    const header = cleanHeader(cells[i] ?? '');
    const earlier = columns.findIndex((other, at) =>
      other && column ? other === column : keys[at] === keys[i],
    );
    if (header === '' || earlier === i) continue;
    const both = { one: cleanHeader(cells[earlier] ?? ''), other: header };
    yield error(cellPosition(i), header, fileMessage('columnTwice', both));
  }
  const fields = new Set(columns.map((column) => column?.field));
  const missing = sheet.requiredColumns.map((needed) => needed.filter((field) => !fields.has(field)));
  if (missing.some((needed) => needed.length === 0)) return;
  const headerOf = (field: string) => sheet.columns.find((column) => column.field === field)?.header ?? field;
  const ways = missing.map((needed) => needed.map(headerOf));
  yield error(cellPosition(0), null, fileMessage('columnsMissing', { ways }));
}

function* readRow(
  columns: readonly (Column | undefined)[],
  { line, cells, delimiter, positionOf: cellPosition }: CsvRow,
): Generator<SheetItem, undefined> {
  if (cells.length > columns.length) {
    yield error(
      cellPosition(columns.length),
      null,
      fileMessage('tooManyCells', { has: cells.length, header: columns.length }),
    );
    return;
  }
  const given: Record<string, unknown> = {};
  let hasErrors = false;
  for (const [i, cell] of cells.entries()) {
    const column = columns[i];
    if (column === undefined || column.computed) continue;
    const read: CellResult<unknown> =
      cell.length > MAX_CELL
        ? { ok: false, ...fileMessage('longCell', { has: cell.length, most: MAX_CELL }) }
        : column.read(unescapeFormula(cell).trim(), delimiter);
    if (read.ok) given[column.field] = read.value;
    else yield error(cellPosition(i), column.header, { message: read.message, why: read.why });
    hasErrors ||= !read.ok;
  }
  if (hasErrors) return;
  const positionOf = (field: string | null) =>
    cellPosition(
      Math.max(
        0,
        columns.findIndex((column) => column?.field === field),
      ),
    );
  yield { kind: 'given', line, given, positionOf };
}
