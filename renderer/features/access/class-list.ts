/** Reads a pasted list of names, and makes up passwords for them. */
import { sameText } from '#shared/domain/text.ts';

export const MAX_CLASS = 200;

const ADDRESS = /[^\s,;<>()"]+@[^\s,;<>()"]+/g;
const NUMBERING = /^\s*(?:[#(]?\d+(?:\s*[-–.):]\s*|\s+)|[-*•]\s+)/;
/** Chat programs and web pages add marks that nobody could type when signing in. */
const INVISIBLE = /[\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069]/g;
const HEADER = /^(?:(?:first|last|full|given|family|student|pupil)[ _]?|sur|fore|vor|nach|familien)?name$/i;

/** Not a spreadsheet's other columns, such as a number, a date of birth or the class 7b. */
const isName = (cell: string) => /\p{L}/u.test(cell) && !/^\d+\p{L}{1,2}$/u.test(cell);

/** Splits at the separators that are not in quotes. */
const splitAt = (separators: string, text: string): string[] =>
  text.match(new RegExp(`(?:"[^"]*"|[^${separators}])+`, 'g')) ?? [];

/** Two commas are those of a list or a CSV file, whereas `King, Ada` is one name. */
const hasCommas = (text: string) => text.split(',').length > 2;

const cellsOf = (row: string) =>
  splitAt(!/[\t;]/.test(row) && hasCommas(row) ? ',' : '\t;', row).map((cell) =>
    cell
      .replace(ADDRESS, '')
      .replace(/<>|\(\)|"/g, '')
      .replace(/[\s,]+$/, '')
      .trim(),
  );

/** A row that has only an email address gets that as its name, so that nobody is left out. */
const nameIn = (row: string) =>
  cellsOf(row.replace(NUMBERING, '')).filter(isName).join(' ').replace(/\s+/g, ' ') ||
  (row.match(ADDRESS)?.[0] ?? '');

/** A list may also be on one line, like the recipients of an email. */
function rowsOf(text: string): string[] {
  const lines = text.split(/[\r\n]+/);
  if (lines.length > 1) return lines;
  return text.includes(';') ? splitAt(';', text) : hasCommas(text) ? splitAt(',', text) : lines;
}

/** One name for each line: `3. Ada King`, `Ada King <ada@example.org>` and `3⇥Ada⇥King⇥7b` are all Ada King. */
export function readNames(text: string): string[] {
  const rows = rowsOf(text.replace(INVISIBLE, '').normalize().trim());
  const hasHeader = cellsOf(rows[0] ?? '').some((cell) => HEADER.test(cell));
  return rows
    .slice(Number(hasHeader))
    .map(nameIn)
    .filter((name) => name !== '');
}

/** The first name that the list has twice. Names are unique because people sign in with them. */
export const repeatedName = (names: readonly string[]): string | undefined =>
  names.find((name, index) => names.findIndex((other) => sameText(other, name)) < index);

/** 32 characters, so that each is equally likely. It has no `l`, `o`, `0` or `1`, which look alike on paper. */
const ALPHABET = 'abcdefghijkmnpqrstuvwxyz23456789';

/** 60 random bits, such as `kmtx-4rpw-9ahe`. */
export function newPassword(): string {
  const group = () =>
    Array.from(crypto.getRandomValues(new Uint8Array(4)), (byte) => ALPHABET[byte % ALPHABET.length]).join(
      '',
    );
  return [group(), group(), group()].join('-');
}
