/** Spoolman's extra fields: their definitions, and the check of a value against its field's type. */
import { z } from 'zod';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { Shop } from '#shared/domain/model.ts';
import { parseValue } from '#shared/domain/spoolman/extra-fields.ts';
import {
  ExtraField,
  FieldEntity,
  FieldKey,
  FieldValue,
  MAX_EXTRA_FIELDS,
} from '#shared/domain/spoolman/schema.ts';
import { HttpError } from '../../errors.ts';
import { parse } from './validation.ts';

export const fieldsOf = (shop: Shop, entity: FieldEntity) => shop.extraFields.get(entity)?.fields ?? [];

export const listFields = (shop: Shop, entity: FieldEntity) =>
  fieldsOf(shop, entity).map((field) => ({
    name: field.name,
    order: field.order,
    unit: field.unit ?? undefined,
    field_type: field.type,
    default_value: field.defaultValue ?? undefined,
    choices: field.choices ?? undefined,
    multi_choice: field.isMultiple ?? undefined,
    key: field.key,
    entity_type: entity,
  }));

const range = (end: z.ZodNumber) => z.tuple([end.nullable(), end.nullable()], 'a list of two values');

/** Says in Spoolman's words why a value does not fit its field, or returns null. */
function misfit({ type, choices, isMultiple }: ExtraField, json: string): string | null {
  const choice = z.string('a string').pipe(z.enum(choices ?? [], 'a valid choice'));
  const schema = {
    text: z.string('a string'),
    datetime: z.string('a string'),
    boolean: z.boolean('a boolean'),
    integer: z.int('an integer'),
    integer_range: range(z.int('a list of integers')),
    float: z.number('a float'),
    float_range: range(z.number('a list of floats')),
    choice: isMultiple === true ? z.array(choice, 'a list') : choice,
  }[type];
  const value = parseValue(json);
  const wanted = value === undefined ? 'valid JSON' : schema.safeParse(value).error?.issues[0]?.message;
  return wanted === undefined ? null : `Value is not ${wanted}.`;
}

/** The `extra` of a request body. */
export const Extra = z.record(z.string(), FieldValue.nullable()).nullable();

/** @throws HttpError for an unknown field, or a value of another type */
export function extraEdit(shop: Shop, entity: FieldEntity, extra: z.output<typeof Extra> | undefined) {
  if (!extra) return undefined;
  return Object.entries(extra).map(([key, value]) => {
    const field = fieldsOf(shop, entity).find((candidate) => candidate.key === key);
    if (field === undefined) throw new HttpError(400, `Unknown extra field ${key}.`);
    const problem = value === null ? null : misfit(field, value);
    if (problem !== null) throw new HttpError(400, `Invalid extra field for key ${key}: ${problem}`);
    return { key, value };
  });
}

const { shape } = ExtraField;
const FieldBody = z
  .object({
    name: shape.name,
    order: shape.order.default(0),
    unit: shape.unit.default(null),
    field_type: shape.type,
    default_value: shape.defaultValue.default(null),
    choices: shape.choices.default(null),
    multi_choice: shape.isMultiple.default(null),
  })
  .transform(({ field_type: type, default_value: defaultValue, multi_choice: isMultiple, ...rest }) => ({
    ...rest,
    type,
    defaultValue,
    isMultiple,
  }));

/** @throws InvalidRequest, HttpError */
export function saveField(shop: Shop, entity: FieldEntity, key: string, body: unknown): InternalCommand {
  const field = { entity, key, ...parse(FieldBody, body) };
  const problem = problemWith(field, fieldsOf(shop, entity));
  if (problem !== null) throw new HttpError(400, problem);
  return { type: 'spoolman.saveField', field };
}

function problemWith(field: ExtraField, defined: readonly ExtraField[]): string | null {
  const { key, type, choices, isMultiple, defaultValue } = field;
  for (const [name, value] of Object.entries({ Choices: choices, 'Multi choice': isMultiple })) {
    if (type === 'choice' && value === null) return `${name} must be set for field type choice.`;
    if (type !== 'choice' && value !== null)
      return `${name} must not be set for field type other than choice.`;
  }
  const problem = defaultValue === null ? null : misfit(field, defaultValue);
  if (problem !== null) return `Default value is not valid: ${problem}`;
  const old = defined.find((candidate) => candidate.key === key);
  if (old === undefined)
    return defined.length < MAX_EXTRA_FIELDS ? null : `At most ${MAX_EXTRA_FIELDS} fields can be defined.`;
  if (old.type !== type) return 'Field type cannot be changed.';
  if (old.isMultiple !== isMultiple) return 'Multi choice cannot be changed.';
  return (old.choices ?? []).every((choice) => choices?.includes(choice))
    ? null
    : 'Cannot remove existing choices.';
}

const FieldList = z.array(z.looseObject({ key: FieldKey, entity_type: FieldEntity }));

/**
 * @param list as `listFields` gives it
 * @throws HttpError
 */
export function replaceFields(entity: FieldEntity, list: unknown): InternalCommand {
  const invalid = (problem: string) => new HttpError(400, `The extra fields are not valid. ${problem}`);
  const items = FieldList.safeParse(list).data;
  if (items === undefined) throw invalid('Each needs a key and an entity_type.');
  const fields: ExtraField[] = [];
  for (const { key, entity_type, ...rest } of items) {
    const body = FieldBody.safeParse(rest).data;
    if (body === undefined || entity_type !== entity || fields.some((other) => other.key === key))
      throw invalid(`Check the definition of ${key}.`);
    const field = { ...body, entity, key };
    const problem = problemWith(field, fields);
    if (problem !== null) throw invalid(problem);
    fields.push(field);
  }
  return { type: 'spoolman.replaceFields', entity, fields };
}

/** @throws HttpError with status 404 */
export function findField(shop: Shop, entity: FieldEntity, key: string): ExtraField {
  const field = fieldsOf(shop, entity).find((candidate) => candidate.key === key);
  if (field === undefined) throw new HttpError(404, `No extra field with the key ${key} found.`);
  return field;
}

/**
 * Finds the field that a name like `extra.shelf` means, if it holds a single text.
 * @throws HttpError
 */
export function plainSpoolField(shop: Shop, name: string): ExtraField {
  const field = fieldsOf(shop, 'spool').find(({ key }) => name === `extra.${key}`);
  if (field?.type !== 'text' && field?.isMultiple !== false)
    throw new HttpError(400, `Invalid field '${name}'. An extra field must hold a text or a single choice.`);
  return field;
}
