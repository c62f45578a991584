/** The description of a product in a row of the filament or spools sheet. */
import { input } from '../../domain/fields.ts';
import { colourName, isHex } from '../../domain/filaments/matching.ts';
import type { Product } from '../../domain/filaments/schema.ts';
import { line } from '../../domain/text.ts';
import { ok } from './cell-format.ts';
import { type Codec, list } from './codecs.ts';
import { columnsFor } from './sheet.ts';

/** Normalises `RRGGBB`, with optional `#` and alpha, to `#rrggbb`. Other input is left for validation to reject. */
export function normaliseHex(text: string): string {
  const digits = /^#?([0-9a-f]{6})(?:[0-9a-f]{2})?$/i.exec(text.trim())?.[1];
  return digits === undefined ? text : `#${digits.toLowerCase()}`;
}

const hexes = list<string>({ write: (hex) => hex, read: (cell) => ok(normaliseHex(cell)) });

/** Other programs separate hex colours with commas. */
export const HEX_LIST: Codec<readonly string[]> = {
  write: hexes.write,
  read: (cell, format) => hexes.read(cell.replaceAll(',', ';'), format),
};

/** Some programs keep `Matte` or `CF` apart from `PLA`. Ignoring it would merge different products. */
export const VARIANT_COLUMNS = columnsFor({ jobPlate: input(line(40).default(''), { csv: ['JobPlate'] }) });

export type ProductRow = Partial<Product> & Readonly<{ jobPlate?: string }>;

/** Adds the plate to the material, and splits a cell that lists several hex colours. */
export function normaliseProduct<R extends ProductRow>(row: R): R {
  const { material, jobPlate = '' } = row;
  const [hex, ...moreHexes] = row.hex?.split(/[,;]/).map(normaliseHex) ?? [];
  return {
    ...row,
    ...(material !== undefined && { material: withJobPlate(material, jobPlate) }),
    ...(hex !== undefined && { hex }),
    ...(moreHexes.length > 0 && { moreHexes }),
  };
}

/** Names the colour of a new product if the row has only a hex value, in either column. */
export function withColourName<R extends ProductRow>(row: R): R {
  const hex = row.hex === undefined ? row.colour : row.colour === undefined ? row.hex : undefined;
  return typeof hex === 'string' && isHex(hex) ? { ...row, hex, colour: colourName(hex) } : row;
}

function withJobPlate(material: string, jobPlate: string): string {
  const contains = (text: string, part: string) => text.toLowerCase().includes(part.toLowerCase());
  if (contains(material, jobPlate) || /^(?:basic|standard)$/i.test(jobPlate)) return material;
  return contains(jobPlate, material) ? jobPlate : `${material} ${jobPlate}`;
}
