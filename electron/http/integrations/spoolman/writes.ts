/**
 * Translates Spoolman's request bodies to commands. An absent field is kept and null clears it. Each function throws
 * InvalidRequest or HttpError.
 */
import { z } from 'zod';
import type { InternalCommand } from '../../../../shared/domain/commands.ts';
import { MaterialName } from '../../../../shared/domain/filaments/schema.ts';
import type { Filament, Shop, Spool } from '../../../../shared/domain/model.ts';
import {
  Density,
  Diameter,
  MAX_MG,
  Mg,
  PositiveMg,
  Price,
  Temperature,
  Timestamp,
} from '../../../../shared/domain/quantities.ts';
import { ColourDirection, ExternalId, type Vendor } from '../../../../shared/domain/spoolman/schema.ts';
import { line, Note, requiredLine } from '../../../../shared/domain/text.ts';
import { HttpError } from '../../errors.ts';
import { Extra, extraEdit } from './extra-fields.ts';
import { parse } from './validation.ts';
import {
  filamentOf,
  FILAMENTS,
  findById,
  locationOf,
  mgPerMm,
  NO_MATERIAL,
  NO_NAME,
  VENDORS,
} from './views.ts';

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
    .transform((value) => value?.replace(/[\t\r\n]+/g, ' ').trim() || unset)
    .pipe(stored);

const Weight = scaled(Mg).nullable();
const Money = scaled(Price, 100).nullable();
/** A time without an offset is UTC. Python writes a space instead of the `T`. */
const Time = z
  .string()
  .overwrite((time) => time.replace(' ', 'T'))
  .pipe(
    z.union([
      z.iso.datetime({ offset: true }),
      z.iso.date(),
      z.iso.datetime({ local: true }).transform((time) => `${time}Z`),
    ]),
  )
  .transform((time) => Date.parse(time))
  .pipe(Timestamp)
  .nullable();
/** Drops the alpha channel. */
const Hexes = z
  .string()
  .regex(/^(#?([\da-f]{2}){3,4}(,|$)){0,8}$/i, 'must be up to 8 colours like FF0000')
  .nullable()
  .transform((list) => (list?.match(/\w+/g) ?? []).map((hex) => `#${hex.slice(0, 6).toLowerCase()}`));

const common = { comment: text(Note), extra: Extra };

const VendorBody = z
  .object({ ...common, name: requiredLine(80), empty_spool_weight: Weight, external_id: text(ExternalId) })
  .partial();
const NewVendor = VendorBody.required({ name: true });

export function saveVendor(input: unknown, shop: Shop, vendor?: Vendor): InternalCommand {
  const body = parse(VendorBody, input);
  return {
    type: 'spoolman.saveVendor',
    maker: (vendor ?? parse(NewVendor, input)).name,
    name: body.name,
    note: body.comment,
    emptyReelMg: body.empty_spool_weight,
    externalId: body.external_id,
    extra: extraEdit(shop, 'vendor', body.extra),
  };
}

const FilamentBody = z
  .object({
    ...common,
    name: text(line(80), NO_NAME),
    vendor_id: Integer.nullable(),
    material: text(MaterialName, NO_MATERIAL),
    price: Money,
    density: scaled(Density),
    diameter: scaled(Diameter),
    weight: scaled(PositiveMg).nullable(),
    spool_weight: Weight,
    article_number: text(line(80)),
    settings_extruder_temp: scaled(Temperature, 1).nullable(),
    settings_bed_temp: scaled(Temperature, 1).nullable(),
    color_hex: Hexes,
    multi_color_hexes: Hexes,
    multi_color_direction: ColourDirection.nullable(),
    external_id: text(ExternalId),
  })
  .partial();
const NewFilament = FilamentBody.required({ density: true, diameter: true });

export function saveFilament(input: unknown, shop: Shop, filament?: Filament): InternalCommand {
  const body = parse(filament ? FilamentBody : NewFilament, input);
  const vendor = typeof body.vendor_id === 'number' ? findById(VENDORS, shop, body.vendor_id) : undefined;
  const { color_hex: single, multi_color_hexes: multi } = body;
  // Clearing the field that is not in use leaves the colour as it is.
  const hexes = [multi, single].find((list) => list?.length) ?? (filament?.moreHexes.length ? multi : single);
  const fields = {
    maker: body.vendor_id === null ? '' : vendor?.name,
    colour: body.name,
    material: body.material,
    priceCents: body.price,
    densityMgPerCm3: body.density,
    diameterUm: body.diameter,
    netMg: body.weight,
    emptyReelMg: body.spool_weight,
    article: body.article_number,
    note: body.comment,
    nozzleC: body.settings_extruder_temp,
    bedC: body.settings_bed_temp,
    hex: hexes && (hexes[0] ?? null),
    moreHexes: hexes?.slice(1),
    colourDirection: body.multi_color_direction ?? undefined,
    externalId: body.external_id,
    extra: extraEdit(shop, 'filament', body.extra),
  };
  if (filament) return { ...fields, type: 'spoolman.updateFilament', id: filament.id };
  return {
    ...fields,
    type: 'spoolman.addFilament',
    colour: body.name ?? NO_NAME,
    material: body.material ?? NO_MATERIAL,
    emptyReelMg: body.spool_weight ?? vendor?.emptyReelMg,
  };
}

const SpoolBody = z
  .object({
    ...common,
    filament_id: Integer,
    first_used: Time,
    last_used: Time,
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
    note: body.comment,
    archived: body.archived,
    extra: extraEdit(shop, 'spool', body.extra),
  };
  if (fields.remainingMg !== undefined && fields.usedMg !== undefined)
    throw new HttpError(400, 'Only specify either remaining_weight or used_weight.');
  const ourId = (filament: number) => findById(FILAMENTS, shop, filament).id;
  if (spool === undefined)
    return { ...fields, type: 'spoolman.addSpool', filament: ourId(parse(NewSpool, input).filament_id) };
  const filament = body.filament_id === undefined ? undefined : ourId(body.filament_id);
  return { ...fields, type: 'spoolman.updateSpool', id: spool.id, filament };
}

const Use = z.object({
  use_weight: Numeric.nullable().default(null),
  use_length: Numeric.nullable().default(null),
});

export function reportUse(input: unknown, shop: Shop, spool: Spool): InternalCommand {
  const { use_weight: grams, use_length: mm } = parse(Use, input);
  if (grams !== null && mm !== null)
    throw new HttpError(400, 'Only specify either use_weight or use_length.');
  if (grams === null && mm === null)
    throw new HttpError(400, 'Either use_weight or use_length must be specified.');
  const mg = Math.round((grams ?? 0) * 1_000 + (mm ?? 0) * mgPerMm(filamentOf(spool, shop)));
  if (Math.abs(mg) > MAX_MG) throw new HttpError(400, 'The amount must be at most 100 kg.');
  return { type: 'spoolman.use', id: spool.id, mg };
}

const Measurement = z.object({ weight: scaled(Mg) });

/** As in Spoolman, a reel of unknown weight weighs nothing. */
export function measure(input: unknown, shop: Shop, spool: Spool): InternalCommand {
  const reelMg = spool.emptyReelMg ?? filamentOf(spool, shop).emptyReelMg ?? 0;
  const remainingMg = Math.max(0, parse(Measurement, input).weight - reelMg);
  const now = Date.now();
  return {
    type: 'spoolman.updateSpool',
    id: spool.id,
    remainingMg,
    openedAt: spool.openedAt ?? now,
    lastUsedAt: now,
  };
}
