/**
 * Translates Spoolman's request bodies to commands. An absent field is kept and null clears it. Each function throws
 * InvalidRequest or HttpError.
 */
import { z } from 'zod';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { omitUndefined } from '#shared/domain/fields.ts';
import { MaterialName, NO_MATERIAL } from '#shared/domain/filaments/schema.ts';
import type { Filament, Shop, Spool } from '#shared/domain/model.ts';
import { Density, MAX_MG, Mg, PositiveMg, Price, Temperature, Timestamp } from '#shared/domain/quantities.ts';
import {
  AnyDiameter,
  ColourDirection,
  Comment,
  ExternalId,
  FieldValue,
  NG_PER_MG,
  Originals,
  type Vendor,
} from '#shared/domain/spoolman/schema.ts';
import { line, requiredLine } from '#shared/domain/text.ts';
import { HttpError } from '../../errors.ts';
import { Extra, extraEdit, plainSpoolField } from './extra-fields.ts';
import { NO_NAME, toHexes, toLine, toMaterial, toNote } from './originals.ts';
import { parse, Time } from './validation.ts';
import { filamentOf, FILAMENTS, findById, locationOf, mgPerMm, VENDORS } from './views.ts';

export type Report = Extract<InternalCommand, { type: 'spoolman.use' }>;

/** Spoolman also accepts numbers in strings, which Home Assistant's templates produce. */
const Numeric = z.preprocess(
  (value) => (typeof value === 'string' && value.trim() !== '' ? Number(value) : value),
  z.number(),
);
export const Integer = Numeric.pipe(z.int());
const scaled = (stored: z.ZodNumber, by = 1_000) =>
  Numeric.transform((value) => Math.round(value * by)).pipe(stored);
const text = (stored: z.ZodType<string, string>, unset = '') =>
  z
    .string()
    .nullable()
    .transform((value) => toLine(value ?? '') || unset)
    .pipe(stored);

const Weight = scaled(Mg).nullable();
const Money = scaled(Price, 100).nullable();
const Moment = Time.pipe(Timestamp).nullable();
const original = (schema: z.ZodString) => schema.nullable().transform((value) => value ?? '');
const hexes = (pattern: RegExp, message: string) =>
  original(z.string().regex(pattern, message)).transform((list) => list.replaceAll('#', '').toUpperCase());

const common = { comment: original(Comment), extra: Extra };

/** The note for a comment, and the comment if the note does not hold all of it. */
function splitComment(comment: string | undefined) {
  const note = comment === undefined ? undefined : toNote(comment);
  return { note, comment: note === comment ? note && '' : comment };
}

const VendorBody = z
  .object({ ...common, name: line(80), empty_spool_weight: Weight, external_id: text(ExternalId) })
  .partial();
const NewVendor = VendorBody.required({ name: true });

export function saveVendor(input: unknown, shop: Shop, vendor?: Vendor): InternalCommand {
  const body = parse(VendorBody, input);
  const fields = {
    note: body.comment,
    emptyReelMg: body.empty_spool_weight,
    externalId: body.external_id,
    extra: extraEdit(shop, 'vendor', body.extra),
  };
  return vendor === undefined
    ? { ...fields, type: 'spoolman.addVendor', name: parse(NewVendor, input).name }
    : { ...fields, type: 'spoolman.updateVendor', vendor: vendor.spoolmanId, name: body.name };
}

const FilamentBody = z
  .object({
    ...common,
    name: text(line(80), NO_NAME),
    vendor_id: Integer.nullable(),
    material: original(Originals.shape.material.unwrap()).refine(
      (name) => MaterialName.safeParse(toMaterial(name)).success,
      'must be at most 40 characters',
    ),
    price: Money,
    density: scaled(Density),
    diameter: scaled(AnyDiameter),
    weight: scaled(PositiveMg).nullable(),
    spool_weight: Weight,
    article_number: text(line(80)),
    settings_extruder_temp: scaled(Temperature, 1).nullable(),
    settings_bed_temp: scaled(Temperature, 1).nullable(),
    color_hex: hexes(/^(#?([\da-f]{2}){3,4})?$/i, 'must be a colour like FF0000'),
    multi_color_hexes: hexes(
      /^((#?([\da-f]{2}){3,4}(,(?!$)|$)){2,8})?$/i,
      'must be 2 to 8 colours like FF0000',
    ),
    multi_color_direction: ColourDirection.nullable(),
    external_id: text(ExternalId),
  })
  .partial();
const NewFilament = FilamentBody.required({ density: true, diameter: true });

const Colours = z
  .object({ color_hex: z.unknown(), multi_color_hexes: z.unknown(), multi_color_direction: z.unknown() })
  .partial()
  .refine(
    (body) => !(body.color_hex && body.multi_color_hexes),
    'Cannot specify both color_hex and multi_color_hexes.',
  )
  .refine(
    (body) => Boolean(body.multi_color_hexes) === Boolean(body.multi_color_direction),
    'Specify both multi_color_hexes and multi_color_direction, or neither.',
  );

export function saveFilament(input: unknown, shop: Shop, filament?: Filament): InternalCommand {
  const body = parse(filament ? FilamentBody : NewFilament, input);
  parse(Colours, body);
  const vendor = typeof body.vendor_id === 'number' ? findById(VENDORS, shop, body.vendor_id) : undefined;
  const { color_hex: single, multi_color_hexes: multi, material } = body;
  // Clearing the field that is not in use leaves the colour as it is.
  const list = multi || single || (filament?.moreHexes.length ? multi : single);
  const colours = list === undefined ? undefined : toHexes(list);
  const { note, comment } = splitComment(body.comment);
  const fields = {
    vendor: body.vendor_id,
    colour: body.name,
    material: material === undefined ? undefined : toMaterial(material),
    priceCents: body.price,
    densityMgPerCm3: body.density,
    diameterUm: body.diameter,
    netMg: body.weight,
    emptyReelMg: body.spool_weight,
    article: body.article_number,
    note,
    nozzleC: body.settings_extruder_temp,
    bedC: body.settings_bed_temp,
    hex: colours && (colours[0] ?? null),
    moreHexes: colours?.slice(1),
    originals:
      (comment ?? material ?? list) === undefined
        ? undefined
        : omitUndefined({ comment, material, hexes: list }),
    colourDirection: body.multi_color_direction ?? undefined,
    externalId: body.external_id,
    extra: extraEdit(shop, 'filament', body.extra),
  };
  if (filament) return { ...fields, type: 'spoolman.updateFilament', id: filament.id };
  return {
    ...fields,
    type: 'spoolman.addFilament',
    colour: body.name ?? NO_NAME,
    material: fields.material ?? NO_MATERIAL,
    emptyReelMg: body.spool_weight ?? vendor?.emptyReelMg,
  };
}

const SpoolBody = z
  .object({
    ...common,
    filament_id: Integer,
    first_used: Moment,
    last_used: Moment,
    price: Money,
    initial_weight: Weight,
    spool_weight: Weight,
    remaining_weight: Weight,
    used_weight: Weight,
    location: text(line(80)),
    lot_nr: text(line(80)),
    archived: z.union([z.boolean(), z.stringbool()]),
  })
  .partial();
const NewSpool = SpoolBody.required({ filament_id: true });

export function saveSpool(input: unknown, shop: Shop, spool?: Spool): InternalCommand {
  const body = parse(SpoolBody, input);
  const { note, comment } = splitComment(body.comment);
  const fields = {
    openedAt: body.first_used,
    lastUsedAt: body.last_used,
    priceCents: body.price,
    totalMg: body.initial_weight || undefined,
    emptyReelMg: body.spool_weight,
    remainingMg: body.remaining_weight ?? undefined,
    usedMg: body.used_weight ?? undefined,
    // Sending back the printer's name must not unload the spool.
    location: spool && body.location === locationOf(spool, shop) ? undefined : body.location,
    lot: body.lot_nr,
    note,
    originals: comment === undefined ? undefined : { comment },
    archived: body.archived,
    extra: extraEdit(shop, 'spool', body.extra),
  };
  if (fields.remainingMg !== undefined && fields.usedMg !== undefined)
    throw new HttpError(400, 'Only specify either remaining_weight or used_weight.');
  const filament = body.filament_id === undefined ? undefined : findById(FILAMENTS, shop, body.filament_id);
  const hasTotal = fields.totalMg ?? filament?.netMg ?? spool?.spoolman.weightUnknown === false;
  const command: InternalCommand = spool
    ? { ...fields, type: 'spoolman.updateSpool', id: spool.id, filament: filament?.id }
    : {
        ...fields,
        type: 'spoolman.addSpool',
        filament: findById(FILAMENTS, shop, parse(NewSpool, input).filament_id).id,
      };
  if (fields.remainingMg !== undefined && !hasTotal)
    throw new HttpError(400, 'remaining_weight needs an initial_weight, or a filament with a weight.');
  return command;
}

const Use = z.object({
  use_weight: Numeric.nullable().default(null),
  use_length: Numeric.nullable().default(null),
});

export function reportUse(input: unknown, shop: Shop, spool: Spool): Report {
  const { use_weight: grams, use_length: mm } = parse(Use, input);
  if (grams !== null && mm !== null)
    throw new HttpError(400, 'Only specify either use_weight or use_length.');
  if (grams === null && mm === null)
    throw new HttpError(400, 'Either use_weight or use_length must be specified.');
  const exactMg = (grams ?? 0) * 1_000 + (mm ?? 0) * mgPerMm(filamentOf(spool, shop));
  const mg = Math.floor(exactMg);
  if (Math.abs(mg) > MAX_MG) throw new HttpError(400, 'The amount must be at most 100 kg.');
  return {
    type: 'spoolman.use',
    id: spool.id,
    mg,
    ng: Math.round((exactMg - mg) * NG_PER_MG),
    isLength: mm !== null,
  };
}

const Measurement = z.object({ weight: scaled(Mg) });

/** As in Spoolman, a reel of unknown weight weighs nothing, and more than the initial weight replaces that. */
export function measure(input: unknown, shop: Shop, spool: Spool): InternalCommand {
  const reelMg = spool.emptyReelMg ?? filamentOf(spool, shop).emptyReelMg ?? 0;
  const remainingMg = Math.max(0, parse(Measurement, input).weight - reelMg);
  if (spool.spoolman.weightUnknown) throw new HttpError(400, 'Initial weight is not set.');
  const now = Date.now();
  return {
    type: 'spoolman.updateSpool',
    id: spool.id,
    remainingMg,
    totalMg: remainingMg > spool.totalMg ? remainingMg : undefined,
    measured: true,
    openedAt: spool.openedAt ?? now,
    lastUsedAt: now,
  };
}

const Name = z.string().min(1);
const Renaming = z.object({ value: Name, new_value: Name });
const NewName = z.object({ name: Name });
/** Spoolman's limit for a new name. Ours is higher, so an old name may be longer. */
const Locations = z.object({ from: requiredLine(80), to: requiredLine(64) });
const Values = z.object({ from: FieldValue, to: FieldValue });

export const renameLocation = (shop: Shop, location: string, input: unknown) =>
  renameValue(shop, 'location', { value: location, new_value: parse(NewName, input).name });

/** @param field `location`, or like `extra.shelf` */
export function renameValue(shop: Shop, field: string, input: unknown): InternalCommand {
  const { value: from, new_value: to } = parse(Renaming, input);
  const key = field === 'location' ? null : plainSpoolField(shop, field).key;
  const names =
    key === null
      ? Locations.safeParse({ from, to })
      : Values.safeParse({ from: JSON.stringify(from), to: JSON.stringify(to) });
  if (!names.success)
    throw new HttpError(400, `The value ${names.error.issues[0]?.message ?? 'is invalid'}.`);
  return key === null
    ? { ...names.data, type: 'spoolman.renameLocation' }
    : { ...names.data, type: 'spoolman.renameValue', key };
}
