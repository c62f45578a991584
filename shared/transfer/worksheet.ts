/** A sheet of a workbook, read like the rows of a CSV file. */
import type { CsvRow } from './csv.ts';

/** A text, a number with the unit that its format shows, or null for a formula that has no value. */
export type WorkbookCell = string | Readonly<{ number: number; unit: string }> | null;

/** Each row is the JSON of its number and its cells, because strings pass between threads much faster than arrays. */
export type Worksheet = Readonly<{ rows: readonly string[] }>;

const textOf = (cell: WorkbookCell) =>
  cell === null ? '' : typeof cell === 'string' ? cell : `${cell.number} ${cell.unit}`.trim();

export function* worksheetRows({ rows }: Worksheet): Generator<CsvRow, undefined> {
  for (const json of rows) {
    const [line, ...values] = JSON.parse(json) as [number, ...WorkbookCell[]];
    yield {
      kind: 'row',
      line,
      cells: values.map(textOf),
      types: values.map((cell) => (cell === null ? 'noValue' : typeof cell === 'string' ? 'text' : 'number')),
      delimiter: ',',
      positionOf: (cell) => ({ line, column: cell + 1 }),
    };
  }
}
