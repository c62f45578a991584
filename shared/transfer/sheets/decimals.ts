/** Exact decimal formatting and parsing for cells. Ambiguous input is rejected. */
import { type FileMessage, fileMessage } from '../../contract/file-issues.ts';
import type { Delimiter } from '../csv.ts';

/** 12500 with 3 places → `12.5`. */
export function formatDecimal(value: number, places: number): string {
  const digits = String(Math.abs(value)).padStart(places + 1, '0');
  const whole = digits.slice(0, digits.length - places);
  const fraction = digits.slice(digits.length - places).replace(/0+$/, '');
  return `${value < 0 ? '-' : ''}${whole}${places > 0 && fraction !== '' ? `.${fraction}` : ''}`;
}

/** Longer than any real number. Checked first, to keep long input away from the regular expressions. */
const MAX_LENGTH = 40;

/**
 * Parses `12.5` or `12,5` to an integer scaled by `places`.
 *
 * Rejects thousands separators and anything that could be one: `"1,234"` in a comma-delimited file, or
 * `1.234` in a semicolon-delimited one. The author probably meant 1234, and the spool would be a thousand
 * times too light.
 */
export function parseDecimal(
  cell: string,
  places: number,
  delimiter: Delimiter,
): Readonly<{ ok: true; value: number }> | (Readonly<{ ok: false }> & Required<FileMessage>) {
  const fail = (message: Required<FileMessage>) => ({ ok: false, ...message }) as const;
  if (cell.length > MAX_LENGTH)
    return fail(fileMessage('tooLarge', { cell: `${cell.slice(0, MAX_LENGTH)}…` }));
  const parts = /^([+-]?)(\d+)(?:([.,])(\d+))?$/.exec(cell);
  if (parts === null) {
    const grouped = /^[+-]?\d{1,3}([.,'’\s]\d{3})+([.,]\d+)?$/.test(cell);
    return fail(fileMessage(grouped ? 'thousands' : 'noNumber', { cell }));
  }
  const [, sign = '', whole = '', mark = '', fraction = ''] = parts;
  const isAmbiguous = (mark === ',' && delimiter === ',') || (mark === '.' && delimiter === ';');
  if (isAmbiguous && fraction.length === 3 && /^[1-9]\d{0,2}$/.test(whole)) {
    const decimal = `${whole}${mark === ',' ? '.' : ','}${fraction}`;
    return fail(fileMessage('twoWays', { cell, one: decimal, other: `${whole}${fraction}` }));
  }
  const significant = fraction.replace(/0+$/, '');
  if (significant.length > places)
    return fail(
      places === 0 ? fileMessage('notWhole', { cell }) : fileMessage('tooManyDecimals', { cell, places }),
    );
  const digits = `${whole}${significant.padEnd(places, '0')}`.replace(/^0+(?=\d)/, '');
  if (digits.length > 15) return fail(fileMessage('tooLarge', { cell }));
  const value = Number(digits);
  return { ok: true, value: sign === '-' && value !== 0 ? -value : value };
}
