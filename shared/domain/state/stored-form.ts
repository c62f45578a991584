/** Converts records to and from the form that snapshots, digests and archives hold. See `additions.ts`. */
import { z } from 'zod';
import { omitAdditions, omitNewerThan, restoreAdditions } from '../additions.ts';
import { fieldsOf } from '../entities.ts';
import { type Field, mapFields, valueSchema } from '../fields.ts';
import { type Activity, type ActivityChange, type TableName, TABLES } from '../model.ts';
import { RULES_VERSION } from '../versions.ts';

const schemas = (schemaOf: (field: Field) => z.ZodType) =>
  Object.fromEntries(
    TABLES.map((table) => [table, z.object(mapFields(fieldsOf(table), schemaOf))]),
  ) as Record<TableName, z.ZodObject>;

const RECORDS = schemas(({ schema }) => schema);
/** A record that an activity created or deleted. */
const LOGGED_RECORDS = schemas(({ schema, derived }) => (derived ? z.unknown() : schema));
/** The fields that an activity edited. A missing one is unchanged, so only the additions inside them are converted. */
const LOGGED_EDITS = schemas(valueSchema);

function convertRecord<T>(table: TableName | 'activity', record: T, convert: typeof omitAdditions): T {
  if (table !== 'activity') return convert(RECORDS[table], record);
  const changes = (record as Activity).changes.map((change): ActivityChange => {
    const { before, after } = change;
    const schema = (before === null || after === null ? LOGGED_RECORDS : LOGGED_EDITS)[change.table];
    return { ...change, before: convert(schema, before), after: convert(schema, after) };
  });
  return { ...record, changes };
}

/** Leaves out the added fields that hold their default. */
export const toStored = (table: TableName | 'activity', record: object): object =>
  convertRecord(table, record, omitAdditions);

/** Restores the added fields that a stored record lacks. Does not validate it. */
export const fromStored = (table: TableName | 'activity', stored: unknown): unknown =>
  convertRecord(table, stored, restoreAdditions);

/** Resets the fields that are newer than `version` to their defaults. */
export const resetNewerFields = <T>(version: number, table: TableName, record: T): T =>
  version < RULES_VERSION
    ? restoreAdditions(RECORDS[table], omitNewerThan(version, RECORDS[table], record))
    : record;
