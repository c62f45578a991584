/**
 * Rejects the fields and query parameters that an `/api/v2` route does not declare. The command schemas drop unknown
 * fields, which forms and imports rely on, but a script would take the 200 to mean that they were saved.
 */
import type { FastifyRequest } from 'fastify';
import { z } from 'zod';
import type { JsonObject } from '#shared/contract/json-object.ts';
import { RECORDS } from '#shared/contract/v2.ts';
import { COMMANDS, type CommandType } from '#shared/domain/commands.ts';
import type { HttpError } from '../errors.ts';
import { invalidRequest, MAX_ISSUES } from '../plugins/validation.ts';
import { COMMAND_TYPES, kindOf, routeFor } from './writes.ts';
import { KIND_OF } from './collections.ts';

const NO_FIELDS = z.object({});
const MAX_ECHOED_NAME_LENGTH = 80;

/** Returns a 400 that names each unknown field, or null if there are none. Call it before the request is validated. */
export function checkUnknownFields({ method, query, body, routeOptions }: FastifyRequest): HttpError | null {
  const { schema, url } = routeOptions;
  const parameters = findUnknown(schema?.querystring ?? NO_FIELDS, { ...(query as object) }, []);
  if (parameters.length > 0) return toError('Query', parameters, () => 'is not a known parameter');

  const fields = findUnknown(schema?.body ?? NO_FIELDS, body, []);
  if (fields.length === 0) return null;
  const routeCommand = COMMAND_TYPES.find((type) => formatRoute(type) === `${method} ${url ?? ''}`);
  return toError('Body', fields, ({ name, parent }) => {
    const named = COMMAND_TYPES.find((type) => type === parent['type']);
    return explain(name, parent === body ? (routeCommand ?? named) : named);
  });
}

type Path = readonly (string | number)[];
/** `path` leads to `parent`, the object that has the field. */
type UnknownField = Readonly<{ path: Path; parent: JsonObject; name: string }>;

/** Excludes the buffers and streams of uploads. */
const isPlainObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** Skips values of the wrong type, which validation reports. */
function findUnknown(wrapped: unknown, value: unknown, path: Path): UnknownField[] {
  if (typeof value !== 'object') return [];
  const schema = unwrap(wrapped);
  if (schema instanceof z.ZodArray && Array.isArray(value))
    return value.flatMap((item, n) => findUnknown(schema.element, item, [...path, n]));
  if (!isPlainObject(value)) return [];
  if (schema instanceof z.ZodUnion) {
    const byOption = possibleOptions(schema, value).map((option) => findUnknown(option, value, path));
    // The intended option is the one that knows the most of the object's own fields.
    const countOwn = (fields: UnknownField[]) => fields.filter(({ parent }) => parent === value).length;
    return byOption.sort((a, b) => countOwn(a) - countOwn(b))[0] ?? [];
  }
  if (!(schema instanceof z.ZodObject)) return [];
  return Object.keys(value).flatMap((name) =>
    Object.hasOwn(schema.shape, name)
      ? findUnknown(schema.shape[name], value[name], [...path, name])
      : [{ path, parent: value, name }],
  );
}

/** Looks through `optional`, `nullable`, `default`, `transform` and the like. */
function unwrap(schema: unknown): unknown {
  if (schema instanceof z.ZodPipe) return unwrap(schema.in);
  return schema instanceof z.ZodType && 'innerType' in schema.def ? unwrap(schema.def.innerType) : schema;
}

function possibleOptions(union: z.ZodUnion, value: JsonObject): readonly unknown[] {
  const objects = union.options.map(unwrap).filter((option) => option instanceof z.ZodObject);
  if (!(union instanceof z.ZodDiscriminatedUnion)) return objects;
  const { discriminator } = union.def;
  return objects.filter(({ shape }) => {
    const tag: unknown = shape[discriminator];
    return tag instanceof z.ZodLiteral && tag.value === value[discriminator];
  });
}

/** @param command the command that was given the field, if any */
function explain(name: string, command: CommandType | undefined): string {
  const kind = command && kindOf(command);
  if (kind === undefined || !Object.hasOwn(RECORDS[kind].shape, name)) return 'is not a known field';
  if (name === 'id') return 'is read-only, and belongs in the path';
  const edit = COMMAND_TYPES.find((type) => type === `${KIND_OF[kind]}.edit`);
  if (edit !== undefined && Object.hasOwn(COMMANDS[edit].schema.shape, name))
    return `cannot be set here (use ${formatRoute(edit)})`;
  const setters = COMMAND_TYPES.filter((type) =>
    COMMANDS[type].sets?.some((field) => field === `${kind}.${name}`),
  );
  return setters.length === 0
    ? 'is read-only'
    : `is read-only (use ${setters.map(formatRoute).join(' or ')})`;
}

function formatRoute(type: CommandType): string {
  const { method, path } = routeFor(type);
  return `${method} ${path}`;
}

function toError(
  part: 'Query' | 'Body',
  fields: readonly UnknownField[],
  describe: (field: UnknownField) => string,
): HttpError {
  const errors = fields.slice(0, MAX_ISSUES).map((field) => ({
    path: [...field.path, field.name.slice(0, MAX_ECHOED_NAME_LENGTH)].join('.'),
    message: describe(field),
  }));
  return invalidRequest(part, errors);
}
