/** Spoolman's extra fields: their definitions, and the check of a value against its field's type. */
import { z } from 'zod';
import type { InternalCommand } from '../../../../shared/domain/commands.ts';
import type { Shop } from '../../../../shared/domain/model.ts';
import {
  ExtraField,
  type FieldEntity,
  FieldKey,
  FieldValue,
  MAX_EXTRA_FIELDS,
} from '../../../../shared/domain/spoolman/schema.ts';
import { HttpError } from '../../errors.ts';
import { parse } from './validation.ts';

const fieldsOf = (shop: Shop, entity: FieldEntity) => shop.extraFields.get(entity)?.fields ?? [];

export const listFields = (shop: Shop, entity: FieldEntity) =>
  fieldsOf(shop, entity)
    .toSorted((a, b) => a.order - b.order)
    .map((field) => ({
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

const range = (end: z.ZodNumber) => z.tuple([end.nullable(), end.nullable()]);

function fits({ type, choices, isMultiple }: ExtraField, json: string): boolean {
  const choice = z.enum(choices ?? []);
  const schema = {
    text: z.string(),
    datetime: z.string(),
    boolean: z.boolean(),
    integer: z.int(),
    integer_range: range(z.int()),
    float: z.number(),
    float_range: range(z.number()),
    choice: isMultiple === true ? z.array(choice) : choice,
  }[type];
  try {
    return schema.safeParse(JSON.parse(json)).success;
  } catch {
    return false;
  }
}

/** The `extra` of a request body. */
export const Extra = z.record(z.string(), FieldValue.nullable()).nullable();

/** @throws HttpError for an unknown field, or a value of another type */
export function extraEdit(shop: Shop, entity: FieldEntity, extra: z.output<typeof Extra> | undefined) {
  if (!extra) return undefined;
  return Object.entries(extra).map(([key, value]) => {
    const field = fieldsOf(shop, entity).find((one) => one.key === key);
    if (field === undefined) throw new HttpError(400, `Unknown extra field ${key}.`);
    if (value !== null && !fits(field, value))
      throw new HttpError(400, `The extra field ${key} needs a JSON value of the type ${field.type}.`);
    return { key, value };
  });
}

const ByKey = z.object({ key: FieldKey });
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
export function saveField(shop: Shop, entity: FieldEntity, params: unknown, body: unknown): InternalCommand {
  const field = { entity, ...parse(ByKey, params, 'path'), ...parse(FieldBody, body) };
  const problem = problemWith(field, fieldsOf(shop, entity));
  if (problem !== null) throw new HttpError(400, problem);
  return { type: 'spoolman.saveField', field };
}

function problemWith(field: ExtraField, defined: readonly ExtraField[]): string | null {
  const { key, type, choices, isMultiple, defaultValue } = field;
  if ([choices, isMultiple].some((value) => (value !== null) !== (type === 'choice')))
    return 'The type choice needs choices and multi_choice, and other types take neither.';
  if (defaultValue !== null && !fits(field, defaultValue))
    return `The default needs a JSON value of the type ${type}.`;
  const old = defined.find((one) => one.key === key);
  if (old === undefined)
    return defined.length < MAX_EXTRA_FIELDS ? null : `At most ${MAX_EXTRA_FIELDS} fields can be defined.`;
  const keepsChoices = (old.choices ?? []).every((choice) => choices?.includes(choice));
  return old.type === type && old.isMultiple === isMultiple && keepsChoices
    ? null
    : 'A field cannot change its type or lose a choice.';
}

/** @throws InvalidRequest, HttpError */
export function deleteField(shop: Shop, entity: FieldEntity, params: unknown): InternalCommand {
  const { key } = parse(ByKey, params, 'path');
  if (!fieldsOf(shop, entity).some((field) => field.key === key))
    throw new HttpError(404, `No extra field with the key ${key} found.`);
  return { type: 'spoolman.deleteField', entity, key };
}
