/**
 * Converts values to and from cells. An empty cell of a field that cannot be empty reads as `undefined`: an
 * existing record keeps its value, and a new one gets the default.
 */
import { z } from 'zod';
import { type FileMessage, fileMessage } from '../../contract/file-issues.ts';
import { defaultOf, type Field, valueType } from '../../domain/fields.ts';
import type { Delimiter } from '../csv.ts';
import { formatTimestamp, parseTimestamp } from '../timestamps.ts';
import { parseDecimal, formatDecimal } from './decimals.ts';

export type CellResult<V> =
  Readonly<{ ok: true; value: V | undefined }> | (Readonly<{ ok: false }> & Required<FileMessage>);
export type Codec<V> = Readonly<{
  write: (value: V) => string;
  /** @param cell already trimmed */
  read: (cell: string, delimiter: Delimiter) => CellResult<V>;
}>;

const ok = <V>(value: V | undefined): CellResult<V> => ({ ok: true, value });
const fail = (message: Required<FileMessage>) => ({ ok: false, ...message }) as const;

/** Maps null to an empty cell. */
function optional<V>(codec: Codec<V>): Codec<V | null> {
  return {
    write: (value) => (value === null ? '' : codec.write(value)),
    read: (cell, delimiter) => (cell === '' ? ok<V | null>(null) : codec.read(cell, delimiter)),
  };
}

export const text: Codec<string> = { write: (value) => value, read: (cell) => ok(cell) };
export const nonEmptyText: Codec<string> = {
  write: (value) => value,
  read: (cell) => ok(cell === '' ? undefined : cell),
};

/** A fixed-point decimal: 3 places for mg ⇔ g and µm ⇔ mm, 2 for cents, 0 for integers. */
export function decimal(places: number): Codec<number> {
  return {
    write: (value) => formatDecimal(value, places),
    read: (cell, delimiter) => (cell === '' ? ok<number>(undefined) : parseDecimal(cell, places, delimiter)),
  };
}

const YES = new Set(['yes', 'true', '1']);
const NO = new Set(['no', 'false', '0']);
export const yesNo: Codec<boolean> = {
  write: (value) => (value ? 'yes' : 'no'),
  read: (cell) => {
    const answer = cell.toLowerCase();
    if (cell === '') return ok<boolean>(undefined);
    return YES.has(answer) ? ok(true) : NO.has(answer) ? ok(false) : fail(fileMessage('notYesNo'));
  },
};

export const timestamp: Codec<number> = {
  write: formatTimestamp,
  read: (cell) => {
    const at = parseTimestamp(cell);
    return at === null ? fail(fileMessage('notDate')) : ok(at);
  },
};

/** A case-insensitive enum. */
export function oneOf<W extends string>(words: readonly W[]): Codec<W> {
  return {
    write: (value) => value,
    read: (cell) => {
      if (cell === '') return ok<W>(undefined);
      const found = words.find((entry) => entry.toLowerCase() === cell.toLowerCase());
      return found === undefined ? fail(fileMessage('oneOf', { words })) : ok(found);
    },
  };
}

/** A list written as `a; b`. Within an item, semicolons and backslashes are escaped with a backslash. */
export function list<V>(item: Codec<V>): Codec<readonly V[]> {
  return {
    write: (values) => values.map((value) => item.write(value).replace(/[\\;]/g, '\\$&')).join('; '),
    read: (cell, delimiter) => {
      const values: V[] = [];
      for (const part of cell.match(/(?:\\[\\;]|[^;])+/g) ?? []) {
        const entry = part.replace(/\\([\\;])/g, '$1').trim();
        if (entry === '') continue;
        const read = item.read(entry, delimiter);
        if (!read.ok) return fail(fileMessage('inList', { flaw: read.why }));
        if (read.value !== undefined) values.push(read.value);
      }
      return ok<readonly V[]>(values);
    },
  };
}

/** Selects the codec for a field from its type and unit. */
export function codecFor(field: Field): Codec<unknown> {
  const { scalar, isList, isNullable } = valueType(field.schema);
  const item = scalarCodec(scalar, field) as Codec<unknown>;
  const codec = isList ? (list(item) as Codec<unknown>) : item;
  return isNullable ? optional(codec) : codec;
}

const DECIMAL_PLACES = { mg: 3, um: 3, mgPerCm3: 3, cents: 2, seconds: 0 };

function scalarCodec(scalar: z.ZodType, field: Field) {
  const { unit } = field;
  if (unit === 'epochMs') return timestamp;
  if (scalar instanceof z.ZodNumber) return decimal(unit === undefined ? 0 : DECIMAL_PLACES[unit]);
  if (scalar instanceof z.ZodBoolean) return yesNo;
  if (scalar instanceof z.ZodEnum) return oneOf(scalar.options.map(String));
  if (scalar instanceof z.ZodString) return defaultOf(field) === '' ? text : nonEmptyText;
  throw new TypeError(`No CSV codec for a field of type ${scalar.type}`);
}
