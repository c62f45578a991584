/** Schemas for the quantities in commands: integers in a fixed unit, within plausible bounds. */
import { z } from 'zod';

const integer = (unit: string) => z.int(`must be a whole number of ${unit}`);
const between = (unit: string, minimum: number, maximum: number) =>
  integer(unit)
    .min(minimum, `must be at least ${minimum} ${unit}`)
    .max(maximum, `must be at most ${maximum} ${unit}`);
const count = (singular: string, plural: string, maximum: number) =>
  integer(plural)
    .min(1, `must be at least 1 ${singular}`)
    .max(maximum, `must be at most ${maximum} ${plural}`);

/** 100 kg: more than any spool or print, and small enough for sums to stay exact as doubles. */
export const MAX_MG = 100_000_000;
const mg = integer('milligrams').max(MAX_MG, 'must be at most 100 kg');
export const PositiveMg = mg.min(1, 'must be more than 0');
export const Mg = mg.min(0, 'must not be negative');

/** Covers everything from foaming (0.3 g/cm³) to metal-filled filament. */
export const Density = between('mg/cm³', 100, 20_000);
export const Diameter = between('µm', 500, 5_000);
export const Nozzle = between('µm', 50, 5_000);
export const Length = between('mm', 1, 10_000);
export const Temperature = between('°C', 0, 600);
export const MAX_PRICE = 1_000_000_000;
export const Price = integer('hundredths').min(0, 'must not be negative').max(MAX_PRICE, 'is too high');
export const Percent = z.number().min(0, 'must not be negative').max(100, 'must be at most 100');
export const Currency = z.string().regex(/^[A-Z]{3}$/, 'must be a currency code like USD');
export const Watts = between('watts', 0, 100_000);
export const Seconds = count('second', 'seconds', 10_000_000);
export const MAX_COPIES = 10_000;
export const Copies = count('copy', 'copies', MAX_COPIES);
const upTo = (maximum: number) =>
  z.int('must be a whole number').min(1, 'must be at least 1').max(maximum, `must be at most ${maximum}`);
export const MAX_PARTS = 1_000_000;
export const Parts = upTo(MAX_PARTS);
export const StockCount = z
  .int('must be a whole number')
  .min(0, 'must not be negative')
  .max(1_000_000, 'must be at most 1000000');
export const PlateIndex = upTo(10_000);
/** Hours or days between two completions of a maintenance task. */
export const Interval = upTo(100_000);
export const Spools = count('spool', 'spools', 500);
export const Slots = count('slot', 'slots', 64);
export const Priority = z
  .int('must be a whole number')
  .min(-9, 'must be from -9 to 9')
  .max(9, 'must be from -9 to 9');

/** 2200-01-01 UTC. Any later date is a typo. */
const MAX_TIMESTAMP = 7_258_118_400_000;
export const Timestamp = integer('milliseconds')
  .min(0, 'must be in 1970 or later')
  .max(MAX_TIMESTAMP, 'must be before the year 2200');

/** A count or amount that handlers maintain, so input limits do not apply. */
export const Count = z.int().nonnegative();

/**
 * Overrides the check for implausible weights. Only the API reads this field, since forms and imports ask the
 * person directly.
 */
export const AnyWeight = z.boolean().optional().meta({
  description: 'Saves a weight that is probably a slip, such as a spool of 1 g, or 9,700 g left of 1,000 g.',
});
