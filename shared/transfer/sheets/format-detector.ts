/**
 * Works out how each column writes numbers and dates, so that `18/3/26` in one row settles `4/3/26` in another. The
 * user's choice comes first, then the column's own cells, then the rest of the file.
 */
import type { DateOrder, DecimalMark, ImportOptions } from '../../contract/import-export.ts';
import type { CsvRow, Delimiter } from '../csv.ts';
import type { CellFormat } from './cell-format.ts';
import { patternOrder, provenOrder } from './dates.ts';
import { parseAmount, provenMark } from './decimals.ts';
import type { MatchedHeader } from './headers.ts';

/** The decimal mark that spreadsheets use with each delimiter. */
const USUAL_MARK = { ',': 'point', ';': 'comma', '\t': 'point', '|': 'point' } as const;

const FULL_WEIGHTS: ReadonlySet<string | undefined> = new Set(['totalMg', 'netMg']);
const SPOOL_WEIGHTS = new Set([
  ...FULL_WEIGHTS,
  'remainingMg',
  'usedMg',
  'grossMg',
  'emptyReelMg',
  'reorderBelowMg',
]);
/** More than the largest common spool in kilograms, and less than a sample in grams. */
const MAX_KILOGRAMS = 12;

/** Returns the value from the first non-empty source, unless that source has conflicting values. */
function decide<T>(...sources: readonly Iterable<T | undefined>[]): T | undefined {
  for (const source of sources) {
    const [answer, other] = new Set([...source].filter((value) => value !== undefined));
    if (answer !== undefined) return other === undefined ? answer : undefined;
  }
  return undefined;
}

export class FormatDetector {
  readonly #columns;
  readonly #usualMark: DecimalMark;
  /** Marks suggested by round amounts such as `1,000`. */
  readonly #likelyMarks = new Set<DecimalMark>();
  /** Whether a number such as `1,234` has a separator that is not the usual decimal mark. */
  #hasUnusualMark = false;
  #usualOrder: DateOrder | undefined;

  /** @param usualOrder that of the program that wrote the file, if it has only one */
  constructor(headers: readonly MatchedHeader[], delimiter: Delimiter, usualOrder?: DateOrder) {
    this.#usualOrder = usualOrder;
    this.#usualMark = USUAL_MARK[delimiter];
    this.#columns = headers.map((header) => ({
      ...header,
      marks: new Set<DecimalMark | undefined>(),
      orders: new Set<DateOrder | undefined>(),
      /** The percentages without a sign, and the weights of a spool for which neither cell nor header gives a unit. */
      bareNumbers: [] as Readonly<{ cell: string; isNumber: boolean }>[],
    }));
  }

  add({ cells, types }: CsvRow): void {
    for (const [i, { column, unit, marks, orders, bareNumbers }] of this.#columns.entries()) {
      const cell = cells[i]?.trim() ?? '';
      const quantity = column?.quantity;
      const isNumber = types?.[i] === 'number';
      const mayHaveOtherUnit = quantity === 'percent' || (unit === '' && SPOOL_WEIGHTS.has(column?.field));
      if (mayHaveOtherUnit && /^[\d.,]+(?:e[+-]\d+)?$/i.test(cell)) bareNumbers.push({ cell, isNumber });
      // A spreadsheet has rewritten a date such as 03.04.2031.
      if (quantity === 'date' && /^\d\d?\./.test(cell)) this.#usualOrder = undefined;
      // A workbook's numbers say nothing about how its texts are written.
      if (isNumber) continue;
      // Ignored columns, such as a purchase date, show the order too.
      if (column === undefined || quantity === 'date') orders.add(provenOrder(cell));
      // People write 1.75 mm whatever their decimal mark is.
      else if (quantity !== undefined && quantity !== 'um' && quantity !== 'mgPerCm3') {
        marks.add(provenMark(cell, quantity, unit));
        this.#addAmbiguous(cell, column.field);
      }
    }
  }

  #addAmbiguous(cell: string, field: string): void {
    const [, separator, lastDigit] = /^[1-9]\d{0,2}([.,])\d\d(\d)\D*$/.exec(cell) ?? [];
    if (separator === undefined) return;
    const isUsual = (separator === '.' ? 'point' : 'comma') === this.#usualMark;
    this.#hasUnusualMark ||= !isUsual;
    // No full spool weighs one gram.
    if (lastDigit === '0' && (FULL_WEIGHTS.has(field) || !isUsual))
      this.#likelyMarks.add(separator === '.' ? 'comma' : 'point');
  }

  /** One format for each column. */
  formats({ decimal, dateOrder }: ImportOptions, timeZone: string): readonly CellFormat[] {
    const allMarks = this.#columns.flatMap(({ marks }) => [...marks]);
    const allOrders = this.#columns.flatMap(({ orders }) => [...orders]);
    const usual = this.#hasUnusualMark ? [] : [this.#usualMark];
    const formats = this.#columns.map(({ unit, marks, orders }) => ({
      decimal: decimal ?? decide(marks, allMarks, this.#likelyMarks, usual),
      dateOrder: dateOrder ?? patternOrder(unit) ?? decide(orders, allOrders, [this.#usualOrder]),
      unit,
      timeZone,
    }));
    return this.#withKilograms(formats).map((format, i) =>
      this.#hasShares(i, format) ? { ...format, unit: 'share' } : format,
    );
  }

  /** A column's bare numbers, if they are of this quantity. One that cannot be read is infinite. */
  #numbersIn(position: number, quantity: 'mg' | 'percent', format: CellFormat): readonly number[] {
    const { column, bareNumbers = [] } = this.#columns[position] ?? {};
    return (column?.quantity === quantity ? bareNumbers : []).map(({ cell, isNumber }) => {
      const read = parseAmount(cell, quantity, isNumber ? { ...format, decimal: 'point' } : format);
      return read.ok ? (read.value ?? 0) / 1_000 : Infinity;
    });
  }

  /** A spreadsheet saves 75% as 0.75 once the cell has lost its format. A lone 1 may be the last 1% of a spool. */
  #hasShares(position: number, format: CellFormat): boolean {
    const numbers = this.#numbersIn(position, 'percent', format).filter((number) => number > 0);
    return numbers.every((number) => number <= 1) && (numbers.length > 1 || (numbers[0] ?? 1) < 1);
  }

  /**
   * No spool holds 1 g or 2.5 g, so such a column is in kilograms, and so is the 0.75 beside it. Without such full weights,
   * only a fraction gives it away: 5 may be the last grams of a spool.
   */
  #withKilograms(formats: readonly CellFormat[]): readonly CellFormat[] {
    const columns = formats.map((format, i) => {
      const column = this.#columns[i]?.column;
      const weights = this.#numbersIn(i, 'mg', format);
      const isSmall =
        weights.some((weight) => weight > 0) && weights.every((weight) => weight <= MAX_KILOGRAMS);
      return { format, weights, isSmall, isFull: FULL_WEIGHTS.has(column?.field) };
    });
    const full = columns.find(({ isFull }) => isFull);
    const inKilograms =
      (full !== undefined && (full.isSmall || full.format.unit === 'kg')) ||
      columns.some(({ isSmall, weights }) => isSmall && weights.some((weight) => weight > 0 && weight < 1));
    return columns.map(({ format, isSmall }) =>
      inKilograms && isSmall ? { ...format, unit: 'kg' } : format,
    );
  }
}
