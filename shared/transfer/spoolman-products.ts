/** Imports Spoolman filaments. */
import { upperCase } from '../domain/letter-case.ts';
import type { Filament } from '../domain/model.ts';
import { productKey } from '../domain/filaments/products.ts';
import { fileMessage } from '../contract/file-issues.ts';
import { productName } from '../contract/refusal-messages.ts';
import type { JsonPlanBuilder } from './json-plan.ts';
import type { SpoolmanFilament, SpoolmanFile } from './spoolman-file.ts';

/** Converts to integer thousandths, or null if the value is missing. */
export const milli = (value: number | null | undefined) => scaled(value, 1_000);
/** Converts to integer hundredths, or null if the value is missing. */
export const cents = (value: number | null | undefined) => scaled(value, 100);
const rounded = (value: number | null | undefined) => scaled(value, 1);
const scaled = (value: number | null | undefined, by: number) =>
  value === null || value === undefined ? null : Math.round(value * by);
const positive = (value: number | null) => (value === null || value <= 0 ? null : value);

const CONTROLS = /[\u0000-\u001f\u007f-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069]+/gu;

/** Collapses text to one line of at most `maximum` characters, with a warning if it is truncated. */
export function cleanText(
  { warnings }: JsonPlanBuilder,
  path: string,
  text: string | null | undefined,
  maximum: number,
): string {
  const line = (text ?? '').toWellFormed().replace(CONTROLS, ' ').trim();
  if (line.length <= maximum) return line;
  warnings.push({ path, ...fileMessage('shortened', { most: maximum }) });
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
  readonly #builder: JsonPlanBuilder;
  readonly #vendors: SpoolmanFile['vendors'];
  /** Undefined marks a failed import, so that it is reported once and not for each spool. */
  readonly #imported = new Map<string, string | undefined>();

  constructor(builder: JsonPlanBuilder, { vendors }: SpoolmanFile) {
    this.#builder = builder;
    this.#vendors = vendors;
  }

  idOf(spoolmanId: string): string | undefined {
    return this.#imported.get(spoolmanId);
  }

  add(path: string, filament: SpoolmanFilament): void {
    if (this.#imported.has(filament.id)) return;
    this.#imported.set(filament.id, undefined);
    const id = `F-SM-${filament.id}`;
    const { shop } = this.#builder.dryRun;
    const known = shop.filaments.get(id);
    if (known !== undefined) {
      this.#mapToExisting(path, filament, known.id);
      return;
    }
    const product = this.#product(path, filament);
    const existing = this.#findActive(product);
    if (existing?.diameterUm === product.diameterUm) {
      const known = fileMessage('knownFilament', { product: productName(existing), id: existing.id });
      this.#builder.warnings.push({ path, ...known });
      this.#mapToExisting(path, filament, existing.id);
      return;
    }
    // The same name exists with a different diameter, so make this one unique.
    const colour =
      existing === undefined ? product.colour : `${product.colour} (${product.diameterUm / 1_000} mm)`;
    const create = { ...product, type: 'filament.create', id, colour } as const;
    if (this.#builder.create(path, id, [create], NAMES)) this.#imported.set(filament.id, id);
  }

  #mapToExisting(path: string, { id: spoolmanId }: SpoolmanFilament, id: string): void {
    this.#builder.same.push({ path, id });
    this.#imported.set(spoolmanId, id);
  }

  #findActive({
    maker,
    material,
    colour,
  }: Pick<Filament, 'maker' | 'material' | 'colour'>): Filament | undefined {
    const { filaments, index } = this.#builder.dryRun.shop;
    for (const id of index.filamentsByProduct(productKey({ maker, material: upperCase(material), colour }))) {
      const filament = filaments.get(id);
      if (filament?.retired === false) return filament;
    }
    return undefined;
  }

  #product(path: string, filament: SpoolmanFilament) {
    const builder = this.#builder;
    const vendor = filament.vendor?.name ?? this.#vendors.get(filament.vendor_id ?? '');
    const hexes = [filament.color_hex ?? '', ...(filament.multi_color_hexes ?? '').split(',')]
      .filter((hex) => hex.trim() !== '')
      .map(hexOf);
    const [hex = null, ...moreHexes] = hexes;
    return {
      maker: cleanText(builder, `${path}.vendor.name`, vendor, 80),
      material: cleanText(builder, `${path}.material`, filament.material, 40),
      colour: cleanText(builder, `${path}.name`, filament.name, 70) || (hex ?? ''),
      hex,
      moreHexes,
      densityMgPerCm3: positive(milli(filament.density)),
      diameterUm: Math.round(filament.diameter * 1_000),
      priceCents: cents(filament.price),
      netMg: positive(milli(filament.weight)),
      emptyReelMg: milli(filament.spool_weight),
      nozzleC: rounded(filament.settings_extruder_temp),
      bedC: rounded(filament.settings_bed_temp),
      article: cleanText(builder, `${path}.article_number`, filament.article_number, 80),
      note: cleanText(builder, `${path}.comment`, filament.comment, 500),
    };
  }
}
