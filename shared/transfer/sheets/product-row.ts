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
export const VARIANT_COLUMNS = columnsFor({ variant: input(line(40).default(''), { csv: ['Variant'] }) });

export type ProductRow = Partial<Product> & Readonly<{ variant?: string }>;

/** Adds the variant to the material, and splits a cell that lists several hex colours. */
export function normaliseProduct<R extends ProductRow>(row: R): R {
  const { material, variant = '' } = row;
  const [hex, ...moreHexes] = row.hex?.split(/[,;]/).map(normaliseHex) ?? [];
  return {
    ...row,
    ...(material !== undefined && { material: withVariant(material, variant) }),
    ...(hex !== undefined && { hex }),
    ...(moreHexes.length > 0 && { moreHexes }),
  };
}

/** Names the colour of a new product if the row has only a hex value, in either column. */
export function withColourName<R extends ProductRow>(row: R): R {
  const hex = row.hex === undefined ? row.colour : row.colour === undefined ? row.hex : undefined;
  return typeof hex === 'string' && isHex(hex) ? { ...row, hex, colour: colourName(hex) } : row;
}

function withVariant(material: string, variant: string): string {
  const contains = (text: string, part: string) => text.toLowerCase().includes(part.toLowerCase());
  if (contains(material, variant) || /^(?:basic|standard)$/i.test(variant)) return material;
  return contains(variant, material) ? variant : `${material} ${variant}`;
}
