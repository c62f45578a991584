/** Formats stored values as field text. The inverse of the field parsers. */
import type { Decimal } from './values.ts';

/** Formats a number in the field's unit with the given decimal separator. Null becomes an empty string. */
export function numberText(value: number | null, decimal: Decimal, factor = 1): string {
  return value === null ? '' : String(value / factor).replace('.', decimal);
}

/**
 * If any item contains a comma, ends every item with a semicolon, which `list` then uses as the separator.
 */
export function listText(values: readonly string[]): string {
  return values.some((value) => value.includes(',')) ? `${values.join('; ')};` : values.join(', ');
}

/** Joins numbers with commas, or with semicolons if the decimal separator is a comma. */
export function numbersText(values: readonly number[], decimal: Decimal, factor = 1): string {
  return values.map((value) => numberText(value, decimal, factor)).join(decimal === ',' ? '; ' : ', ');
}

/** Formats seconds as `h:mm`, with a minimum of one minute. */
export function durationText(seconds: number): string {
  const minutes = Math.max(1, Math.round(seconds / 60));
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`;
}

/** Formats a timestamp for a `datetime-local` input, in local time. */
export function momentText(at: number): string {
  const date = new Date(at);
  const two = (number: number) => String(number).padStart(2, '0');
  const day = `${String(date.getFullYear()).padStart(4, '0')}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
  return `${day}T${two(date.getHours())}:${two(date.getMinutes())}`;
}
