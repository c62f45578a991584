/** Exact decimal formatting and parsing for cells. Ambiguous input is rejected. */
import { type Said, said } from '../../contract/file-flaws.ts';
import type { Delimiter } from '../csv.ts';

/** 12500 with 3 places → `12.5`. */
export function writeDecimal(value: number, places: number): string {
  const digits = String(Math.abs(value)).padStart(places + 1, '0');
  const whole = digits.slice(0, digits.length - places);
  const part = digits.slice(digits.length - places).replace(/0+$/, '');
  return `${value < 0 ? '-' : ''}${whole}${places > 0 && part !== '' ? `.${part}` : ''}`;
}

/** Longer than any real number. Checked first, to keep long input away from the regular expressions. */
const LONGEST = 40;

/**
 * Parses `12.5` or `12,5` to an integer scaled by `places`.
 *
 * Rejects thousands separators and anything that could be one: `"1,234"` in a comma-delimited file, or
 * `1.234` in a semicolon-delimited one. The author probably meant 1234, and the spool would be a thousand
 * times too light.
 */
export function readDecimal(
  cell: string,
  places: number,
  delimiter: Delimiter,
): Readonly<{ ok: true; value: number }> | (Readonly<{ ok: false }> & Required<Said>) {
  const wrong = (why: Required<Said>) => ({ ok: false, ...why }) as const;
  if (cell.length > LONGEST) return wrong(said('tooLarge', { cell: `${cell.slice(0, LONGEST)}…` }));
  const parts = /^([+-]?)(\d+)(?:([.,])(\d+))?$/.exec(cell);
  if (parts === null) {
    const grouped = /^[+-]?\d{1,3}([.,'’\s]\d{3})+([.,]\d+)?$/.test(cell);
    return wrong(said(grouped ? 'thousands' : 'noNumber', { cell }));
  }
  const [, sign = '', whole = '', mark = '', part = ''] = parts;
  const isDoubtful = (mark === ',' && delimiter === ',') || (mark === '.' && delimiter === ';');
  if (isDoubtful && part.length === 3 && /^[1-9]\d{0,2}$/.test(whole)) {
    const decimal = `${whole}${mark === ',' ? '.' : ','}${part}`;
    return wrong(said('twoWays', { cell, one: decimal, other: `${whole}${part}` }));
  }
  const kept = part.replace(/0+$/, '');
  if (kept.length > places)
    return wrong(places === 0 ? said('notWhole', { cell }) : said('tooManyDecimals', { cell, places }));
  const digits = `${whole}${kept.padEnd(places, '0')}`.replace(/^0+(?=\d)/, '');
  if (digits.length > 15) return wrong(said('tooLarge', { cell }));
  const value = Number(digits);
  return { ok: true, value: sign === '-' && value !== 0 ? -value : value };
}
