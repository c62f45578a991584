/** Parses field text into command values. All form values are text. */
import { z } from 'zod';
import { Id } from '#shared/domain/text.ts';
import { parseZonedTime } from '#shared/i18n/zoned-time.ts';
import { clamp } from '#shared/lib/numbers.ts';

/** An optional id. The shop generates one if it is blank. */
export const optionalId = z
  .string()
  .transform((text) => (text.trim() === '' ? undefined : text))
  .pipe(Id.optional());

/** A number with up to three decimals, point or comma. */
const NUMBER = /^-?\d+(?:[.,]\d{0,3})?$/;

/** The locale's decimal separator. */
export type DecimalSeparator = '.' | ',';
/** Matches input whose separator could mean thousands or decimals, such as `1.000` in German. */
const AMBIGUOUS: Readonly<Record<DecimalSeparator, RegExp>> = {
  '.': /^-?[1-9]\d{0,2},\d{3}$/,
  ',': /^-?[1-9]\d{0,2}\.\d{3}$/,
};

/**
 * A display unit. `factor` converts it to the stored unit; `example` selects the sample value in error
 * messages.
 */
export type Unit = Readonly<{ factor: number; example: Example }>;
type Example = 'grams' | 'millimetres' | 'density' | 'money' | 'whole';
export const GRAMS: Unit = { factor: 1_000, example: 'grams' };
export const MILLIMETRES: Unit = { factor: 1_000, example: 'millimetres' };
export const DENSITY: Unit = { factor: 1_000, example: 'density' };
export const MONEY: Unit = { factor: 100, example: 'money' };
export const WHOLE: Unit = { factor: 1, example: 'whole' };

/** Form-specific validation issues, localised by `formatIssue`. */
export type Reason =
  | Readonly<{ reason: 'empty' | 'duration' | 'moment' | 'date' }>
  | Readonly<{ reason: 'number' | 'numbers'; example: Example }>
  | Readonly<{ reason: 'twoWays'; typed: string }>;

/** Returns the number in its stored unit, or the reason it is invalid. */
function parseNumber(text: string, { factor, example }: Unit, decimal: DecimalSeparator): number | Reason {
  const trimmed = text.trim();
  if (trimmed === '') return { reason: 'empty' };
  if (AMBIGUOUS[decimal].test(trimmed)) return { reason: 'twoWays', typed: trimmed };
  if (!NUMBER.test(trimmed)) return { reason: 'number', example };
  const value = Number(trimmed.replace(',', '.')) * factor;
  // Clamp so the schema reports huge values as too large rather than as not a number.
  const clamped = clamp(value, Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
  // Measurements are rounded; a fractional count is left to fail validation.
  return factor === 1 ? clamped : Math.round(clamped);
}

const addCustomIssue = (context: z.RefinementCtx, reason: Reason) =>
  context.addIssue({ code: 'custom', params: reason });

/** Reports a nested schema's first issue on the field itself, since sub-paths have no input. */
function forwardIssue(context: z.RefinementCtx, { issues: [first] }: z.ZodError): void {
  if (first) context.addIssue({ ...first, path: [] });
}

/** Parses a number, converts it to the stored unit and validates it with `schema`. */
export function amount<S extends z.ZodType<number, number>>(
  schema: S,
  unit: Unit,
  decimal: DecimalSeparator,
) {
  return z
    .string()
    .transform((text, context) => {
      const value = parseNumber(text, unit, decimal);
      if (typeof value === 'number') return value;
      addCustomIssue(context, value);
      return z.NEVER;
    })
    .pipe(schema);
}

/** Parses a non-negative weight in grams. */
export function grams<S extends z.ZodType<number, number>>(schema: S, decimal: DecimalSeparator) {
  return z
    .string()
    .refine((text) => !text.trim().startsWith('-'), {
      params: { reason: 'number', example: GRAMS.example } satisfies Reason,
    })
    .pipe(amount(schema, GRAMS, decimal));
}

/** Parses blank text as null and anything else with `schema`. */
export function blankAsNull<T>(schema: z.ZodType<T, string> | z.ZodType<T, string | null>) {
  return z.string().transform((text, context): T | null => {
    const trimmed = text.trim();
    if (trimmed === '') return null;
    const parsed = schema.safeParse(trimmed);
    if (parsed.success) return parsed.data;
    forwardIssue(context, parsed.error);
    return z.NEVER;
  });
}

/** Parses a comma- or semicolon-separated list. */
export function list<S extends z.ZodType>(schema: S) {
  return z.string().transform((text, context): z.output<S> => {
    const parsed = schema.safeParse(splitItems(text, text.includes(';') ? ';' : ','));
    if (parsed.success) return parsed.data;
    forwardIssue(context, parsed.error);
    return z.NEVER;
  });
}

/** Parses a list of numbers. With decimal commas, the separator is a semicolon or a comma plus a space. */
export function amounts<S extends z.ZodType>(schema: S, unit: Unit, decimal: DecimalSeparator) {
  return z.string().transform((text, context): z.output<S> => {
    const items = splitItems(text, text.includes(';') ? ';' : decimal === ',' ? /,\s+/ : ',').map((item) =>
      parseNumber(item, unit, decimal),
    );
    const invalid = items.find((item) => typeof item !== 'number');
    if (invalid !== undefined) {
      addCustomIssue(context, invalid.reason === 'number' ? { ...invalid, reason: 'numbers' } : invalid);
      return z.NEVER;
    }
    const parsed = schema.safeParse(items);
    if (parsed.success) return parsed.data;
    forwardIssue(context, parsed.error);
    return z.NEVER;
  });
}

const splitItems = (text: string, separator: string | RegExp) =>
  text
    .split(separator)
    .map((item) => item.trim())
    .filter((item) => item !== '');

const HOURS = /^(\d{1,4}):([0-5]\d)$/;

/** Parses `h:mm` into seconds. */
export function duration<S extends z.ZodType<number, number>>(schema: S) {
  return z
    .string()
    .transform((text, context) => {
      const [, hours, minutes] = HOURS.exec(text.trim()) ?? [];
      if (hours !== undefined && minutes !== undefined) return (Number(hours) * 60 + Number(minutes)) * 60;
      addCustomIssue(context, { reason: 'duration' });
      return z.NEVER;
    })
    .pipe(schema);
}

/** Parses a local date and time into epoch milliseconds. */
export function localDateTime<S extends z.ZodType<number, number>>(schema: S) {
  return z
    .string()
    .transform((text, context) => {
      const at = /^\d{4,}-\d\d-\d\dT\d\d:\d\d/.test(text) ? new Date(text).getTime() : Number.NaN;
      if (!Number.isNaN(at)) return at;
      addCustomIssue(context, { reason: 'moment' });
      return z.NEVER;
    })
    .pipe(schema);
}

/** Parses a date and time in a time zone into epoch milliseconds. A date alone means the end of that day. */
export function deadline<S extends z.ZodType<number, number>>(schema: S, timeZone: () => string) {
  return z
    .string()
    .transform((text, context) => {
      const at = parseZonedTime(text, timeZone(), 'end');
      if (at !== null) return at;
      addCustomIssue(context, { reason: 'date' });
      return z.NEVER;
    })
    .pipe(schema);
}
