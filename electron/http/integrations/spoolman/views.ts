/** Our records in Spoolman's shapes and units: grams, millimetres and g/cm³. A field without a value is absent. */
import { NO_MATERIAL } from '#shared/domain/filaments/schema.ts';
import { crossSection, FALLBACK_DENSITY, typicalDensity } from '#shared/domain/files/weight.ts';
import type { Filament, Shop, Spool } from '#shared/domain/model.ts';
import { plainArticle } from '#shared/domain/spoolman/filaments.ts';
import { usedOf } from '#shared/domain/spoolman/handlers.ts';
import { vendorOf } from '#shared/domain/filaments/spoolman-ids.ts';
import type { Vendor } from '#shared/domain/spoolman/schema.ts';
import { HttpError } from '../../errors.ts';
import { NO_NAME, originalOf, toHexes, toMaterial, toNote } from './originals.ts';

const text = (value: string, unset = '') => (value === unset ? undefined : value);
const divided = (value: number | null, by = 1_000) => (value === null ? undefined : value / by);
const date = (at: number | null) => (at === null ? undefined : `${new Date(at).toISOString().slice(0, 19)}Z`);

const densityOf = ({ densityMgPerCm3, material }: Filament) =>
  divided(densityMgPerCm3) ?? typicalDensity(material) ?? FALLBACK_DENSITY;
export const mgPerMm = (filament: Filament): number =>
  densityOf(filament) * crossSection(filament.diameterUm / 1_000);

export function filamentOf(spool: Spool, shop: Shop): Filament {
  const filament = shop.filaments.get(spool.filament);
  if (filament === undefined) throw new TypeError('filaments are never deleted');
  return filament;
}

/** A loaded spool is located at its printer, unless a printer's token has named the place. */
export function locationOf({ printer, location, spoolman }: Spool, shop: Shop): string {
  const label = spoolman.location?.printer === printer ? spoolman.location.name : '';
  return label || (shop.printers.get(printer)?.name ?? location);
}

const extraView = (values: Vendor['extra']) =>
  Object.fromEntries(values.map(({ key, value }) => [key, value]));

const vendorView = (vendor: Vendor) => ({
  id: vendor.spoolmanId,
  registered: date(vendor.createdAt),
  name: vendor.name,
  comment: text(vendor.note),
  empty_spool_weight: divided(vendor.emptyReelMg),
  external_id: text(vendor.externalId),
  extra: extraView(vendor.extra),
});

function filamentView(filament: Filament, shop: Shop) {
  const { originals } = filament.spoolman;
  const vendor = vendorOf(filament, (key) => shop.vendors.get(key));
  const stored = [filament.hex ?? [], filament.moreHexes].flat();
  const hexes =
    originalOf(originals.hexes, toHexes, stored)?.split(',') ??
    stored.map((hex) => hex.slice(1).toUpperCase());
  const isMulti = hexes.length > 1;
  return {
    id: filament.spoolman.id,
    registered: date(filament.createdAt),
    name: text(filament.colour, NO_NAME),
    vendor: vendor && vendorView(vendor),
    material:
      originalOf(originals.material, toMaterial, filament.material) ?? text(filament.material, NO_MATERIAL),
    price: divided(filament.priceCents, 100),
    density: densityOf(filament),
    diameter: divided(filament.diameterUm),
    weight: divided(filament.netMg),
    spool_weight: divided(filament.emptyReelMg),
    article_number: text(plainArticle(filament)),
    comment: originalOf(originals.comment, toNote, filament.note) ?? text(filament.note),
    settings_extruder_temp: filament.nozzleC ?? undefined,
    settings_bed_temp: filament.bedC ?? undefined,
    color_hex: isMulti ? undefined : hexes[0],
    multi_color_hexes: isMulti ? hexes.join(',') : undefined,
    multi_color_direction: isMulti ? filament.spoolman.colourDirection : undefined,
    external_id: text(filament.spoolman.externalId),
    extra: extraView(filament.spoolman.extra),
  };
}

function spoolView(spool: Spool, shop: Shop) {
  const filament = filamentOf(spool, shop);
  const usedMg = usedOf(spool);
  const ifKnown = (mg: number) => (spool.spoolman.weightUnknown ? null : mg);
  return {
    id: spool.spoolman.id,
    registered: date(spool.createdAt),
    first_used: date(spool.openedAt),
    last_used: date(spool.spoolman.lastUsedAt),
    filament: filamentView(filament, shop),
    price: divided(spool.priceCents, 100),
    remaining_weight: divided(ifKnown(spool.remainingMg)),
    initial_weight: divided(ifKnown(spool.totalMg)),
    spool_weight: divided(spool.emptyReelMg ?? filament.emptyReelMg),
    used_weight: divided(usedMg),
    remaining_length: divided(ifKnown(spool.remainingMg), mgPerMm(filament)),
    used_length: usedMg / mgPerMm(filament),
    location: text(locationOf(spool, shop)),
    lot_nr: text(spool.lot),
    comment: originalOf(spool.spoolman.originals.comment, toNote, spool.note) ?? text(spool.note),
    archived: spool.retired,
    extra: extraView(spool.spoolman.extra),
  };
}

export type ResourceName = 'vendor' | 'filament' | 'spool';
export type View = Readonly<{ id: number } & Record<string, unknown>>;
export type Value = string | number | boolean | undefined;

/** The records that a view holds, itself included, and the start of the path to their fields. */
export const PARENTS: Readonly<Record<ResourceName, readonly (readonly [string, ResourceName])[]>> = {
  vendor: [['', 'vendor']],
  filament: [
    ['', 'filament'],
    ['vendor.', 'vendor'],
  ],
  spool: [
    ['', 'spool'],
    ['filament.', 'filament'],
    ['filament.vendor.', 'vendor'],
  ],
};

const COLUMNS: Readonly<Record<ResourceName, string>> = {
  vendor: 'name empty_spool_weight external_id',
  filament:
    'name vendor_id material price density diameter weight spool_weight article_number settings_extruder_temp ' +
    'settings_bed_temp color_hex multi_color_hexes multi_color_direction external_id',
  spool:
    'first_used last_used filament_id price initial_weight spool_weight used_weight location lot_nr archived',
};

/** The paths to what Spoolman stores, which is what it sorts by and exports. */
export const columnsOf = (resource: ResourceName): string[] =>
  PARENTS[resource].flatMap(([prefix, name]) =>
    `id registered comment ${COLUMNS[name]}`.split(' ').map((column) => prefix + column),
  );

/** @param path such as `filament.vendor.name`, `filament_id` or `extra.tag` */
export function valueAt(view: View, path: string): Value {
  let value: unknown = view;
  for (const name of path.replace(/(?<!extra\.)\b(filament|vendor)_id$/, '$1.id').split('.'))
    value = value !== undefined && Object.hasOwn(value as object, name) ? (value as View)[name] : undefined;
  return value as Value;
}

/** The JSON text of one of the record's own extra fields. */
export const extraAt = (view: View, key: string) => valueAt(view, `extra.${key}`)?.toString();

/** One of our tables, as Spoolman clients see it. */
export type Resource<R> = Readonly<{
  name: ResourceName;
  records: (shop: Shop) => ReadonlyMap<string, R>;
  idOf: (record: R) => number;
  /** False if clients should take the record for deleted. */
  exists: (record: R) => boolean;
  view: (record: R, shop: Shop) => View;
}>;

export const VENDORS: Resource<Vendor> = {
  name: 'vendor',
  records: (shop) => shop.vendors,
  idOf: (vendor) => vendor.spoolmanId,
  exists: () => true,
  view: vendorView,
};
export const FILAMENTS: Resource<Filament> = {
  name: 'filament',
  records: (shop) => shop.filaments,
  idOf: (filament) => filament.spoolman.id,
  exists: (filament) => !filament.retired,
  view: filamentView,
};
export const SPOOLS: Resource<Spool> = {
  name: 'spool',
  records: (shop) => shop.spools,
  idOf: (spool) => spool.spoolman.id,
  exists: (spool) => !spool.spoolman.deleted,
  view: spoolView,
};

export const allOf = <R>({ records, exists }: Resource<R>, shop: Shop): R[] =>
  [...records(shop).values()].filter(exists);

/** @throws HttpError with status 404 */
export function findById<R>({ name, records, idOf, exists }: Resource<R>, shop: Shop, id: number): R {
  for (const record of records(shop).values()) if (idOf(record) === id && exists(record)) return record;
  throw new HttpError(404, `No ${name} with ID ${id} found.`);
}
