/**
 * Fields that were added after a release. An addition has a default that never changes, and is left out of stored data
 * while it holds that default. Builds with and without it therefore store the same bytes until somebody uses it.
 */
import { z } from 'zod';
import { isSameValue } from './canonical.ts';
import { RULES_VERSION } from './versions.ts';

type Addition = Readonly<{
  version: number;
  defaultValue: unknown;
  managed: boolean;
  /** Whether parsing leaves the property missing instead of applying the default. */
  isOptional: boolean;
}>;
type Schema = z.core.$ZodType;

const ADDITIONS = z.registry<Addition>();

/**
 * Marks a property of an object schema, at any depth of a record or command, as added in a rules version.
 * @param schema must have a default
 * @param managed for a value that a workstation fills in itself. An older shop drops it instead of refusing the command.
 * @throws TypeError if there is no default or no such version
 */
export function since<S extends z.ZodType>(version: number, schema: S, { managed = false } = {}): S {
  if (!(schema instanceof z.ZodDefault)) throw new TypeError('An added field needs a default.');
  if (version > RULES_VERSION) throw new TypeError(`Raise RULES_VERSION to ${version} first.`);
  // Schemas are shared between fields, so the mark goes on a copy.
  const copy: S = schema.clone();
  ADDITIONS.add(copy, { version, defaultValue: schema.def.defaultValue, managed, isOptional: false });
  return copy;
}

/** Makes a property optional, without its default, as in an edit command. An addition stays one. */
export function optionalWithoutDefault(schema: z.ZodType): z.ZodType {
  const optional = z.optional(schema instanceof z.ZodDefault ? schema.unwrap() : schema);
  const addition = ADDITIONS.get(schema);
  if (addition) ADDITIONS.add(optional, { ...addition, isOptional: true });
  return optional;
}

/** Removes the additions that hold their default, unless that would change the meaning of an edit. */
export const omitAdditions = <T>(schema: Schema, value: T): T =>
  mapAdditions(schema, value, (given, { defaultValue, isOptional }) =>
    !isOptional && isSameValue(given, defaultValue) ? undefined : given,
  ) as T;

/** Gives the missing additions their default. */
export const restoreAdditions = <T>(schema: Schema, value: T): T =>
  mapAdditions(schema, value, (given, { defaultValue }) => (given === undefined ? defaultValue : given)) as T;

/** Removes the additions that are newer than `version`, whatever they hold. */
export const omitNewerThan = <T>(version: number, schema: Schema, value: T): T =>
  mapAdditions(schema, value, (given, addition) => (addition.version > version ? undefined : given)) as T;

/** The newest version among the additions that a person has changed from their default, or 1. */
export function versionUsed(schema: Schema, value: unknown): number {
  let newest = 1;
  mapAdditions(schema, value, (given, { version, defaultValue, managed }) => {
    if (!managed && given !== undefined && !isSameValue(given, defaultValue))
      newest = Math.max(newest, version);
    return given;
  });
  return newest;
}

/** Returns an addition's new value, or undefined to remove it. */
type Replacer = (given: unknown, addition: Addition) => unknown;

/** Copies only the objects that contain additions. A value that does not fit its schema is returned as it is. */
function mapAdditions(schema: Schema, value: unknown, replace: Replacer): unknown {
  if (typeof value !== 'object' || value === null || !containsAdditions(schema)) return value;
  if (schema instanceof z.ZodObject || schema instanceof z.ZodRecord) {
    const result: Record<string, unknown> = { ...value };
    const shape: Readonly<Record<string, Schema>> =
      schema instanceof z.ZodObject
        ? schema.shape
        : Object.fromEntries(Object.keys(value).map((key) => [key, schema.valueType]));
    for (const [name, inner] of Object.entries(shape)) {
      const addition = additionOf(inner);
      const given = addition ? replace(result[name], addition) : result[name];
      if (given !== undefined) result[name] = mapAdditions(inner, given, replace);
      else if (addition) Reflect.deleteProperty(result, name);
    }
    return result;
  }
  if (schema instanceof z.ZodArray)
    return Array.isArray(value) ? value.map((item) => mapAdditions(schema.element, item, replace)) : value;
  const inner = childrenOf(schema).find(
    (option) => !(schema instanceof z.ZodUnion) || z.safeParse(option, value).success,
  );
  return inner === undefined ? value : mapAdditions(inner, value, replace);
}

const containing = new WeakMap<Schema, boolean>();

function containsAdditions(schema: Schema): boolean {
  let contains = containing.get(schema);
  if (contains === undefined) {
    contains = childrenOf(schema).some((child) => additionOf(child) ?? containsAdditions(child));
    containing.set(schema, contains);
  }
  return contains;
}

function childrenOf(schema: Schema): readonly Schema[] {
  if (schema instanceof z.ZodObject) return Object.values<Schema>(schema.shape);
  if (schema instanceof z.ZodRecord) return [schema.valueType];
  if (schema instanceof z.ZodArray) return [schema.element];
  if (schema instanceof z.ZodUnion) return schema.options;
  if (schema instanceof z.ZodPipe) return [schema.in];
  const inner = unwrap(schema);
  return inner === undefined ? [] : [inner];
}

function additionOf(schema: Schema | undefined): Addition | undefined {
  return schema && (ADDITIONS.get(schema) ?? additionOf(unwrap(schema)));
}

/** The schema inside an optional, nullable, default or other wrapper. */
const unwrap = ({ _zod: { def } }: Schema) => ('innerType' in def ? (def.innerType as Schema) : undefined);
