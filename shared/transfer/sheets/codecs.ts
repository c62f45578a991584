/**
 * Converts values to and from cells. An empty cell of a field that cannot be empty reads as `undefined`: an
 * existing record keeps its value, and a new one gets the default.
 */
import { z } from 'zod';
import { fileMessage } from '../../contract/file-issues.ts';
import { defaultOf, type Field, valueType } from '../../domain/fields.ts';
import type { DayEdge } from '../../i18n/zoned-time.ts';
import { type CellFormat, type CellResult, fail, ok } from './cell-format.ts';
import { formatTimestamp, parseDate } from './dates.ts';
import { formatDecimal, parseAmount, parseDuration, PLACES, type Quantity } from './decimals.ts';

export type Codec<V> = Readonly<{
  write: (value: V) => string;
  /** @param cell already trimmed */
  read: (cell: string, format: CellFormat) => CellResult<V>;
  /** Set if the cells hold numbers or dates, whose notation varies by country. */
  quantity?: Quantity | 'date';
}>;

/** Maps null to an empty cell. */
function optional<V>(codec: Codec<V>): Codec<V | null> {
  return {
    quantity: codec.quantity,
    write: (value) => (value === null ? '' : codec.write(value)),
    read: (cell, format) => (cell === '' ? ok<V | null>(null) : codec.read(cell, format)),
  };
}

export const text: Codec<string> = { write: (value) => value, read: (cell) => ok(cell) };
export const nonEmptyText: Codec<string> = {
  write: (value) => value,
  read: (cell) => ok(cell === '' ? undefined : cell),
};

/** Whether a spreadsheet has taken a long id for a number, and kept only its first digits: `4.00638E+12`. */
export const isRounded = (cell: string): boolean => /^\d[.,]\d+e\+\d+$/i.test(cell);

/** A number: grams for milligrams, millimetres for micrometres, and so on. */
export function amount(quantity: Quantity): Codec<number> {
  return {
    quantity,
    write: (value) => formatDecimal(value, PLACES[quantity]),
    read: (cell, format) => {
      if (cell === '') return ok<number>(undefined);
      return quantity === 'seconds' ? parseDuration(cell, format) : parseAmount(cell, quantity, format);
    },
  };
}

const YES = new Set(['yes', 'y', 'true', '1', 'x', 'ja', 'wahr']);
const NO = new Set(['no', 'n', 'false', '0', 'nein', 'falsch']);
export const yesNo: Codec<boolean> = {
  write: (value) => (value ? 'yes' : 'no'),
  read: (cell) => {
    const answer = cell.toLowerCase();
    if (cell === '') return ok<boolean>(undefined);
    return YES.has(answer) ? ok(true) : NO.has(answer) ? ok(false) : fail(fileMessage('notYesNo'));
  },
};

const timestamp = (edge: DayEdge): Codec<number> => ({
  quantity: 'date',
  write: formatTimestamp,
  read: (cell, format) => parseDate(cell, edge, format),
});

/** A case-insensitive enum. */
function oneOf<W extends string>(values: readonly W[]): Codec<W> {
  return {
    write: (value) => value,
    read: (cell) => {
      if (cell === '') return ok<W>(undefined);
      const found = values.find((entry) => entry.toLowerCase() === cell.toLowerCase());
      return found === undefined ? fail(fileMessage('oneOf', { values })) : ok(found);
    },
  };
}

/** A list written as `a; b`. Within an item, semicolons and backslashes are escaped with a backslash. */
export function list<V>(item: Codec<V>): Codec<readonly V[]> {
  return {
    quantity: item.quantity,
    write: (values) => values.map((value) => item.write(value).replace(/[\\;]/g, '\\$&')).join('; '),
    read: (cell, format) => {
      const values: V[] = [];
      for (const part of cell.match(/(?:\\[\\;]|[^;])+/g) ?? []) {
        const entry = part.replace(/\\([\\;])/g, '$1').trim();
        if (entry === '') continue;
        const read = item.read(entry, format);
        if (!read.ok) return fail(fileMessage('inList', { issue: read.reason }));
        if (read.value !== undefined) values.push(read.value);
      }
      return ok<readonly V[]>(values);
    },
  };
}

/** Writes the values of one item as `a | b`, without the empty ones at the end. */
export function joinParts(values: readonly (string | null)[]): string {
  const parts = values.map((value) => (value ?? '').replace(/[\\|]/g, '\\$&'));
  return parts.slice(0, parts.findLastIndex((part) => part !== '') + 1).join(' | ');
}

/** Reverses `joinParts`. */
export const splitParts = (cell: string): string[] =>
  Array.from(` ${cell}`.matchAll(/(?:^|\|)((?:\\[\\|]|[^|])*)/g), ([, part = '']) =>
    part.replace(/\\([\\|])/g, '$1').trim(),
  );

/** Selects the codec for a field from its type and unit. */
export function codecFor(field: Field): Codec<unknown> {
  const { scalar, isList, isNullable } = valueType(field.schema);
  const item = scalarCodec(scalar, field) as Codec<unknown>;
  const codec = isList ? (list(item) as Codec<unknown>) : item;
  return isNullable ? optional(codec) : codec;
}

function scalarCodec(scalar: z.ZodType, field: Field) {
  const { unit } = field;
  if (unit === 'epochMs') return timestamp(field.deadline ? 'end' : 'start');
  if (scalar instanceof z.ZodNumber) return amount(unit ?? 'whole');
  if (scalar instanceof z.ZodBoolean) return yesNo;
  if (scalar instanceof z.ZodEnum) return oneOf(scalar.options.map(String));
  if (scalar instanceof z.ZodString) return defaultOf(field) === '' ? text : nonEmptyText;
  throw new TypeError(`No CSV codec for a field of type ${scalar.type}`);
}
