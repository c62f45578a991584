/** What fields show of what is on record: the other way round than `values.ts`. */
import type { Decimal } from './values.ts';

/** A number in the unit of its field, as people here write it; empty where nothing is known. */
export function numberText(value: number | null, decimal: Decimal, factor = 1): string {
  return value === null ? '' : String(value / factor).replace('.', decimal);
}

/** Where one has a comma in it, each ends with a semicolon: by that `list` knows what divides them. */
export function listText(values: readonly string[]): string {
  return values.some((value) => value.includes(',')) ? `${values.join('; ')};` : values.join(', ');
}

/** Numbers, with semicolons between those that have commas. */
export function numbersText(values: readonly number[], decimal: Decimal, factor = 1): string {
  return values.map((value) => numberText(value, decimal, factor)).join(decimal === ',' ? '; ' : ', ');
}

/** Seconds as `2:30`; a minute at least, since no job takes no time. */
export function durationText(seconds: number): string {
  const minutes = Math.max(1, Math.round(seconds / 60));
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`;
}

/** A moment as a field for date and time has it, where this window is. */
export function momentText(at: number): string {
  const date = new Date(at);
  const two = (number: number) => String(number).padStart(2, '0');
  const day = `${String(date.getFullYear()).padStart(4, '0')}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
  return `${day}T${two(date.getHours())}:${two(date.getMinutes())}`;
}
