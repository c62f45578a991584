/** Spoolman's extra fields. The API checks a value's type, and these rules only limit what is stored. */
import { z } from 'zod';
import { accept, command, edit } from '../handler.ts';
import type { Draft } from '../state/draft.ts';
import {
  ExtraField,
  type ExtraValues,
  FieldEntity,
  FieldKey,
  FieldValue,
  MAX_EXTRA_FIELDS,
} from './schema.ts';

type Value = z.infer<typeof ExtraValues>[number];

export const fieldsIn = (draft: Draft, entity: FieldEntity) => draft.get('extraFields', entity)?.fields ?? [];

/** Returns undefined if there is no value, or if it is not JSON. */
export function parseValue(json: string | undefined): unknown {
  try {
    return JSON.parse(json ?? '');
  } catch {
    return undefined;
  }
}

/** Null removes a value. */
export const ExtraEdit = z
  .array(z.object({ key: FieldKey, value: FieldValue.nullable() }))
  .max(MAX_EXTRA_FIELDS);

/** Applies an edit to a record's values. Those that it does not name are kept. */
export function withExtra(
  draft: Draft,
  entity: FieldEntity,
  old: readonly Value[],
  changes: z.infer<typeof ExtraEdit> | undefined,
): Value[] {
  if (changes === undefined) return [...old];
  const values = [...changes, ...old];
  return fieldsIn(draft, entity).flatMap(({ key }) => {
    const value = values.find((candidate) => candidate.key === key)?.value ?? null;
    return value === null ? [] : [{ key, value }];
  });
}

/** Defines a field, or replaces the one with its key. */
export const saveField = command(
  { permission: 'filament.manage' },
  z.object({ field: ExtraField }),
  (draft, { field }) => {
    const others = fieldsIn(draft, field.entity).filter(({ key }) => key !== field.key);
    if (others.length < MAX_EXTRA_FIELDS)
      draft.put('extraFields', { id: field.entity, fields: [...others, field] });
    return accept(field.entity);
  },
);

/** Deletes a field and its values. */
export const deleteField = command(
  { permission: 'filament.manage' },
  z.object({ entity: FieldEntity, key: FieldKey }),
  (draft, { entity, key }, meta) =>
    replaceFields.handle(
      draft,
      { entity, fields: fieldsIn(draft, entity).filter((field) => field.key !== key) },
      meta,
    ),
);

/** Replaces all field definitions, and deletes the values of those that were removed or have another type. */
export const replaceFields = command(
  { permission: 'filament.manage' },
  z.object({ entity: FieldEntity, fields: z.array(ExtraField).max(MAX_EXTRA_FIELDS) }),
  (draft, { entity, fields }) => {
    const kept = fieldsIn(draft, entity).filter((old) =>
      fields.some(
        ({ key, type, isMultiple }) => key === old.key && type === old.type && isMultiple === old.isMultiple,
      ),
    );
    const keys = new Set(kept.map(({ key }) => key));
    const pruned = (values: readonly Value[]) => values.filter(({ key }) => keys.has(key));
    draft.put('extraFields', { id: entity, fields });
    if (entity === 'vendor')
      for (const vendor of [...draft.all('vendors')])
        draft.put('vendors', { ...vendor, extra: pruned(vendor.extra) });
    if (entity === 'filament')
      for (const { id, spoolman } of [...draft.all('filaments')])
        edit(draft, 'filaments', id, { spoolman: { ...spoolman, extra: pruned(spoolman.extra) } });
    if (entity === 'spool')
      for (const { id, spoolman } of [...draft.all('spools')])
        edit(draft, 'spools', id, { spoolman: { ...spoolman, extra: pruned(spoolman.extra) } });
    return accept(entity);
  },
);
