/**
 * Field definitions. Each entity lists its fields once, in its `schema.ts`. Its type, stored schema, create and edit
 * commands, CSV columns (`columnsFor`) and form parsers (`formSchema`) are all derived from that list.
 */
import { z } from 'zod';
import { weakMemo } from '../lib/weak-memo.ts';
import { Id } from './text.ts';

/** The stored unit of a number that forms and CSV files show differently, such as milligrams shown as grams. */
export type Unit = 'mg' | 'um' | 'mgPerCm3' | 'cents' | 'seconds' | 'epochMs';

type Options = Readonly<{
  unit?: Unit;
  /** For `epochMs`: a date without a time means the end of that day in the shop's time zone. */
  deadline?: true;
  /** The CSV header, then other headers accepted on import, in lower case. Columns follow the order of the fields. */
  csv?: readonly [header: string, ...aliases: string[]];
  /** Shown in the OpenAPI document. */
  description?: string;
  /** Jobs only: the earliest stage in which `job.edit` refuses to change the field. Omit it to always allow edits. */
  lockedWhen?: 'printing' | 'finished' | 'archived';
}>;

type ManagedOptions = Readonly<{
  /** The value follows from other records, so the activity log and undo leave it out. */
  derived?: true;
  /** The CSV column is written on export and ignored on import. */
  exportOnly?: true;
}>;

export type Field<S extends z.ZodType = z.ZodType> = Options &
  ManagedOptions &
  Readonly<{ schema: S; isInput: boolean }>;
type InputField<S extends z.ZodType = z.ZodType> = Field<S> & Readonly<{ isInput: true }>;

/** An entity's fields by name. */
export type FieldMap = Readonly<Record<string, Field>>;

/** A field that users set through the create and edit commands. It is required unless the schema has a default. */
export function input<S extends z.ZodType>(schema: S, options: Options = {}): InputField<S> {
  return { ...options, schema, isInput: true };
}

/** A field that only command handlers write. The schema's default, if any, is its value in a new record. */
export function managed<S extends z.ZodType>(schema: S, options: Options & ManagedOptions = {}): Field<S> {
  return { ...options, schema, isInput: false };
}

/** The record that the fields describe. */
export type RecordOf<F extends FieldMap> = { readonly [K in keyof F]: Readonly<z.output<F[K]['schema']>> };

/** The input fields of that record, with their values. */
export type InputsOf<F extends FieldMap> = { [K in InputName<F>]: z.output<F[K]['schema']> };

export type InputName<F> = { [K in keyof F]: F[K] extends InputField ? K : never }[keyof F];
type RequiredName<F> = { [K in keyof F]: F[K] extends { schema: z.ZodDefault } ? never : K }[keyof F];

/** What a new record needs: every field without a default, and optionally the others. */
export type NewRecord<F extends FieldMap> = Pick<RecordOf<F>, RequiredName<F>> & Partial<RecordOf<F>>;

/** Returns an object with one value for each field, in the order of the fields. */
export function mapFields<V>(fields: FieldMap, map: (field: Field, name: string) => V): Record<string, V> {
  return Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, map(field, name)]));
}

export function inputFields(fields: FieldMap): FieldMap {
  return Object.fromEntries(Object.entries(fields).filter(([, field]) => field.isInput));
}

export function omitFields<F extends FieldMap, K extends keyof F>(fields: F, ...names: K[]): Omit<F, K> {
  const kept = Object.entries(fields).filter(([name]) => !names.includes(name as K));
  return Object.fromEntries(kept) as Omit<F, K>;
}

/** Drops the properties that are undefined, so that spreading the result overwrites only what was given. */
export const omitUndefined = <T extends object>(values: T) =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as Partial<T>;

export const fieldNames = <F extends FieldMap>(fields: F) => Object.keys(fields) as (keyof F & string)[];

/** The field's default, or undefined if it has none. */
export function defaultOf({ schema }: Field): unknown {
  return schema instanceof z.ZodDefault ? schema.def.defaultValue : undefined;
}

/** The field's schema without its default. */
export function valueSchema({ schema }: Field): z.ZodType {
  return schema instanceof z.ZodDefault ? (schema.unwrap() as z.ZodType) : schema;
}

/** What a field holds: one `scalar` (such as a `ZodString`) or a list of them, and whether it can be null. */
type ValueType = Readonly<{ scalar: z.ZodType; isList: boolean; isNullable: boolean }>;

export function valueType(schema: z.core.$ZodType): ValueType {
  if (schema instanceof z.ZodDefault) return valueType(schema.unwrap());
  if (schema instanceof z.ZodPipe) return valueType(schema.in);
  if (schema instanceof z.ZodNullable) return { ...valueType(schema.unwrap()), isNullable: true };
  if (schema instanceof z.ZodArray) return { ...valueType(schema.element), isList: true, isNullable: false };
  return { scalar: schema as z.ZodType, isList: false, isNullable: false };
}

/** Filling a copy of a blank record is several times faster than adding the fields one by one. */
const layoutOf = weakMemo((fields: FieldMap) => ({
  blank: mapFields(fields, () => null),
  entries: Object.entries(fields),
}));

/** Builds a record from the given values and the defaults. Properties that are not fields are dropped. */
export function newRecord<F extends FieldMap>(fields: F, values: NewRecord<F>): RecordOf<F> {
  const given: Readonly<Record<string, unknown>> = values;
  const { blank, entries } = layoutOf(fields);
  const record: Record<string, unknown> = { ...blank };
  for (const [name, field] of entries)
    record[name] = given[name] === undefined ? defaultOf(field) : given[name];
  return record as RecordOf<F>;
}

/** Picks the input fields of a record. */
export function inputsOf<F extends FieldMap>(fields: F, record: RecordOf<F>): InputsOf<F> {
  return mapFields(inputFields(fields), (_, name) => record[name]) as InputsOf<F>;
}

/** The body of a create command: the input fields, and an id that is generated if omitted. */
export function createSchema<F extends FieldMap>(fields: F) {
  const shape = mapFields(inputFields(fields), ({ schema }) => schema);
  return z.object({ id: Id.optional(), ...(shape as { [K in InputName<F>]: F[K]['schema'] }) });
}

type EditShape<F extends FieldMap> = {
  [K in InputName<F>]: z.ZodOptional<z.ZodType<z.output<F[K]['schema']>, z.input<F[K]['schema']>>>;
};

/** The body of an edit command: an id and any of the input fields. Omitted fields keep their value. */
export function editSchema<F extends FieldMap>(fields: F) {
  const shape = mapFields(inputFields(fields), (field) => z.optional(valueSchema(field)));
  return z.object({ id: Id, ...(shape as EditShape<F>) });
}

export type StoredShape<F extends FieldMap> = { readonly [K in keyof F]: z.ZodType<RecordOf<F>[K]> };

/** The schemas of a stored record's fields, for snapshots, exports and API responses. Every field is required. */
export function storedShape<F extends FieldMap>(fields: F): StoredShape<F> {
  return mapFields(fields, storedSchema) as StoredShape<F>;
}

export function storedSchema(field: Field): z.ZodType {
  const schema = field.isInput ? withoutInputRules(field) : valueSchema(field);
  const description = field.description ?? (field.unit === 'epochMs' ? 'Epoch milliseconds.' : undefined);
  return description === undefined ? schema : schema.meta({ description });
}

/**
 * The field's schema with only its type, since loading a record must not transform it, or fail because an
 * input limit was tightened.
 */
function withoutInputRules(field: Field): z.ZodType {
  const { scalar, isList, isNullable } = valueType(field.schema);
  let schema = scalar;
  if (scalar instanceof z.ZodString) schema = z.string();
  if (scalar instanceof z.ZodNumber) {
    const number = scalar.format === 'safeint' ? z.int() : z.number();
    schema = (scalar.minValue ?? -1) < 0 ? number : number.nonnegative();
  }
  if (isList) schema = z.array(schema);
  return isNullable ? schema.nullable() : schema;
}
