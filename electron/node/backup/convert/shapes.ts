/** Format 1's records, described by how they differ from today's. */
import { z } from 'zod';
import { fieldsOf, SHAPES } from '#shared/domain/entities.ts';
import { defaultOf } from '#shared/domain/fields.ts';
import type { Entities, TableName } from '#shared/domain/model.ts';
import { fromStored } from '#shared/domain/state/stored-form.ts';

/** The fields that format 1 did not have. */
const ADDED = {
  spools: ['weighedAt', 'weighedPrints', 'tag', 'link', 'doubt'],
  printers: [
    'selfClearing',
    'maxEjectHeightMm',
    'maxCycles',
    'stackSize',
    'ejectSnippet',
    'cycles',
    'platesLeft',
    'fault',
    'unclaimed',
  ],
  jobs: ['anyColour', 'ownColourRule', 'askedColours', 'order', 'part'],
  prints: [
    'resolution',
    'spoolChanges',
    'usage',
    'duration',
    'energyWh',
    'rates',
    'bookedCost',
    'timeZone',
    'reading',
    'reports',
    'reviewed',
    'photoAt',
    'outside',
    'run',
  ],
  files: ['folder', 'ejects', 'unqueuedPlates'],
  settings: ['anyColour', 'staffedHoursSet'],
  vendors: ['extra'],
  channels: ['latePrints'],
} as const satisfies { [T in TableName]?: readonly (keyof Entities[T])[] };

/** Any object. Its fields are checked once it has been converted. */
export const Fields = z.record(z.string(), z.unknown());
export type Fields = z.output<typeof Fields>;

/** Adds fields to an old object. Throws if it has one already, because its value would be lost. */
export function extend(old: unknown, added: object): Fields {
  const fields = Fields.parse(old);
  const name = Object.keys(added).find((one) => Object.hasOwn(fields, one));
  if (name !== undefined) throw new Error(`${name}: Unexpected field`);
  return { ...fields, ...added };
}

const schemas = new Map<TableName, z.ZodType>();

/** Throws ZodError unless `record` is valid today. */
export function checked<T extends TableName>(table: T, record: unknown): Entities[T] {
  const schema = schemas.get(table) ?? z.strictObject(SHAPES[table]);
  schemas.set(table, schema);
  // The schema was picked by the table; the compiler cannot see that across a union.
  return schema.parse(fromStored(table, record)) as Entities[T];
}

/**
 * Returns an old record in today's shape, with the default, or else null, in each field that it lacked.
 * @param nested by field, converts a value whose own shape has changed
 */
export function upgraded<T extends TableName>(
  table: T,
  old: unknown,
  nested: { readonly [K in keyof Entities[T]]?: (value: unknown) => unknown } = {},
): Entities[T] {
  const names: readonly string[] = (ADDED as Partial<Record<TableName, readonly string[]>>)[table] ?? [];
  const fields = Object.entries(fieldsOf(table)).filter(([name]) => names.includes(name));
  const record = extend(
    old,
    Object.fromEntries(fields.map(([name, field]) => [name, defaultOf(field) ?? null])),
  );
  for (const [name, convert] of Object.entries<((value: unknown) => unknown) | undefined>(nested))
    if (record[name]) record[name] = convert?.(record[name]);
  return checked(table, record);
}
