/** Reads a pasted list of names, and makes up passwords for them. */
import { sameText } from '#shared/domain/text.ts';

export const MAX_CLASS = 200;

/** A spreadsheet's other columns, such as a number, a date of birth or an email address. */
const isName = (cell: string) => /\p{L}/u.test(cell) && !cell.includes('@');

/** One name for each line: `3. Ada King` and `3⇥Ada⇥King⇥ada@example.org` are both Ada King. */
export function readNames(text: string): string[] {
  const lines = text.trim().split(/[\r\n]+/);
  // A list on one line has commas between its names, whereas `King, Ada` is one name.
  const rows = lines.length === 1 && text.split(/[,;]/).length > 2 ? text.split(/[,;]/) : lines;
  return rows
    .map((row) => row.split(/[\t;]/).filter(isName).join(' '))
    .map((row) =>
      row
        .replace(/^\s*(?:\d+[.)]?|[-*•])\s+/, '')
        .replace(/\s+/g, ' ')
        .trim(),
    )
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
