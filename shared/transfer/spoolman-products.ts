/** Imports Spoolman filaments. */
import { upperCase } from '../domain/letter-case.ts';
import type { Filament } from '../domain/model.ts';
import { productKey } from '../domain/products.ts';
import { said } from '../contract/file-flaws.ts';
import { productName } from '../contract/words.ts';
import type { SourceNotes } from './source.ts';
import type { SpoolmanFilament, SpoolmanFile } from './spoolman-file.ts';

/** Converts to integer thousandths, or null if the value is missing. */
export const milli = (value: number | null | undefined) => scaled(value, 1_000);
/** Converts to integer hundredths, or null if the value is missing. */
export const cents = (value: number | null | undefined) => scaled(value, 100);
const whole = (value: number | null | undefined) => scaled(value, 1);
const scaled = (value: number | null | undefined, by: number) =>
  value === null || value === undefined ? null : Math.round(value * by);
const positive = (value: number | null) => (value === null || value <= 0 ? null : value);

const CONTROLS = /[\u0000-\u001f\u007f-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069]+/gu;

/** Collapses text to one line of at most `maximum` characters, with a warning if it is truncated. */
export function cleanText(
  { warnings }: SourceNotes,
  path: string,
  text: string | null | undefined,
  maximum: number,
): string {
  const line = (text ?? '').toWellFormed().replace(CONTROLS, ' ').trim();
  if (line.length <= maximum) return line;
  warnings.push({ path, ...said('shortened', { most: maximum }) });
  return line
    .slice(0, maximum)
    .toWellFormed()
    .replace(/\uFFFD$/, '')
    .trim();
}

/**
 * Normalises `RRGGBB`, with optional `#` and alpha, to `#rrggbb`. Other input is passed on for validation to
 * reject.
 */
const hexOf = (colour: string) => {
  const found = /^#?([0-9a-f]{6})(?:[0-9a-f]{2})?$/i.exec(colour.trim());
  return found?.[1] === undefined ? colour : `#${found[1].toLowerCase()}`;
};

/** Maps command fields to Spoolman's field names. */
const NAMES = {
  maker: 'vendor.name',
  material: 'material',
  colour: 'name',
  hex: 'color_hex',
  moreHexes: 'multi_color_hexes',
  densityMgPerCm3: 'density',
  diameterUm: 'diameter',
  priceCents: 'price',
  netMg: 'weight',
  emptyReelMg: 'spool_weight',
  nozzleC: 'settings_extruder_temp',
  bedC: 'settings_bed_temp',
  article: 'article_number',
  note: 'comment',
} as const;

/** Imports filaments and maps their Spoolman ids to shop ids. */
export class SpoolmanProducts {
  readonly #notes: SourceNotes;
  readonly #vendors: SpoolmanFile['vendors'];
  /** Undefined marks a failed import, so that it is reported once and not for each spool. */
  readonly #taken = new Map<string, string | undefined>();

  constructor(notes: SourceNotes, { vendors }: SpoolmanFile) {
    this.#notes = notes;
    this.#vendors = vendors;
  }

  idOf(number: string): string | undefined {
    return this.#taken.get(number);
  }

  take(path: string, filament: SpoolmanFilament): void {
    if (this.#taken.has(filament.id)) return;
    this.#taken.set(filament.id, undefined);
    const id = `F-SM-${filament.id}`;
    const { shop } = this.#notes.rehearsal;
    const known = shop.filaments.get(id);
    if (known !== undefined) {
      this.#is(path, filament, known.id);
      return;
    }
    const product = this.#product(path, filament);
    const equal = this.#equal(product);
    if (equal?.diameterUm === product.diameterUm) {
      const known = said('knownFilament', { product: productName(equal), id: equal.id });
      this.#notes.warnings.push({ path, ...known });
      this.#is(path, filament, equal.id);
      return;
    }
    // The same name exists with a different diameter, so make this one unique.
    const colour =
      equal === undefined ? product.colour : `${product.colour} (${product.diameterUm / 1_000} mm)`;
    const create = { ...product, type: 'filament.create', id, colour } as const;
    if (this.#notes.create(path, id, [create], NAMES)) this.#taken.set(filament.id, id);
  }

  #is(path: string, { id: number }: SpoolmanFilament, id: string): void {
    this.#notes.same.push({ path, id });
    this.#taken.set(number, id);
  }

  #equal({ maker, material, colour }: Pick<Filament, 'maker' | 'material' | 'colour'>): Filament | undefined {
    const { filaments, index } = this.#notes.rehearsal.shop;
    for (const id of index.filamentsLike(productKey({ maker, material: upperCase(material), colour }))) {
      const filament = filaments.get(id);
      if (filament?.retired === false) return filament;
    }
    return undefined;
  }

  #product(path: string, filament: SpoolmanFilament) {
    const notes = this.#notes;
    const vendor = filament.vendor?.name ?? this.#vendors.get(filament.vendor_id ?? '');
    const hexes = [filament.color_hex ?? '', ...(filament.multi_color_hexes ?? '').split(',')]
      .filter((hex) => hex.trim() !== '')
      .map(hexOf);
    const [hex = null, ...moreHexes] = hexes;
    return {
      maker: cleanText(notes, `${path}.vendor.name`, vendor, 80),
      material: cleanText(notes, `${path}.material`, filament.material, 40),
      colour: cleanText(notes, `${path}.name`, filament.name, 70) || (hex ?? ''),
      hex,
      moreHexes,
      densityMgPerCm3: positive(milli(filament.density)),
      diameterUm: Math.round(filament.diameter * 1_000),
      priceCents: cents(filament.price),
      netMg: positive(milli(filament.weight)),
      emptyReelMg: milli(filament.spool_weight),
      nozzleC: whole(filament.settings_extruder_temp),
      bedC: whole(filament.settings_bed_temp),
      article: cleanText(notes, `${path}.article_number`, filament.article_number, 80),
      note: cleanText(notes, `${path}.comment`, filament.comment, 500),
    };
  }
}
