/** What the Spoolman-compatible API needs to store beyond our own model. */
import { z } from 'zod';
import { input, managed, type RecordOf } from '../fields.ts';
import { Count, Mg } from '../quantities.ts';
import { line, Note, requiredLine } from '../text.ts';

export const FieldEntity = z.enum(['vendor', 'filament', 'spool']);
export type FieldEntity = z.infer<typeof FieldEntity>;
export const FieldKey = z.string().regex(/^[a-z0-9_]{1,64}$/, 'must be up to 64 of a-z, 0-9 and _');
/** JSON text, as the client sent it. */
export const FieldValue = z.string().max(2_048);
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
  choices: z.array(z.string().max(128)).min(1).max(256).nullable(),
  isMultiple: z.boolean().nullable(),
});
export type ExtraField = Readonly<z.infer<typeof ExtraField>>;

export const extraFieldFields = {
  id: managed(FieldEntity),
  /** In the order in which they were defined. */
  fields: managed(z.array(ExtraField)),
};

export const ExtraValues = z.array(z.strictObject({ key: FieldKey, value: FieldValue }));

export const SpoolExtras = z.strictObject({
  id: Count,
  deleted: z.boolean().meta({ description: 'Retired, and not even listed as archived.' }),
  lastUsedAt: z.number().nullable().meta({ description: 'The last report, in epoch milliseconds.' }),
  overdrawnMg: Count.meta({ description: 'Reported as used after the spool was empty.' }),
  location: z.strictObject({ printer: z.string(), name: z.string() }).nullable().meta({
    description: "What a printer's token calls the spool's place, while it stays in this connected printer.",
  }),
  extra: ExtraValues,
});
export const NEW_SPOOL = {
  id: 0,
  deleted: false,
  lastUsedAt: null,
  overdrawnMg: 0,
  location: null,
  extra: [],
};

export const ColourDirection = z.enum(['coaxial', 'longitudinal']);
export const ExternalId = line(256);
export const FilamentExtras = z.strictObject({
  id: Count,
  externalId: z.string(),
  colourDirection: ColourDirection,
  extra: ExtraValues,
});
export const NEW_FILAMENT = { id: 0, externalId: '', colourDirection: 'coaxial' as const, extra: [] };

export const vendorFields = {
  /** The name in lower case. */
  id: managed(z.string()),
  spoolmanId: managed(Count),
  name: input(requiredLine(80)),
  note: input(Note.default('')),
  /** The default for filaments that a Spoolman client adds. */
  emptyReelMg: input(Mg.nullable().default(null)),
  externalId: input(ExternalId.default('')),
  extra: managed(ExtraValues.default([])),
  createdAt: managed(z.number(), { unit: 'epochMs' }),
};

/** Every filament's maker has one. */
export type Vendor = RecordOf<typeof vendorFields>;
