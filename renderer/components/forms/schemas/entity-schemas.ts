/**
 * Form schemas, which parse field text into command bodies. Validation rules come from the contract; this
 * adds only the parsing, which depends on the decimal separator.
 */
import { z } from 'zod';
import { Commands } from '#shared/domain/commands.ts';
import { printerEjectionFields } from '#shared/domain/ejection/schema.ts';
import { fieldNames, omitFields } from '#shared/domain/fields.ts';
import { filamentFields } from '#shared/domain/filaments/schema.ts';
import { printerFields } from '#shared/domain/printers/schema.ts';
import { editableSpoolFields } from '#shared/domain/spools/schema.ts';
import { Id, line } from '#shared/domain/text.ts';
import { formSchema } from '../entity-form.ts';
import { amount, type DecimalSeparator, grams, optionalId, WHOLE } from '../parse-input.ts';
import type { Values } from '../resolver.ts';

const spool = Commands['spool.create'].shape;
const text = z.string();

/** Plate clearing has a dialog of its own, and pausing on an alarm is in the printer's menu. */
export const printerFormFields = omitFields(
  printerFields,
  'pauseOnAlarm',
  ...fieldNames(printerEjectionFields),
);

export function printerSchemas(decimal: DecimalSeparator) {
  const printerEdit = formSchema(printerFormFields, decimal);
  const printerCreate = printerEdit.extend({ id: optionalId });
  /** A connected printer tells its maker and model. */
  const printerConnect = printerCreate.extend({ maker: line(80), model: line(80) });
  return { printerEdit, printerCreate, printerConnect };
}

export function filamentSchemas(decimal: DecimalSeparator) {
  return {
    filamentEdit: formSchema(filamentFields, decimal),
  };
}

/** A spool's tag comes from imports, the API or a printer; the forms do not offer it. */
export const spoolFormFields = omitFields(editableSpoolFields, 'tag');

/** Empty means a full spool. */
const remaining = text.transform((typed) => (typed.trim() === '' ? undefined : typed));
const weighing = { note: Commands['spool.weigh'].shape.note.unwrap() };

/** `to` is `PRINTER/SLOT` for a printer slot, or empty for a shelf. */
export const spoolMove = z
  .object({ to: text, location: spool.location.unwrap() })
  .transform(({ to, location }) => {
    const at = to.lastIndexOf('/');
    if (at < 0) return { printer: null, slot: null, location };
    return { printer: to.slice(0, at), slot: Number(to.slice(at + 1)), location: '' };
  });

const weightOf = <W extends object>({ withReel: _, ...weight }: W & { withReel: string }) => weight;

export function spoolSchemas(decimal: DecimalSeparator) {
  const spoolEdit = formSchema(spoolFormFields, decimal);
  const product = formSchema(filamentFields, decimal).pick({
    maker: true,
    colour: true,
    hex: true,
    material: true,
  });
  const spools = {
    id: optionalId,
    remainingMg: remaining.pipe(grams(spool.remainingMg, decimal).optional()),
    location: spool.location.unwrap(),
    count: amount(spool.count.unwrap(), WHOLE, decimal),
    ...spoolEdit.shape,
  };
  /** Spools of the chosen filament, or else of the one that is described. */
  const spoolCreate = z
    .preprocess(
      (values: Values) => ({ ...values, isNew: values.filament === '' }),
      z.discriminatedUnion('isNew', [
        z
          .object({ isNew: z.literal(false), filament: Id, ...spools })
          .transform(({ isNew: _, filament, ...rest }) => ({ ...rest, filament: { id: filament } })),
        z
          .object({ isNew: z.literal(true), ...product.shape, ...spools })
          .transform(({ isNew: _, maker, material, colour, hex, ...rest }) => ({
            ...rest,
            filament: { product: { maker, material, colour, hex, priceCents: rest.priceCents } },
          })),
      ]),
    )
    .transform((body) => ({ ...body, remainingMg: body.remainingMg ?? body.totalMg }));
  /** The scale reading. */
  const spoolWeight = grams(spool.remainingMg, decimal);
  const net = z.object({ withReel: z.literal(''), remainingMg: spoolWeight, ...weighing });
  const gross = z.object({ withReel: z.literal('yes'), grossMg: spoolWeight, ...weighing });
  const reel = { emptyReelMg: grams(spool.emptyReelMg.unwrap().unwrap(), decimal) };
  /** The `withReel` checkbox selects gross or net weight; the other field is ignored. */
  const spoolWeigh = z.discriminatedUnion('withReel', [net, gross]).transform(weightOf);
  /** Also asks for the empty reel weight, for spools without one on record. */
  const spoolWeighReel = z.discriminatedUnion('withReel', [net, gross.extend(reel)]).transform(weightOf);
  return { spoolCreate, spoolEdit, spoolWeight, spoolWeigh, spoolWeighReel };
}
