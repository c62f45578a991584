/** Imports Spoolman filaments. */
import { upperCase } from '../domain/letter-case.ts';
import type { Filament } from '../domain/model.ts';
import {
  activeFilamentsNamed,
  findIdentical,
  findProduct,
  missingTraits,
  type ProductDescription,
} from '../domain/filaments/products.ts';
import { NO_MATERIAL } from '../domain/filaments/schema.ts';
import { fileMessage } from '../contract/file-issues.ts';
import { productName } from '../contract/refusal-messages.ts';
import type { JsonPlanBuilder } from './json-plan.ts';
import type { SpoolmanExtras } from './spoolman-extras.ts';
import type { SpoolmanFilament, SpoolmanFile } from './spoolman-file.ts';
import { sameText } from '../domain/text.ts';
import { normaliseHex } from './sheets/product-row.ts';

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
  warnings.push({ path, ...fileMessage('shortened', { max: maximum }) });
  return line
    .slice(0, maximum)
    .toWellFormed()
    .replace(/\uFFFD$/, '')
    .trim();
}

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

export const ID_PREFIX = 'F-SM-';

/** Detects the same id from a second Spoolman server. A new name or a new colour alone is taken as an edit. */
function isAnotherProduct(
  known: Filament,
  { material, name, color_hex: hex, diameter }: SpoolmanFilament,
): boolean {
  const given = material?.trim().slice(0, 40) ?? '';
  const isOtherMaterial = given !== '' && known.material !== NO_MATERIAL && !sameText(known.material, given);
  if (isOtherMaterial || known.diameterUm !== milli(diameter)) return true;
  return Boolean(name && hex && !sameText(known.colour, name.trim()) && known.hex !== normaliseHex(hex));
}

/** Imports filaments and maps their Spoolman ids to shop ids. */
export class SpoolmanProducts {
  readonly #builder: JsonPlanBuilder;
  readonly #extras: SpoolmanExtras;
  readonly #vendors: SpoolmanFile['vendors'];
  /** Undefined marks a failed import, so that it is reported once and not for each spool. */
  readonly #imported = new Map<string, string | undefined>();

  constructor(builder: JsonPlanBuilder, extras: SpoolmanExtras, { vendors }: SpoolmanFile) {
    this.#extras = extras;
    this.#builder = builder;
    this.#vendors = vendors;
  }

  idOf(spoolmanId: string): string | undefined {
    return this.#imported.get(spoolmanId);
  }

  add(path: string, filament: SpoolmanFilament): void {
    if (this.#imported.has(filament.id)) return;
    this.#imported.set(filament.id, undefined);
    this.#import(path, filament);
    const id = this.idOf(filament.id);
    if (id !== undefined) this.#extras.addFilament(path, id, filament.extra, this.#vendorOf(filament)?.extra);
  }

  #vendorOf({ vendor, vendor_id: id }: SpoolmanFilament) {
    const listed = this.#vendors.get(id ?? '');
    return vendor?.name ? vendor : (listed ?? vendor);
  }

  #import(path: string, filament: SpoolmanFilament): void {
    const id = ID_PREFIX + filament.id;
    const { shop } = this.#builder.dryRun;
    const known = shop.filaments.get(id);
    if (known !== undefined) {
      if (isAnotherProduct(known, filament)) return this.#builder.skip(path, fileMessage('idConflict'));
      this.#mapToExisting(path, filament, id);
      if (known.material === NO_MATERIAL) this.#addMaterial(path, id, filament);
      return;
    }
    const product = this.#product(path, filament);
    if (product.material === NO_MATERIAL)
      this.#builder.warnings.push({
        path: `${path}.material`,
        ...fileMessage('materialUnknown', { name: product.colour }),
      });
    const existing = this.#findExisting(product);
    if (existing !== undefined) {
      const known = fileMessage('knownFilament', { product: productName(existing), id: existing.id });
      this.#builder.warnings.push({ path, ...known });
      this.#mapToExisting(path, filament, existing.id);
      const added = missingTraits(existing, product);
      if (Object.keys(added).length > 0)
        this.#builder.tryAll(path, [{ ...added, type: 'filament.edit', id: existing.id }], NAMES);
    } else if (this.#builder.create(path, id, [{ ...product, type: 'filament.create', id }], NAMES))
      this.#imported.set(filament.id, id);
  }

  #addMaterial(path: string, id: string, filament: SpoolmanFilament): void {
    const material = this.#materialOf(path, filament);
    if (material === NO_MATERIAL) return;
    this.#builder.tryAll(path, [{ type: 'filament.edit', id, material }], NAMES);
    this.#builder.markChanged([id]);
  }

  #materialOf(path: string, { material }: SpoolmanFilament): string {
    return upperCase(cleanText(this.#builder, `${path}.material`, material, 40)) || NO_MATERIAL;
  }

  #mapToExisting(path: string, { id: spoolmanId }: SpoolmanFilament, id: string): void {
    this.#builder.same.push({ path, id });
    this.#imported.set(spoolmanId, id);
  }

  /** Spoolman's own filaments stay apart unless nothing distinguishes them. */
  #findExisting(product: ProductDescription): Filament | undefined {
    const sameName = activeFilamentsNamed(this.#builder.dryRun.shop, product);
    return (
      findIdentical(sameName, product) ??
      findProduct(
        sameName.filter(({ id }) => !id.startsWith(ID_PREFIX)),
        product,
      )
    );
  }

  #product(path: string, filament: SpoolmanFilament) {
    const builder = this.#builder;
    const vendor = this.#vendorOf(filament)?.name;
    const hexes = [filament.color_hex ?? '', ...(filament.multi_color_hexes ?? '').split(',')]
      .filter((hex) => hex.trim() !== '')
      .map(normaliseHex);
    const [hex = null, ...moreHexes] = hexes;
    return {
      maker: cleanText(builder, `${path}.vendor.name`, vendor, 80),
      material: this.#materialOf(path, filament),
      colour: cleanText(builder, `${path}.name`, filament.name, 80) || (hex ?? `Spoolman ${filament.id}`),
      hex,
      moreHexes,
      densityMgPerCm3: positive(milli(filament.density)),
      diameterUm: Math.round(filament.diameter * 1_000),
      priceCents: cents(filament.price),
      netMg: positive(milli(filament.weight)),
      emptyReelMg: milli(filament.spool_weight ?? filament.vendor?.empty_spool_weight),
      nozzleC: rounded(filament.settings_extruder_temp),
      bedC: rounded(filament.settings_bed_temp),
      article: cleanText(builder, `${path}.article_number`, filament.article_number, 80),
      note: cleanText(builder, `${path}.comment`, filament.comment, 500),
    };
  }
}
