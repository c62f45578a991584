/** Schemas for values that a printer may omit or garble. Each yields null rather than failing the whole report. */
import { z } from 'zod';
import { MAX_STATUS_TEXT } from '#shared/contract/printer-status.ts';

export const orNull = <T>(schema: z.ZodType<T>) => schema.nullable().default(null).catch(null);

export const Text = orNull(z.string().transform((text) => text.slice(0, MAX_STATUS_TEXT) || null));
export const Degrees = orNull(z.number());
export const Seconds = orNull(z.number().nonnegative());
/** Converts a percentage to a fraction. */
export const Progress = orNull(
  z
    .number()
    .nonnegative()
    .transform((percent) => Math.min(percent / 100, 1)),
);
/** Converts millimetres to micrometres. */
export const Nozzle = orNull(
  z
    .number()
    .min(0.05)
    .max(5)
    .transform((mm) => Math.round(mm * 1000)),
);
export const Positive = orNull(z.number().positive());
