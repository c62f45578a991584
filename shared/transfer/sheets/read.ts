/** Matches a CSV header to a sheet's columns and parses each cell with its column's codec. */
import { type FileMessage, fileMessage } from '../../contract/file-issues.ts';
import {
  type CellType,
  type CsvSyntaxError,
  type CsvPosition,
  type CsvRow,
  unescapeFormula,
} from '../csv.ts';
import { type FileColumn, type ImportOptions } from '../../contract/import-export.ts';
import { MAX_COLUMNS } from '../../contract/import-limits.ts';
import { type CellFormat, type CellResult, fail } from './cell-format.ts';
import { amount } from './codecs.ts';
import { CURRENCY_HEADER } from './currencies.ts';
import { EXPORT_CODE_HEADER } from './export-code.ts';
import { FormatDetector } from './format-detector.ts';
import {
  cleanHeader,
  findColumn,
  headerKey,
  isDiscarded,
  type MatchedHeader,
  matchHeaders,
} from './headers.ts';
import { type Column, type Fields, mappableColumns, type TableLayout } from './sheet.ts';
import { isRemark, isStray } from './stray-cells.ts';
import { TotalRows } from './total-rows.ts';

/**
 * `column` is the invalid cell's header, its offset in the line if it has none, or null for the whole row.
 * `character` is the cell's 1-based offset, for text editors.
 */
export type LineError = Readonly<{ line: number; column: string | null; character: number }> & FileMessage;
/** A parsed row. `positionOf` returns the start of a field's cell, or of the row if it has none. */
export type Row = Readonly<{
  line: number;
  given: Fields;
  /** The cell that tells what the row held when it was exported. */
  exportCode?: string;
  /** Whether the row has the creation time that only an export writes. */
  wasExported?: boolean;
  positionOf: (field: string | null) => CsvPosition;
}>;
export type SheetItem =
  /** `isExport`: the header is that of our own export. */
  | Readonly<{ kind: 'columns'; columns: readonly FileColumn[]; isExport: boolean }>
  | (Row & Readonly<{ kind: 'given' }>)
  /** Lets the caller run other work. */
  | Readonly<{ kind: 'pause' }>
  | Readonly<{ kind: 'warning'; warning: LineError }>
  | Readonly<{ kind: 'error'; error: LineError }>;

/** Longer than any valid field. */
const MAX_CELL = 16_384;

/** Rows that are examined for the file's notation before any is parsed. No import creates more records. */
const SAMPLE_ROWS = 2_000;
const MAX_EXAMPLE = 40;
const MAX_FOOTNOTES = 20;

const isBlank = ({ cells }: CsvRow) => cells.every((cell) => cell.trim() === '');

/**
 * Yields the file's columns, then each row's values or errors. Stops after a header error. Cells missing from a
 * short row are left unset.
 * @param rows from `tableRows`
 */
export function* readSheet(
  sheet: TableLayout,
  rows: Iterable<CsvRow | CsvSyntaxError>,
  options: ImportOptions,
  { timeZone, currency }: Readonly<{ timeZone: string; currency: string }>,
): Generator<SheetItem, undefined> {
  const iterator = rows[Symbol.iterator]();
  const [first, ...sample] = yield* take(iterator, 1 + SAMPLE_ROWS);
  if (first === undefined || first.kind === 'fault') {
    yield first === undefined ? error(START, null, fileMessage('noHeader')) : syntaxError(first);
    return;
  }
  // One far-off cell makes a spreadsheet pad every row that it saves.
  const width = first.cells.findLastIndex((cell) => cell.trim() !== '') + 1;
  if (width > MAX_COLUMNS) {
    yield error(
      first.positionOf(0),
      null,
      fileMessage('tooManyColumns', { actual: width, max: MAX_COLUMNS }),
    );
    return;
  }
  const header: CsvRow = { ...first, cells: first.cells.slice(0, MAX_COLUMNS) };
  const matched = matchHeaders(sheet, header.cells, options.columns);
  const detector = new FormatDetector(matched, header.delimiter, sheet.usualDateOrder);
  const described = matched.map(({ header, column }) => ({
    header,
    field: column?.field ?? null,
    example: '',
  }));
  const columns = matched.map(({ column }) => column);
  const totals = new TotalRows(sheet, columns);
  const isData = (row: CsvRow) =>
    !isStray(row, header) &&
    !totals.isLabelled(row.cells) &&
    !row.cells.every((cell, i) => cell === (header.cells[i] ?? ''));
  for (const row of sample.filter((entry) => entry.kind === 'row')) {
    if (isData(row) && !isRemark(row, header, false) && !totals.hasOnlyAmounts(row.cells)) {
      detector.add(row);
      if (sheet.hasPersonalData !== true) addExamples(described, row.cells);
    }
    yield PAUSE;
  }
  const codeAt = matched.findIndex((match) => match.header === EXPORT_CODE_HEADER);
  const createdAt = matched.findIndex(
    ({ header, column }) => column?.field === 'createdAt' && header === column.header,
  );
  const isExported = ({ header }: Column) => matched.some((match) => match.header === header);
  yield {
    kind: 'columns',
    columns: described.filter(
      ({ header }, i) =>
        header !== '' && i !== codeAt && !columns[i]?.computed && !isDiscarded(sheet, header),
    ),
    isExport: codeAt >= 0 || sheet.columns.every(isExported) || createdAt >= 0,
  };
  const errors = [...mappingErrors(sheet, options, header), ...headerErrors(sheet, columns, header)];
  yield* errors;
  if (errors.length > 0) return;
  const formats = detector.formats(options, timeZone);
  const currencyOf = currencyReader(matched, currency);
  const skipTotal = ({ line }: CsvRow) =>
    sheet.reportsTotals === true ? warning(line, fileMessage('totalRow')) : PAUSE;
  function* read(row: CsvRow): Generator<SheetItem, undefined> {
    const currencies = options.prices === 'confirmed' ? {} : currencyOf(row);
    const rowFormats = formats.map((format, i) =>
      columns[i]?.quantity === 'cents' ? { ...format, ...currencies } : format,
    );
    for (const item of readRow(sheet, columns, rowFormats, row)) {
      if (item.kind !== 'given') yield item;
      else
        yield totals.isSum(row.cells, item.given)
          ? skipTotal(row)
          : { ...item, exportCode: row.cells[codeAt], wasExported: Boolean(row.cells[createdAt]) };
    }
  }
  /** They are footnotes only if no record follows. */
  const remarks: CsvRow[] = [];
  let lastLine = header.line;
  for (let batch = sample; batch.length > 0; batch = yield* take(iterator, 1))
    for (const row of batch) {
      if (row.kind === 'fault') yield syntaxError(row);
      else if (!isData(row)) yield totals.isLabelled(row.cells) ? skipTotal(row) : PAUSE;
      else if (remarks.length < MAX_FOOTNOTES && isRemark(row, header, row.line > lastLine + 1))
        remarks.push(row);
      else {
        for (const entry of [...remarks.splice(0), row]) yield* read(entry);
        lastLine = row.line;
      }
    }
  for (const { line } of remarks) yield warning(line, fileMessage('footnote'));
}

/**
 * Returns a function that says what the next row's prices must be in. That is the shop's currency, unless the record keeps
 * its own, as an order does. Shopify names that only in an order's first row.
 */
function currencyReader(headers: readonly MatchedHeader[], shopCurrency: string) {
  const ownAt = headers.findIndex(({ column }) => column?.field === 'currency');
  const namedAt = headers.findIndex(({ header }) => CURRENCY_HEADER.test(header));
  let currency = shopCurrency;
  return ({ cells }: CsvRow): Pick<CellFormat, 'currency' | 'rowCurrency'> => {
    const own = cells[ownAt]?.trim() ?? '';
    if (/^[a-z]{3}$/i.test(own)) currency = own.toUpperCase();
    const named = cells[namedAt]?.trim() ?? '';
    return { currency, rowCurrency: /^[-–—]?$/.test(named) ? '' : named };
  };
}

function addExamples(columns: readonly { example: string }[], cells: readonly string[]): void {
  for (const [i, column] of columns.entries())
    column.example ||= (cells[i] ?? '').trim().slice(0, MAX_EXAMPLE).toWellFormed();
}

const PAUSE = { kind: 'pause' } as const;

/** Reads up to `count` rows that are not blank. */
function* take(rows: Iterator<CsvRow | CsvSyntaxError>, count: number) {
  const taken: (CsvRow | CsvSyntaxError)[] = [];
  while (taken.length < count) {
    const next = rows.next();
    if (next.done === true) break;
    if (next.value.kind === 'fault' || !isBlank(next.value)) taken.push(next.value);
    yield PAUSE;
  }
  return taken;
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

const warning = (line: number, message: FileMessage): SheetItem => ({
  kind: 'warning',
  warning: { line, column: null, character: 1, ...message },
});

const syntaxError = (row: CsvSyntaxError) =>
  error(row, String(row.column), { message: row.message, reason: row.reason });

function* mappingErrors(
  sheet: TableLayout,
  { columns = [] }: ImportOptions,
  row: CsvRow,
): Generator<SheetItem, undefined> {
  const headers = new Set(row.cells.map(headerKey));
  for (const { header, field } of columns) {
    if (!headers.has(headerKey(header)))
      yield error(row.positionOf(0), null, fileMessage('noSuchColumn', { header }));
    else if (field !== null && isDiscarded(sheet, header, field))
      yield error(row.positionOf(0), header, fileMessage('personalColumn'));
    else if (field !== null && findColumn(sheet, field) === undefined) {
      const words = mappableColumns(sheet).map((column) => column.header);
      yield error(row.positionOf(0), header, fileMessage('noSuchField', { field, fields: words.join(', ') }));
    }
  }
}

function* headerErrors(
  sheet: TableLayout,
  columns: readonly (Column | undefined)[],
  { cells, positionOf: cellPosition }: CsvRow,
): Generator<SheetItem, undefined> {
  const keys = cells.map(headerKey);
  for (const [i, column] of columns.entries()) {
    const header = cleanHeader(cells[i] ?? '');
    const earlier = columns.findIndex((other, at) =>
      other && column ? other === column : keys[at] === keys[i],
    );
    if (header === '' || earlier === i) continue;
    const both = { one: cleanHeader(cells[earlier] ?? ''), other: header };
    yield error(cellPosition(i), header, fileMessage('duplicateColumn', both));
  }
  const fields = new Set(columns.map((column) => column?.field));
  const missing = sheet.requiredColumns.map((needed) => needed.filter((field) => !fields.has(field)));
  if (missing.some((needed) => needed.length === 0)) return;
  const headerOf = (field: string) =>
    mappableColumns(sheet).find((column) => column.field === field)?.header ?? field;
  const alternatives = missing.map((needed) => needed.map(headerOf));
  yield error(cellPosition(0), null, fileMessage('columnsMissing', { alternatives }));
}

/** Other programs write a dash or `n/a` for nothing. Our exports escape a dash that is real text. */
function cellText(
  cell: string,
  { field, quantity, multiline }: Column,
  { hasPersonalData }: TableLayout,
): string {
  const placeholder = quantity === undefined ? /^-$/ : /^(?:[-–—]+|n\/?a|none|null)$/i;
  const text = placeholder.test(cell.trim()) ? '' : unescapeFormula(cell).trim();
  // In an order, a line break parts a customer's name from the address, or one variation from the next.
  const keepsLines = multiline === true || (hasPersonalData === true && field !== 'note');
  return keepsLines ? text : text.replace(/[\t\r\n]+/g, ' ');
}

function readCell(
  { read, quantity }: Pick<Column, 'read' | 'quantity'>,
  text: string,
  format: CellFormat,
  type: CellType = 'text',
): CellResult<unknown> {
  if (type === 'noValue') return fail(fileMessage('noValue'));
  if (type === 'text') return read(text, format);
  // A workbook's number has one reading, and a price that a formula gave is rounded.
  const rounded = text.replace(/^-?\d\S*/, (number) => Number(number).toFixed(2));
  return read(quantity === 'cents' ? rounded : text, { ...format, decimal: 'point' });
}

const PERCENT = amount('percent');

function* readRow(
  sheet: TableLayout,
  columns: readonly (Column | undefined)[],
  formats: readonly CellFormat[],
  { line, cells, types, positionOf: cellPosition }: CsvRow,
): Generator<SheetItem, undefined> {
  if (cells.slice(columns.length).some((cell) => cell.trim() !== '')) {
    yield error(
      cellPosition(columns.length),
      null,
      fileMessage('tooManyCells', { actual: cells.length, header: columns.length }),
    );
    return;
  }
  const given: Record<string, unknown> = {};
  let hasErrors = false;
  for (const [i, cell] of cells.entries()) {
    const column = columns[i];
    const format = formats[i];
    if (column === undefined || format === undefined || (column.computed && !column.isInitial)) continue;
    if (sheet.unknownCells?.[column.field]?.test(cell.trim())) {
      given['hasUnknown'] = true;
      continue;
    }
    const percentField = cell.trimEnd().endsWith('%') ? sheet.percentFields?.[column.field] : undefined;
    const codec = percentField === undefined ? column : PERCENT;
    const read: CellResult<unknown> =
      cell.length > MAX_CELL && !column.isLong
        ? { ok: false, ...fileMessage('cellTooLong', { actual: cell.length, max: MAX_CELL }) }
        : readCell(codec, cellText(cell, column, sheet), format, types?.[i]);
    if (read.ok) given[percentField ?? column.field] ??= read.value;
    else yield error(cellPosition(i), column.header, { message: read.message, reason: read.reason });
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
