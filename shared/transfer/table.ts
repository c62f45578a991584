/** Finds the table in a CSV file or a worksheet, below any title. */
import { MAX_COLUMNS } from '../contract/import-limits.ts';
import { type CsvRow, type CsvSyntaxError, type Delimiter, MAX_HEADER, parseCsv } from './csv.ts';
import { LISTING_LAYOUTS } from './listings/layouts.ts';
import { ORDER_LAYOUTS } from './orders/layouts.ts';
import { headerRecogniser } from './sheets/headers.ts';
import { SHEETS } from './sheets/index.ts';
import { type Worksheet, worksheetRows } from './worksheet.ts';

export type FileContent = string | Worksheet;
type Line = CsvRow | CsvSyntaxError;

/** The header is among this many rows that are not empty. */
const MAX_CANDIDATES = 20;
/** Excel's way to name the delimiter. */
const SEPARATOR_LINE = /^\uFEFF?"?sep=([,;\t|])"?[,;\t ]*(?=[\r\n])/i;

const isKnownHeader = headerRecogniser([
  ...Object.values(SHEETS),
  ...ORDER_LAYOUTS,
  ...Object.values(LISTING_LAYOUTS),
]);

const filledCells = (row: Line | undefined) =>
  row?.kind === 'row' ? row.cells.slice(0, MAX_COLUMNS).filter((cell) => cell.trim() !== '') : [];

/** The rows from the header on. They keep their line numbers. */
export function tableRows(content: FileContent): Iterable<Line> {
  if (typeof content !== 'string') {
    const header = findHeader(worksheetRows(content).map((row, index) => ({ row, index })));
    return worksheetRows({ rows: content.rows.slice(header?.index) });
  }
  const [separatorLine = '', separator] = SEPARATOR_LINE.exec(content) ?? [];
  const text = content.slice(separatorLine.length);
  // No line is then a row, and so none is the header.
  if (text.includes('\0')) return parseCsv(text);
  const { row, offset = 0 } = findHeader(firstLines(text, separator as Delimiter | undefined)) ?? {};
  const emptied = text.slice(0, offset).replace(/[^\r\n]+/g, ' ');
  return parseCsv(emptied + text.slice(offset), row?.kind === 'row' ? row.delimiter : undefined);
}

/** The cells of the header. */
export function headerOf(content: FileContent): readonly string[] {
  const header = Iterator.from(tableRows(content))
    .take(MAX_LEADING_LINES)
    .find((row) => row.kind === 'fault' || filledCells(row).length > 0);
  return header?.kind === 'row' ? header.cells.slice(0, MAX_COLUMNS) : [];
}

/** The header is among this many lines. */
const MAX_LEADING_LINES = 120;

/** Parses a row from the start of each line, because a title need not have the table's delimiter or be valid CSV. */
function* firstLines(text: string, delimiter: Delimiter | undefined) {
  const lines = text.slice(0, MAX_HEADER).matchAll(/[^\r\n]+/g);
  for (const { index: offset } of lines.take(MAX_LEADING_LINES)) {
    const [row] = parseCsv(text.slice(offset, offset + MAX_HEADER + 2), delimiter);
    if (row !== undefined) yield { row, offset };
  }
}

/** The row with the most known column names, or else the first that is about as wide as the others. */
function findHeader<T extends Readonly<{ row: Line }>>(lines: Iterable<T>): T | undefined {
  const candidates: Readonly<{ line: T; width: number; known: number }>[] = [];
  for (const line of lines) {
    const cells = filledCells(line.row);
    if (cells.length === 0 && line.row.kind === 'row') continue;
    const known = new Set(cells.filter(isKnownHeader)).size;
    // A title such as `Customer:,Zed,Due:,Friday` has a value for each name.
    if (known >= 2 && known > cells.length / 2) return line;
    if (candidates.push({ line, width: cells.length, known }) === MAX_CANDIDATES) break;
  }
  const widest = Math.max(...candidates.map(({ width }) => width));
  const [best] = candidates
    .filter(({ known }) => known >= Math.min(2, widest))
    .sort((a, b) => b.known - a.known || b.width - a.width);
  return (best ?? candidates.find(({ line, width }) => line.row.kind === 'fault' || width > widest / 2))
    ?.line;
}
