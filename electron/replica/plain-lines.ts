/**
 * Lines of a snapshot of which the text alone shows that they are as they should be. Nearly all of them are so: a snapshot
 * has tens of thousands, and to look at one costs a tenth of reading it by its schema. What is not told here may be as it
 * should be all the same: its schema knows.
 */
import { z } from 'zod';
import { SHAPES } from '../../shared/domain/entities.ts';
import { TABLES, type TableName } from '../../shared/domain/model.ts';
import type { WrittenKey } from './keys.ts';

/** A condition that is not known here is not passed over. */
const KNOWN: ReadonlySet<string> = new Set([
  ...['type', 'anyOf', 'enum', 'minimum', 'maximum', 'description', 'readOnly'],
]);

/** Without escapes, nor what JSON takes as an escape only, so that it stands there as it is. */
const TEXT = String.raw`"[^"\\\x00-\x1f]*"`;
/** Digits that a double holds exactly. */
const DIGITS = String.raw`(?:0|[1-9]\d{0,14})`;
const NEVER = '(?!)';

type Described = Readonly<{
  type?: string | readonly string[];
  anyOf?: readonly Described[];
  enum?: readonly unknown[];
  minimum?: number;
  maximum?: number;
}>;

/** A pattern for some of the texts that a schema takes, and for no other. */
function patternOf(schema: Described): string {
  if (Object.keys(schema).some((condition) => !KNOWN.has(condition))) return NEVER;
  if (schema.anyOf !== undefined) return anyOf(schema.anyOf.map(patternOf));
  if (schema.enum !== undefined) return anyOf(schema.enum.map((value) => JSON.stringify(value)));
  const { type, minimum = -Infinity, maximum = Infinity } = schema;
  if (typeof type === 'object') return anyOf(type.map((one) => patternOf({ ...schema, type: one })));
  switch (type) {
    case 'string':
      return TEXT;
    case 'integer':
    case 'number':
      return minimum <= 0 && maximum >= Number.MAX_SAFE_INTEGER ? DIGITS : NEVER;
    case 'boolean':
      return 'true|false';
    case 'null':
      return 'null';
    default:
      return NEVER;
  }
}

const anyOf = (patterns: readonly string[]) => patterns.map((each) => `(?:${each})`).join('|');

/** Of a row's line as `rowItem` writes it: its fields in their order, each with a comma unless it is the last. */
function rowPattern(table: TableName): RegExp {
  const shape: Readonly<Record<string, z.ZodType>> = SHAPES[table];
  const fields = Object.keys(shape).sort();
  const { properties = {} } = z.toJSONSchema(z.strictObject(shape), { io: 'input' });
  const patterns = fields.map((name) => {
    const value = patternOf(properties[name] as Described);
    return String.raw`(?:"${name}":(?:${value})(?:,(?!\})|(?=\})))`;
  });
  return new RegExp(String.raw`^\["${table}",\{${patterns.join('')}\}\]$`);
}

/** Made when first asked for: that takes some milliseconds each. */
const rowPatterns = new Map<string, RegExp>();

/** Whether a line is a row that has every field of its table, and each as it should be. */
export function isPlainRow(line: string): boolean {
  const table = TABLES.find((name) => line.startsWith(name, 2));
  if (table === undefined) return false;
  let pattern = rowPatterns.get(table);
  if (pattern === undefined) rowPatterns.set(table, (pattern = rowPattern(table)));
  return pattern.test(line);
}

const KEY = new RegExp(
  String.raw`^\["key",\{"key":(${TEXT}),"command":("[0-9a-f]{64}"),"age":(${DIGITS}),"answer":(\{"ok":true,"id":${TEXT}\})\}\]$`,
);

/** A key that is as it should be; null for any other line. */
export function plainKey(line: string): WrittenKey | null {
  const [, key, command, age, answer] = KEY.exec(line) ?? [];
  if (key === undefined) return null;
  return { key: key.slice(1, -1), age: Number(age), item: `["key",${key},${command},${age},${answer}]` };
}

/** A row or a key that is as it should be, as the digest counts it; null for any other line. */
export const plainItem = (line: string): string | null =>
  isPlainRow(line) ? line : (plainKey(line)?.item ?? null);
