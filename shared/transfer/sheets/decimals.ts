/** Formats and parses the numbers in cells, with local separators, units and currency signs. */
import { fileMessage } from '../../contract/file-issues.ts';
import type { DecimalMark } from '../../contract/import-export.ts';
import type { Unit } from '../../domain/fields.ts';
import { type CellFormat, type CellResult, fail, ok } from './cell-format.ts';
import { canBeIn, CURRENCY_SIGN } from './currencies.ts';

/** 12500 with 3 places → `12.5`. */
export function formatDecimal(value: number, places: number): string {
  const digits = String(Math.abs(value)).padStart(places + 1, '0');
  const whole = digits.slice(0, digits.length - places);
  const fraction = digits.slice(digits.length - places).replace(/0+$/, '');
  return `${value < 0 ? '-' : ''}${whole}${places > 0 && fraction !== '' ? `.${fraction}` : ''}`;
}

/** Undoes a spreadsheet's format on a number that names something: `1,901` and `1901.0` → `1901`. Other text stays. */
export const plainDigits = (cell: string): string =>
  /^(?:\d+|[1-9]\d{0,2}([.,'’\s])\d{3}(?:\1\d{3})*)(?:[.,]00?)?$/.test(cell)
    ? cell.replace(/[.,]00?$/, '').replace(/\D/g, '')
    : cell;

/** The stored unit of a number. `whole` covers counts, millimetres and degrees. */
export type Quantity = Exclude<Unit, 'epochMs'> | 'whole' | 'percent';

/** Decimal places between the unit of a cell and the stored unit. */
export const PLACES = { mg: 3, um: 3, mgPerCm3: 3, cents: 2, seconds: 0, whole: 0, percent: 3 } as const;

/** The units of each quantity, with their size relative to the first. */
const UNITS: Readonly<Record<Quantity, readonly (readonly [RegExp, number])[]>> = {
  mg: [
    [/^(?:g|gr|grams?|gramm)$/, 1],
    [/^(?:kgs?|kilos?|kilograms?)$/, 1_000],
    [/^mg$/, 0.001],
    [/^lbs?$/, 453.59237],
    [/^oz$/, 28.349523125],
  ],
  um: [[/^mm$/, 1]],
  mgPerCm3: [[/^g\/(?:cm\^?[3³]|cc|ml)$/, 1]],
  cents: [[CURRENCY_SIGN, 1]],
  seconds: [
    [/^(?:s|secs?|seconds)$/, 1],
    [/^(?:m|mins?|minutes)$/, 60],
    [/^(?:h|hrs?|hours?|std)$/, 3_600],
    [/^(?:d|days?)$/, 86_400],
  ],
  whole: [[/^(?:mm|°?c|[x×]|pcs|spools?|rolls?|stk\.?|stück)$/, 1]],
  percent: [
    [/^%$/, 1],
    [/^share$/, 100],
  ],
};

/** The size of a lower-case unit, or undefined if the quantity has no such unit. */
export const unitFactor = (quantity: Quantity, unit: string): number | undefined =>
  unit === '' ? 1 : UNITS[quantity].find(([pattern]) => pattern.test(unit))?.[1];

/** Longer than any real number. Checked first, to keep long input away from the regular expressions. */
const MAX_LENGTH = 40;

/** Splits `$ 1,299.00` or `20,- €` into its signed digits and its unit. */
function splitAmount(cell: string): Readonly<{ digits: string; unit: string }> | null {
  if (cell.length > MAX_LENGTH) return null;
  const parts = /^(\p{L}+\.|[^\d\s.,+-]*)\s*([+-]?[.,]?\d(?:[\d.,'’\s]*\d)?)(?:[.,][-–]+)?\s*(\D.*)?$/u.exec(
    cell,
  );
  const [, before = '', digits, after = ''] = parts ?? [];
  // `$19.99 USD` names its currency twice.
  if (digits === undefined || (before !== '' && after !== '' && !/\p{Sc}/u.test(before))) return null;
  return { digits, unit: (after || before).toLowerCase() };
}

const NOTATIONS = {
  point: /^([+-]?)(\d*|[1-9]\d{0,2}(?:[,'’\s]\d{3})+)(?:\.(\d+))?$/,
  comma: /^([+-]?)(\d*|[1-9]\d{0,2}(?:[.'’\s]\d{3})+)(?:,(\d+))?$/,
} as const;

/** A number whose separator could mark either decimals or thousands. */
const AMBIGUOUS = /^[+-]?[1-9]\d{0,2}[.,]\d{3}$/;

/** As a spreadsheet writes it, with a signed exponent: `1.2E+03`. Its separator is always the decimal mark. */
const SCIENTIFIC = /^[+-]?\d{1,20}(?:[.,]\d{1,20})?e[+-]\d{1,3}$/i;

/** The decimal mark of a cell that has only one sensible reading. Undefined if it has two, or no separator. */
export function provenMark(cell: string, quantity: Quantity, headerUnit: string): DecimalMark | undefined {
  if (SCIENTIFIC.test(cell)) return undefined;
  const { digits = '', unit = '' } = splitAmount(cell) ?? {};
  const isPoint = NOTATIONS.point.test(digits);
  if (isPoint !== NOTATIONS.comma.test(digits)) return isPoint ? 'point' : 'comma';
  if (!AMBIGUOUS.test(digits)) return undefined;
  const [written, other] = digits.includes('.')
    ? (['point', 'comma'] as const)
    : (['comma', 'point'] as const);
  switch (quantity) {
    case 'cents':
      // Money with a currency sign is not written with three decimals.
      return unit === '' ? undefined : other;
    case 'mg': {
      // Nothing weighs more than 100 kg.
      const grams = Number(digits.replace(/\D/g, '')) * (unitFactor(quantity, unit || headerUnit) ?? 1);
      return grams > 100_000 ? written : undefined;
    }
    case 'seconds':
    case 'whole':
      return undefined;
    default:
      return written;
  }
}

/** Parses `12.5`, `1.234,56 €` or `1 kg` to an integer in the stored unit. A cell's unit overrides the header's. */
export function parseAmount(cell: string, quantity: Quantity, format: CellFormat): CellResult<number> {
  if (cell.length > MAX_LENGTH)
    return fail(fileMessage('tooLarge', { cell: `${cell.slice(0, MAX_LENGTH)}…` }));
  if (SCIENTIFIC.test(cell)) {
    const value = Number(cell.replace(',', '.'));
    if (Math.abs(value) > Number.MAX_SAFE_INTEGER) return fail(fileMessage('tooLarge', { cell }));
    return parseAmount(value.toFixed(6), quantity, format);
  }
  const amount = splitAmount(cell);
  const factor = amount === null ? undefined : unitFactor(quantity, amount.unit || format.unit);
  if (amount === null || factor === undefined) return fail(fileMessage('notNumber', { cell }));
  const { currency } = format;
  const foreign = [amount.unit || format.unit, format.rowCurrency ?? ''].find(
    (sign) => quantity === 'cents' && currency !== undefined && !canBeIn(currency, sign),
  );
  // A longer text may be an address, in a row whose cells have shifted.
  if (foreign !== undefined && currency !== undefined)
    return fail(
      fileMessage('foreignPrice', { sign: foreign.length > 4 ? '?' : foreign.toUpperCase(), currency }),
    );
  const mark = provenMark(cell, quantity, format.unit) ?? format.decimal;
  if (mark === undefined && AMBIGUOUS.test(amount.digits))
    return fail(fileMessage('ambiguousNumber', { cell }));
  const [, sign, whole, decimals = ''] = NOTATIONS[mark ?? 'point'].exec(amount.digits) ?? [];
  if (whole === undefined) return fail(fileMessage('notNumber', { cell }));
  const fraction = decimals.replace(/0+$/, '');
  if (quantity === 'whole' && fraction !== '') return fail(fileMessage('notWhole', { cell }));
  // Longer fractions come from calculations and are rounded, but this may be a misread thousand.
  if (quantity === 'cents' && fraction.length === 3)
    return fail(fileMessage('tooManyDecimals', { cell, places: PLACES.cents }));
  const value = Math.round(Number(`0${whole.replace(/\D/g, '')}.${fraction}e${PLACES[quantity]}`) * factor);
  if (!Number.isSafeInteger(value)) return fail(fileMessage('tooLarge', { cell }));
  return ok(sign === '-' && value !== 0 ? -value : value);
}

/** Parses `2:30` (hours and minutes), `2:30:15`, `2h 30m` or a single amount to seconds. */
export function parseDuration(cell: string, format: CellFormat): CellResult<number> {
  const [, hours, minutes, seconds = 0] = /^(\d{1,4}):([0-5]\d)(?::([0-5]\d))?$/.exec(cell) ?? [];
  if (hours !== undefined) return ok(Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds));
  let total = 0;
  for (const part of /[a-z]$/i.test(cell) ? cell.split(/(?<=[a-z]) ?(?=\d)/i) : [cell]) {
    const read = parseAmount(part, 'seconds', format);
    if (!read.ok) return read;
    total += read.value ?? 0;
  }
  return ok(total);
}
