/** Formats stored values as field text. The inverse of the field parsers. */
import type { DecimalSeparator } from './parse-input.ts';

/** Formats a number in the field's unit with the given decimal separator. Null becomes an empty string. */
export function formatNumberInput(value: number | null, decimal: DecimalSeparator, factor = 1): string {
  return value === null ? '' : String(value / factor).replace('.', decimal);
}

/** Writes 450 cents as `4.50`, and 400 as `4`. */
export function formatPriceInput(cents: number | null, decimal: DecimalSeparator): string {
  return formatNumberInput(cents, decimal, 100).replace(/[.,]\d$/, '$&0');
}

/**
 * If any item contains a comma, ends every item with a semicolon, which `list` then uses as the separator.
 */
export function formatListInput(values: readonly string[]): string {
  return values.some((value) => value.includes(',')) ? `${values.join('; ')};` : values.join(', ');
}

/** Joins numbers with commas, or with semicolons if the decimal separator is a comma. */
export function formatNumberListInput(
  values: readonly number[],
  decimal: DecimalSeparator,
  factor = 1,
): string {
  return values.map((value) => formatNumberInput(value, decimal, factor)).join(decimal === ',' ? '; ' : ', ');
}

/** Formats seconds as `h:mm`, with a minimum of one minute. */
export function formatDurationInput(seconds: number): string {
  const minutes = Math.max(1, Math.round(seconds / 60));
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`;
}

/** Formats a timestamp for a `datetime-local` input, in local time. */
export function formatDateTimeInput(at: number): string {
  const date = new Date(at);
  const pad = (number: number) => String(number).padStart(2, '0');
  const day = `${String(date.getFullYear()).padStart(4, '0')}-${pad(date.getMonth() + 1)}-${pad(date.getDate())}`;
  return `${day}T${pad(date.getHours())}:${pad(date.getMinutes())}`;
}
