/** Recognises the rows of a spreadsheet that add up other rows. */
import { addTo } from '../../lib/maps.ts';
import type { Column, Fields, TableLayout } from './sheet.ts';

const WORD =
  '(?:grand |sub-?)?totals?|sum|(?:gesamt|zwischen|end)?summe|(?:ins)?gesamt|(?:gesamt|teil)?ergebnis|σ|∑';
/** `Total`, `Total weight:` or `PLA total`. */
const LABEL = new RegExp(`^(?:${WORD})(?:$|[ :(])|^.* (?:${WORD}):?$`, 'iu');
/** `3,500`, `$ 59.97`, `12 spools` or a dash. */
const AMOUNT = /^(?:(?:[a-z]{3} |[a-z]{0,2}\p{Sc} ?)?-?\d[\d.,:'’\s]*\D{0,12}|[-–—])$/iu;
const MAX_CELL = 60;

export class TotalRows {
  readonly #columns: readonly (Column | undefined)[];
  /** The sum of each field over the rows so far. */
  readonly #sums = new Map<string, number>();

  /** The positions of each set of columns that makes a record. */
  readonly #required: readonly (readonly number[])[];

  constructor({ requiredColumns }: TableLayout, columns: readonly (Column | undefined)[]) {
    this.#columns = columns;
    this.#required = requiredColumns
      .filter((fields) => fields.length > 2)
      .map((fields) => fields.map((field) => columns.findIndex((column) => column?.field === field)));
  }

  /** Whether the row starts with a word for a total, and has only amounts after it. `Total,Kit,12` is a record, and so is `Sum Ltd,1042,5501,2` under `Customer,Order,SKU,Quantity`. */
  isLabelled(cells: readonly string[]): boolean {
    const filled = cells.map((cell) => cell.trim().slice(0, MAX_CELL)).filter((cell) => cell !== '');
    const [label = '', ...rest] = filled;
    const isRecord = ([key = -1, ...others]: readonly number[]) =>
      [key, ...others].every((at) => cells[at]?.trim()) &&
      !LABEL.test(cells[key]?.trim().slice(0, MAX_CELL) ?? '');
    return (
      LABEL.test(label) &&
      rest.every((cell) => AMOUNT.test(cell) || LABEL.test(cell)) &&
      !this.#required.some(isRecord)
    );
  }

  /** Whether the row names nothing, and so cannot be a record. */
  hasOnlyAmounts(cells: readonly string[]): boolean {
    return this.#columns.every(
      (column, i) => !column || column.computed || column.quantity !== undefined || !cells[i]?.trim(),
    );
  }

  /**
   * Whether a row without a label has the sum of a column above it, or only the zeros of formulas that were filled down.
   * Any other row is added to the sums.
   */
  isSum(cells: readonly string[], given: Fields): boolean {
    const amounts = Object.entries(given).filter(
      (entry): entry is [string, number] => typeof entry[1] === 'number',
    );
    const isSum = ([field, value]: [string, number]) => value !== 0 && value === this.#sums.get(field);
    if (this.hasOnlyAmounts(cells) && amounts.length > 0)
      if (amounts.some(isSum) || amounts.every(([, value]) => value === 0)) return true;
    for (const [field, value] of amounts) addTo(this.#sums, field, value);
    return false;
  }
}
