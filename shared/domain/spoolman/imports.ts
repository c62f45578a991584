/** Gives imported spools and filaments what only Spoolman clients see: their numbers and extra fields. */
import { z } from 'zod';
import { distinct } from '../../lib/arrays.ts';
import { vendorOf } from '../filaments/spoolman-ids.ts';
import { accept, command, edit, notFound } from '../handler.ts';
import { Count } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { fieldsIn, parseValue, withExtra } from './extra-fields.ts';
import { ExtraField, ExtraValues, type FieldEntity, MAX_EXTRA_FIELDS } from './schema.ts';

type Values = Readonly<z.infer<typeof ExtraValues>>;

const Extra = ExtraValues.max(MAX_EXTRA_FIELDS).default([]);
export const MAX_RECORDS = 1_000;
const Range = z.tuple([z.number().nullable(), z.number().nullable()]);
const Choices = ExtraField.shape.choices.unwrap();

/**
 * Guesses an extra field's definition, which an export lacks. The field gets the widest type that fits its
 * value: `3` makes it a float.
 */
function fieldFor(entity: FieldEntity, { key, value: json }: Values[number]): ExtraField {
  const value = parseValue(json);
  const field = {
    entity,
    key,
    name: key,
    order: 0,
    unit: null,
    defaultValue: null,
    choices: null,
    isMultiple: null,
  };
  if (typeof value === 'number') return { ...field, type: 'float' };
  if (typeof value === 'boolean') return { ...field, type: 'boolean' };
  if (Range.safeParse(value).success) return { ...field, type: 'float_range' };
  const choices = Choices.safeParse(value).data;
  return choices ? { ...field, type: 'choice', choices, isMultiple: true } : { ...field, type: 'text' };
}

function defineField(draft: Draft, entity: FieldEntity, value: Values[number]): void {
  const fields = fieldsIn(draft, entity);
  const known = fields.find(({ key }) => key === value.key);
  const field = fieldFor(entity, value);
  if (known === undefined && fields.length < MAX_EXTRA_FIELDS)
    draft.put('extraFields', { id: entity, fields: [...fields, field] });
  const choices =
    known?.choices && field.choices && Choices.safeParse(distinct([...known.choices, ...field.choices])).data;
  if (choices)
    draft.put('extraFields', {
      id: entity,
      fields: fields.map((other) => (other === known ? { ...known, choices } : other)),
    });
}

/**
 * Defines the imported fields and adds their values. A value that the record already has is newer than the file's, and
 * stays.
 */
function withImported(draft: Draft, entity: FieldEntity, current: Values, imported: Values) {
  for (const value of imported) defineField(draft, entity, value);
  return withExtra(draft, entity, imported, [...current]);
}

export const importSpoolman = command(
  {
    permission: 'data.import',
    summary:
      'Give imported spools and filaments the numbers and extra fields that they had for Spoolman clients.',
  },
  z.object({
    spools: z
      .array(
        z.object({
          id: Id,
          extra: Extra,
          number: Count.optional().meta({
            description: 'The Spoolman number. If another spool has it, the two swap numbers.',
          }),
        }),
      )
      .max(MAX_RECORDS)
      .default([]),
    filaments: z
      .array(z.object({ id: Id, extra: Extra, vendorExtra: Extra }))
      .max(MAX_RECORDS)
      .default([]),
  }),
  (draft, { spools, filaments }) => {
    for (const { id, extra, vendorExtra } of filaments) {
      const filament = draft.get('filaments', id);
      if (filament === undefined) return notFound('filaments', id);
      const { spoolman } = filament;
      edit(draft, 'filaments', id, {
        spoolman: { ...spoolman, extra: withImported(draft, 'filament', spoolman.extra, extra) },
      });
      const vendor = vendorOf(filament, (key) => draft.get('vendors', key));
      if (vendor && vendorExtra.length > 0)
        draft.put('vendors', { ...vendor, extra: withImported(draft, 'vendor', vendor.extra, vendorExtra) });
    }
    const swaps = spools.some(({ number }) => number !== undefined);
    const holders = new Map(
      (swaps ? [...draft.all('spools')] : []).map(({ id, spoolman }) => [spoolman.id, id]),
    );
    for (const { id, extra, number = -1 } of spools) {
      const spoolman = draft.get('spools', id)?.spoolman;
      if (spoolman === undefined) return notFound('spools', id);
      const holder = draft.get('spools', holders.get(number));
      if (holder) {
        edit(draft, 'spools', holder.id, { spoolman: { ...holder.spoolman, id: spoolman.id } });
        holders.set(spoolman.id, holder.id).set(number, id);
      }
      const values = withImported(draft, 'spool', spoolman.extra, extra);
      edit(draft, 'spools', id, {
        spoolman: { ...spoolman, id: holder ? number : spoolman.id, extra: values },
      });
    }
    return accept(draft.settings.id);
  },
);
