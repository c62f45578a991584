/** What the Spoolman-compatible API needs to store beyond our own model. */
import { z } from 'zod';
import { input, managed, type RecordOf } from '../fields.ts';
import { Count, Mg } from '../quantities.ts';
import { line, requiredLine } from '../text.ts';

/** Kept exactly as the client sent it. A lone surrogate would not survive UTF-8, so replicas would diverge. */
const verbatim = (maximum: number) =>
  z
    .string()
    .max(maximum, `must be at most ${maximum} characters`)
    .refine((text) => text.isWellFormed(), 'must be well-formed Unicode');

export const Comment = verbatim(1_024);

export const FieldEntity = z.enum(['vendor', 'filament', 'spool']);
export type FieldEntity = z.infer<typeof FieldEntity>;
export const FieldKey = z.string().regex(/^[a-z0-9_]{1,64}$/, 'must be up to 64 of a-z, 0-9 and _');
/** JSON text, as the client sent it. */
export const FieldValue = verbatim(2_048);
export const MAX_EXTRA_FIELDS = 64;

/** A field that a client has defined. PrintRaft keeps its values, and never acts on them. */
export const ExtraField = z.object({
  entity: FieldEntity,
  key: FieldKey,
  name: requiredLine(128),
  order: z.int(),
  unit: requiredLine(16).nullable(),
  type: z.enum(['text', 'integer', 'integer_range', 'float', 'float_range', 'datetime', 'boolean', 'choice']),
  defaultValue: FieldValue.nullable(),
  choices: z.array(verbatim(128)).min(1).max(256).nullable(),
  isMultiple: z.boolean().nullable(),
});
export type ExtraField = Readonly<z.infer<typeof ExtraField>>;

export const extraFieldFields = {
  id: managed(FieldEntity),
  /** The fields, in the order in which they were defined. */
  fields: managed(z.array(ExtraField)),
};

export const ExtraValues = z.array(z.strictObject({ key: FieldKey, value: FieldValue }));

/** The settings that only clients use. Those that hold the extra fields are derived from `extraFields`. */
export const SettingKey = z.enum([
  'currency',
  'round_prices',
  'print_presets',
  'label_designs',
  'base_url',
  'locations',
  'locations_spoolorders',
  'dashboard_groups',
  'dashboard_spoolorders',
]);
/** JSON text. */
export const SettingValue = verbatim(65_535);
export const spoolmanSettingFields = { id: managed(SettingKey), value: managed(z.string().nullable()) };

/**
 * The original text of the fields that PrintRaft stores in a stricter form, by Spoolman's name for the field.
 * Clients get this text back for as long as it agrees with PrintRaft's field.
 */
export const Originals = z
  .strictObject({ comment: Comment, material: verbatim(64), hexes: verbatim(80) })
  .partial();
export type Originals = z.infer<typeof Originals>;

export const NG_PER_MG = 1_000_000;

export const SpoolExtras = z.strictObject({
  id: Count,
  deleted: z.boolean().meta({ description: 'Retired, and not even listed as archived.' }),
  lastUsedAt: z
    .number()
    .nullable()
    .meta({ description: 'The time of the last usage report, in epoch milliseconds.' }),
  weightUnknown: z.boolean().meta({
    description:
      'Added without a weight. Until it has one, remainingMg is 0 and totalMg is only the usual weight.',
  }),
  overdrawnMg: Count.meta({
    description: 'Reported as used while the spool was empty or of unknown weight.',
  }),
  remainderNg: z.int().meta({ description: 'Reported nanograms that have yet to add up to a milligram.' }),
  location: z.strictObject({ printer: z.string(), name: z.string() }).nullable().meta({
    description:
      "The location name that a printer's Spoolman client gave, kept while the spool stays in that printer.",
  }),
  originals: Originals,
  extra: ExtraValues,
});
export const NEW_SPOOL = {
  id: 0,
  deleted: false,
  lastUsedAt: null,
  weightUnknown: false,
  overdrawnMg: 0,
  remainderNg: 0,
  location: null,
  originals: {},
  extra: [],
};

/**
 * A diameter in µm. Spoolman takes diameters that our forms would reject as typing errors. Such a filament fits no
 * printer.
 */
export const AnyDiameter = z.int().min(1).max(100_000);
export const ColourDirection = z.enum(['coaxial', 'longitudinal']);
export const ExternalId = line(256);
export const FilamentExtras = z.strictObject({
  id: Count,
  vendor: Count.nullable().meta({
    description: "The vendor that a client chose. It applies while its name matches the filament's maker.",
  }),
  externalId: z.string(),
  originals: Originals,
  colourDirection: ColourDirection,
  extra: ExtraValues,
});
export const NEW_FILAMENT = {
  id: 0,
  vendor: null,
  externalId: '',
  originals: {},
  colourDirection: 'coaxial' as const,
  extra: [],
};

export const vendorFields = {
  /** See `vendorKey`. */
  id: managed(z.string()),
  spoolmanId: managed(Count),
  name: input(line(80)),
  note: input(Comment.default('')),
  /** The default for filaments that a Spoolman client adds. */
  emptyReelMg: input(Mg.nullable().default(null)),
  externalId: input(ExternalId.default('')),
  extra: managed(ExtraValues.default([])),
  createdAt: managed(z.number(), { unit: 'epochMs' }),
};

/** A Spoolman vendor. Every filament's maker has one. Clients can add more, whose names may be empty or repeated. */
export type Vendor = RecordOf<typeof vendorFields>;
