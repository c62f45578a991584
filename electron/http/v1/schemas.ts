/** Request schemas for `/api/v1`. Weights are grams in the API and milligrams internally. */
import { z } from 'zod';
import { MAX_MG } from '#shared/domain/quantities.ts';
import { JOB_STATUSES, MATERIALS } from '#shared/domain/model.ts';
import { Id, requiredLine } from '#shared/domain/text.ts';
import { Consistency } from '../consistency.ts';

const MAX_GRAMS = MAX_MG / 1000;

/** Parses grams into whole milligrams. */
const Grams = z
  .number()
  .min(0.001, 'must be more than 0, at least 0.001 g')
  .max(MAX_GRAMS, `must be at most ${MAX_GRAMS} g`)
  .transform((grams) => Math.round(grams * 1000))
  .meta({ description: 'Grams, rounded to whole milligrams.' });

/** Parses a status case-insensitively. */
const Status = z
  .string()
  .transform((text) => JOB_STATUSES.find((status) => status.toLowerCase() === text.trim().toLowerCase()))
  .refine((status) => status !== undefined, `must be one of ${JOB_STATUSES.join(', ')}`)
  .meta({ description: `One of ${JOB_STATUSES.join(', ')} (case-insensitive).` });

const Type = z
  .string()
  .transform((text) => text.trim().toUpperCase())
  .pipe(z.enum(MATERIALS))
  .meta({ description: `One of ${MATERIALS.join(', ')} (case-insensitive).` });

export const PrinterBody = z.object({ id: Id, company: requiredLine(80), model: requiredLine(80) });

export const FilamentBody = z.object({
  id: Id,
  type: Type,
  color: requiredLine(80),
  total_weight_in_grams: Grams,
  /** Clamped to the total. */
  remaining_weight_in_grams: Grams,
});

export const JobBody = z.object({
  id: Id,
  printer_id: Id,
  filament_id: Id,
  filepath: requiredLine(1024),
  print_weight_in_grams: Grams,
});

export const StatusBody = z.object({ status: Status });

export const ReadQuery = z.object({ consistency: Consistency });
export const JobsQuery = ReadQuery.extend({ status: Status.optional() });
export const JobParams = z.object({ id: Id });

export const WriteHeaders = z.object({
  'idempotency-key': z
    .string()
    .regex(/^[\x20-\x7e]{1,64}$/, 'must be 1 to 64 printable ASCII characters')
    .optional()
    .meta({ description: 'A retry with the same key is applied only once and gets the first response.' }),
});
