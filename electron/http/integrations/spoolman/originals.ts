/** The stricter form in which we store what Spoolman keeps as it is. See `Originals`. */
import { isColourless } from '#shared/domain/filaments/matching.ts';
import { NO_MATERIAL } from '#shared/domain/filaments/schema.ts';
import { upperCase } from '#shared/domain/letter-case.ts';

/** Stored for a filament without a name, which Spoolman allows and we do not. */
export const NO_NAME = 'Unnamed';

export const toLine = (text: string) => text.replace(/[\p{Cc}\u2028-\u202e\u2066-\u2069]+/gu, ' ').trim();

export const toNote = (comment: string) => toLine(comment).slice(0, 500).toWellFormed().trim();

export const toMaterial = (material: string) => upperCase(toLine(material)) || NO_MATERIAL;

/** Drops the alpha channel of each colour in a list like `FF000080,00FF00`. Clear filament is not black or white. */
export const toHexes = (list: string): string[] =>
  list === '' || isColourless(list) ? [] : list.split(',').map((hex) => `#${hex.slice(0, 6).toLowerCase()}`);

/** Returns the client's original, unless someone has changed the stored value since. */
export const originalOf = (
  original: string | undefined,
  convert: (text: string) => unknown,
  stored: unknown,
) => (original && String(convert(original)) === String(stored) ? original : undefined);
