/**
 * Reads and writes CSV (RFC 4180). Cells are plain text; `sheets/` interprets them. Both directions are generators, so
 * callers can yield to the event loop between rows.
 */

// The browser builds, because the renderer imports this module too.
import { CsvError, parse } from 'csv-parse/browser/esm/sync';
import { stringify } from 'csv-stringify/browser/esm/sync';
import { type FileMessage, fileMessage } from '../contract/file-issues.ts';

export const DELIMITERS = [',', ';', '\t'] as const;
/** A bar is never detected, because lists use it, but a `sep=` line may name it. */
export type Delimiter = (typeof DELIMITERS)[number] | '|';

/** Both are 1-based; `column` counts characters. */
export type CsvPosition = Readonly<{ line: number; column: number }>;
/** `noValue`: a formula has an error, or no saved result. */
export type CellType = 'text' | 'number' | 'noValue';
/** `line` is the 1-based line on which the row starts. Quoted cells may span further lines. */
export type CsvRow = Readonly<{
  kind: 'row';
  line: number;
  cells: readonly string[];
  /** Only a workbook knows what its cells hold. */
  types?: readonly CellType[];
  delimiter: Delimiter;
  /**
   * Returns the position where a cell starts.
   * @param cell 0-based index
   */
  positionOf: (cell: number) => CsvPosition;
}>;
/** A syntax error. Parsing stops after it. */
export type CsvSyntaxError = CsvPosition & Required<FileMessage> & Readonly<{ kind: 'fault' }>;

const LF = 10;
const CR = 13;

/** Converts an offset to a 1-based line and column. */
function positionAt(text: string, offset: number): CsvPosition {
  let line = 1;
  let start = 0;
  for (let index = 0; index < offset; index++) {
    const code = text.charCodeAt(index);
    if (code !== LF && code !== CR) continue;
    if (code === CR || text.charCodeAt(index - 1) !== CR) line += 1;
    start = index + 1;
  }
  return { line, column: offset - start + 1 };
}

/** Maximum row length in characters, enough for the largest product. A row is parsed without yielding. */
export const MAX_ROW = 524_288;
/** A header, with any title above it, is within this many characters. */
export const MAX_HEADER = 65_536;

/** Returns the most frequent unquoted delimiter in the first line, defaulting to a comma. */
export function detectDelimiter(text: string): Delimiter {
  const counts = { ',': 0, ';': 0, '\t': 0 };
  let quoted = false;
  for (let index = 0; index < Math.min(text.length, MAX_HEADER); index++) {
    const character = text[index];
    if (character === '"') quoted = !quoted;
    else if (quoted) continue;
    else if (isBreak(character)) break;
    else if (character === ',' || character === ';' || character === '\t') counts[character] += 1;
  }
  return DELIMITERS.reduce((best, candidate) => (counts[candidate] > counts[best] ? candidate : best));
}

/** Without a byte order mark, Excel misdetects UTF-8. */
export const BYTE_ORDER_MARK = '\uFEFF';
const stripBom = (text: string) => (text.startsWith(BYTE_ORDER_MARK) ? text.slice(1) : text);

/**
 * Yields the rows of a text, ending with the first syntax error if there is one.
 * @param text may start with a byte order mark; lines may end in CRLF, LF or CR
 * @param delimiter detected from the first line if omitted
 */
export function* parseCsv(
  text: string,
  delimiter?: Delimiter,
): Generator<CsvRow | CsvSyntaxError, undefined> {
  const source = stripBom(text);
  const separator = delimiter ?? detectDelimiter(source);
  const syntaxError = (offset: number, message: Required<FileMessage>): CsvSyntaxError => ({
    kind: 'fault',
    ...positionAt(source, offset),
    ...message,
  });
  const nul = source.indexOf('\0');
  if (nul >= 0) {
    yield syntaxError(nul, fileMessage('nul'));
    return;
  }
  let start = 0;
  let line = 1;
  let size = CHUNK_LENGTH;
  while (start < source.length) {
    const chunkStart = start;
    // End at a line break if possible: a chunk that ends inside quotes has to be parsed twice.
    const wholeLines = size > MAX_ROW ? 0 : source.slice(start, start + size).lastIndexOf('\n') + 1;
    const chunkEnd = start + (wholeLines || size);
    const { records, error } = parseChunk(source.slice(start, chunkEnd), separator);
    for (const cells of records) {
      const { starts, end } = locateCells(source, start, cells);
      if (end - start > MAX_ROW) {
        const offset = starts.findLast((index) => index <= start + MAX_ROW) ?? start;
        yield syntaxError(offset, fileMessage('rowTooLong', { max: MAX_ROW }));
        return;
      }
      // This row may be cut off, so the next chunk starts with it.
      if (end === chunkEnd) break;
      const rowStart = start;
      const rowLine = line;
      const position = (offset = rowStart): CsvPosition => {
        const within = positionAt(source.slice(rowStart, offset), offset - rowStart);
        return { line: rowLine + within.line - 1, column: within.column };
      };
      yield { kind: 'row', line, cells, delimiter: separator, positionOf: (cell) => position(starts[cell]) };
      line = position(end).line + 1;
      start = end + (source.startsWith('\r\n', end) ? 2 : 1);
    }
    if (error !== null && size > MAX_ROW && start === chunkStart) {
      yield syntaxError(...locateError(source, start, error, separator));
      return;
    }
    // If the chunk held no complete row, retry with a larger one, up to one that fits the longest row.
    size = start === chunkStart ? Math.min(16 * size, MAX_ROW + 1) : CHUNK_LENGTH;
  }
}

/** Limits on the characters and rows that are parsed without yielding. */
const CHUNK_LENGTH = 4_096;
const CHUNK_ROWS = 256;

const isBreak = (character: string | undefined) => character === '\n' || character === '\r';

/** Returns the records before the first syntax error, and that error. */
function parseChunk(
  chunk: string,
  delimiter: Delimiter,
  to = CHUNK_ROWS,
): { records: string[][]; error: CsvError | null } {
  try {
    const options = {
      delimiter,
      record_delimiter: ['\r\n', '\n', '\r'],
      relax_column_count: true,
      raw: true,
      to,
    };
    // `raw` adds the consumed text to errors. It also wraps each record, which the library's types do not reflect.
    const parsed = parse(chunk, options) as unknown as { record: string[] }[];
    return { records: parsed.map(({ record }) => record), error: null };
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const valid = Number(error['records']);
    return { records: valid > 0 ? parseChunk(chunk, delimiter, valid).records : [], error };
  }
}

/** Character offsets of each cell of the row at `start`, and of the row's end. csv-parse only counts bytes. */
function locateCells(text: string, start: number, cells: readonly string[]) {
  const starts: number[] = [];
  let offset = start;
  for (const cell of cells) {
    starts.push(offset);
    offset += (text[offset] === '"' ? cell.replaceAll('"', '""').length + 2 : cell.length) + 1;
  }
  return { starts, end: offset - 1 };
}

/** The offset and message of a syntax error in the row at `start`. */
function locateError(
  text: string,
  start: number,
  error: CsvError,
  delimiter: Delimiter,
): [number, Required<FileMessage>] {
  const consumed = String(error['raw']);
  const end = start + consumed.length;
  if (error.code === 'INVALID_OPENING_QUOTE') return [end - 1, fileMessage('strayQuote')];
  if (error.code === 'CSV_INVALID_CLOSING_QUOTE') return [end, fileMessage('textAfterQuote')];
  // A quote is still open. Close it to find where its cell starts.
  const [cells = []] = parseChunk(`${consumed}"`, delimiter).records;
  const offset = locateCells(text, start, cells).starts.at(-1) ?? start;
  return [
    offset,
    text.includes('"', end) ? fileMessage('rowTooLong', { max: MAX_ROW }) : fileMessage('unclosedQuote'),
  ];
}

/** Matches cells that a spreadsheet would evaluate, and cells that look already escaped. */
const FORMULA = /^'*[=+\-@\t\r]/;
const ESCAPED = /^'+[=+\-@\t\r]/;
const NUMBER = /^-?\d+(?:\.\d+)?$/;
const QUOTED = /[,;\t"\r\n]|^\s|\s$/;

/** Removes the apostrophe added by `escapeFormula`. */
export const unescapeFormula = (cell: string) => (ESCAPED.test(cell) ? cell.slice(1) : cell);

/** The library's `escape_formulas` is not used: it also escapes negative numbers, and cannot be reversed on import. */
const escapeFormula = (text: string) => (FORMULA.test(text) && !NUMBER.test(text) ? `'${text}` : text);

/**
 * Yields each row as a CRLF-terminated line. `parseCsv` followed by `unescapeFormula` restores the input.
 * @param rows each must have at least one cell
 */
export function* writeCsv(
  rows: Iterable<readonly string[]>,
  delimiter: Delimiter = ',',
): Generator<string, undefined> {
  const options = { delimiter, record_delimiter: '\r\n', quoted_match: QUOTED };
  for (const cells of rows) yield stringify([cells.map(escapeFormula)], options);
}
