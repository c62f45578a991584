/** What the Spoolman-compatible API needs to store beyond our own model. */
import { z } from 'zod';
import { input, managed, type RecordOf } from '../fields.ts';
import { Count, Mg } from '../quantities.ts';
import { line, Note, requiredLine } from '../text.ts';

export const SpoolExtras = z.strictObject({
  id: Count,
  deleted: z.boolean().meta({ description: 'Retired, and not even listed as archived.' }),
  lastUsedAt: z.number().nullable().meta({ description: 'The last report, in epoch milliseconds.' }),
  overdrawnMg: Count.meta({ description: 'Reported as used after the spool was empty.' }),
});
export const NEW_SPOOL = { id: 0, deleted: false, lastUsedAt: null, overdrawnMg: 0 };

export const ColourDirection = z.enum(['coaxial', 'longitudinal']);
export const ExternalId = line(256);
export const FilamentExtras = z.strictObject({
  id: Count,
  externalId: z.string(),
  colourDirection: ColourDirection,
});
export const NEW_FILAMENT = { id: 0, externalId: '', colourDirection: 'coaxial' } as const;

export const vendorFields = {
  /** The name in lower case. */
  id: managed(z.string()),
  spoolmanId: managed(Count),
  name: input(requiredLine(80)),
  note: input(Note.default('')),
  /** The default for filaments that a Spoolman client adds. */
  emptyReelMg: input(Mg.nullable().default(null)),
  externalId: input(ExternalId.default('')),
  createdAt: managed(z.number(), { unit: 'epochMs' }),
};

/** Every filament's maker has one. */
export type Vendor = RecordOf<typeof vendorFields>;
