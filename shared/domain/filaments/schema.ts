import { z } from 'zod';
import { createSchema, input, managed, omitFields, type RecordOf } from '../fields.ts';
import { lowerCase, upperCase } from '../letter-case.ts';
import { Count, Density, Diameter, Mg, PositiveMg, Price, Temperature } from '../quantities.ts';
import { FilamentExtras, NEW_FILAMENT } from '../spoolman/schema.ts';
import { line, Note, requiredLine } from '../text.ts';

/** The materials that forms suggest. Any other name is valid too. */
export const MATERIALS = ['PLA', 'PETG', 'ABS', 'TPU', 'ASA', 'PC', 'PA', 'PP', 'PVA', 'HIPS'] as const;
export type Material = string;
/** Stored for a filament that came from Spoolman or its clients without a material. */
export const NO_MATERIAL = 'UNKNOWN';

/**
 * Stored in upper case, so `pla` equals `PLA`. The length is checked after conversion, which can lengthen the text
 * (ß becomes SS), so that a stored name is always valid input.
 */
export const MaterialName = z.string().transform(upperCase).pipe(requiredLine(40));

export const Hex = z
  .string()
  .regex(/^#[0-9a-fA-F]{6}$/, 'must be a colour like #1a2b3c')
  .transform(lowerCase);
const MoreHexes = z.array(Hex).max(7, 'must be at most 7 additional colours');

export const USUAL_DIAMETER_UM = 1_750;

/** Null or empty text means that the value is unknown. */
export const filamentFields = {
  id: managed(z.string(), { csv: ['ID', 'filament', 'filament id', 'filament_id'] }),
  maker: input(line(80).default(''), { csv: ['Maker', 'vendor', 'brand', 'manufacturer'] }),
  material: input(MaterialName, { csv: ['Material'] }),
  colour: input(requiredLine(80), { csv: ['Colour', 'color', 'colour name', 'color name'] }),
  /** `#rrggbb`. */
  hex: input(Hex.nullable().default(null), { csv: ['Hex', 'color hex', 'color_hex', 'colour hex'] }),
  /** The other colours of a multi-colour filament. */
  moreHexes: input(MoreHexes.default([]), { csv: ['Further hexes', 'multi_color_hexes', 'more hexes'] }),
  densityMgPerCm3: input(Density.nullable().default(null), {
    unit: 'mgPerCm3',
    csv: ['Density (g/cm³)', 'density', 'density (g/cm3)'],
  }),
  diameterUm: input(Diameter.default(USUAL_DIAMETER_UM), {
    unit: 'um',
    csv: ['Diameter (mm)', 'diameter', 'diameter_mm'],
  }),
  /** Price of one spool, in hundredths of the shop's currency. */
  priceCents: input(Price.nullable().default(null), { unit: 'cents', csv: ['Price', 'price per spool'] }),
  /** Weight of the filament on a full spool, without the reel. */
  netMg: input(PositiveMg.nullable().default(null), {
    unit: 'mg',
    csv: ['Full spool (g)', 'weight', 'net weight', 'full_spool_g', 'weight_g'],
  }),
  emptyReelMg: input(Mg.nullable().default(null), {
    unit: 'mg',
    csv: ['Empty reel (g)', 'spool weight', 'spool_weight', 'empty_reel_g'],
  }),
  nozzleC: input(Temperature.nullable().default(null), {
    csv: ['Nozzle (°C)', 'nozzle', 'settings_extruder_temp', 'nozzle_c'],
  }),
  bedC: input(Temperature.nullable().default(null), {
    csv: ['Bed (°C)', 'bed', 'settings_bed_temp', 'bed_c'],
  }),
  /** Suggests reordering when unreserved stock falls below this; null turns that off. */
  reorderBelowMg: input(PositiveMg.nullable().default(null), {
    unit: 'mg',
    csv: ['Reorder below (g)', 'reorder below', 'reorder_below_g'],
  }),
  article: input(line(80).default(''), { csv: ['Article', 'article number', 'article_number', 'sku'] }),
  note: input(Note.default(''), { csv: ['Note', 'comment', 'notes'] }),

  retired: managed(z.boolean().default(false), { csv: ['Retired', 'archived'] }),
  spools: managed(Count.default(0), {
    description: 'Number of spools that are not retired.',
    derived: true,
    csv: ['Spools'],
    exportOnly: true,
  }),
  ordered: managed(z.strictObject({ spools: Count, at: z.number() }).nullable().default(null), {
    description: 'The last order from the supplier. Spools that are added after it count as arrived.',
  }),
  spoolman: managed(FilamentExtras.default(NEW_FILAMENT), {
    description: 'Fields that only Spoolman clients use.',
    derived: true,
  }),
  createdAt: managed(z.number(), {
    unit: 'epochMs',
    csv: ['Created (UTC)', 'created', 'registered'],
    exportOnly: true,
  }),
};

/** A product that the shop buys. `findProduct` defines when two are the same. */
export type Filament = RecordOf<typeof filamentFields>;

/** The material is fixed when the filament is created. */
export const editableFilamentFields = omitFields(filamentFields, 'material');

/** The description of a filament that may not exist yet. */
export const Product = createSchema(filamentFields).omit({ id: true });
export type Product = z.output<typeof Product>;
