/** Selectors for filament and spools. */
import { productName } from '#shared/contract/refusal-messages.ts';
import type { Filament, Shop, Spool } from '#shared/domain/model.ts';
import { colourMatches, materialFamily, normalizeColour } from '#shared/domain/filaments/matching.ts';
import { familyOf, fullMaterial } from '#shared/domain/filaments/materials.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinct, sumBy } from '#shared/lib/arrays.ts';
import { byId, weakMemo } from '../../lib/collections.ts';
import { getSpoolWarning, isLowStock } from '#shared/domain/spools/warning.ts';

export { getSpoolWarning };

/** Returns the unreserved milligrams; negative if the spool is over-reserved. */
export function freeMg(spool: Spool): number {
  return spool.remainingMg - spool.reservedMg;
}

/** Returns `In XL-1, slot 3` or the storage location, which may be empty. */
export function formatSpoolLocation(
  { t, slotName }: Translator,
  { printer, slot, location }: Pick<Spool, 'printer' | 'slot' | 'location'>,
): string {
  if (printer === null) return location;
  return slot === null || slotName(printer, slot) === null
    ? t('filament.place.inPrinter', { printer })
    : t('filament.place.inSlot', { printer, slot });
}

export const filamentsInOrder = weakMemo((filaments: Shop['filaments']): readonly Filament[] =>
  [...filaments.values()].sort(
    (a, b) =>
      Number(a.retired) - Number(b.retired) ||
      a.material.localeCompare(b.material) ||
      productName(a).localeCompare(productName(b)) ||
      byId(a, b),
  ),
);

const none: readonly Spool[] = [];

const spoolsByFilament = weakMemo((spools: Shop['spools']): ReadonlyMap<string, readonly Spool[]> => {
  const sorted = [...spools.values()].sort((a, b) => Number(a.retired) - Number(b.retired) || byId(a, b));
  return Map.groupBy(sorted, (spool) => spool.filament);
});

/** The spools of a filament; retired ones last. */
export function spoolsOf(spools: Shop['spools'], filament: string): readonly Spool[] {
  return spoolsByFilament(spools).get(filament) ?? none;
}

/** The distinct materials of active filament. */
export const materialsOf = weakMemo((filaments: Shop['filaments']): readonly string[] =>
  distinct(
    filamentsInOrder(filaments)
      .filter(({ retired }) => !retired)
      .map(({ material }) => material),
  ),
);

/** Like `materialsOf`, but includes the variants that only a product's name states, as a job must ask for them. */
export const fullMaterialsOf = weakMemo((filaments: Shop['filaments']): readonly string[] =>
  distinct(
    filamentsInOrder(filaments)
      .filter(({ retired }) => !retired)
      .map(fullMaterial),
  ),
);

/** Whether the shop has a spool of this material's family, in this colour unless it is null. */
export const isStocked = (filaments: Shop['filaments'], material: string, colour: string | null): boolean =>
  filamentsInOrder(filaments).some(
    (filament) =>
      filament.spools > 0 &&
      familyOf(filament) === materialFamily(material) &&
      (colour === null || colourMatches(colour, filament)),
  );

/** Returns the distinct colours of a material's family, ignoring spelling. */
export function coloursOf(filaments: Shop['filaments'], material: string): readonly string[] {
  const colours = new Map<string, string>();
  for (const filament of filamentsInOrder(filaments)) {
    if (filament.retired || familyOf(filament) !== materialFamily(material)) continue;
    const key = normalizeColour(filament.colour);
    if (!colours.has(key)) colours.set(key, filament.colour);
  }
  return [...colours.values()].sort((a, b) => a.localeCompare(b));
}

export type FilamentFilter = Readonly<{ search: string; retired: boolean }>;
export type FilamentGroup = Readonly<{ filament: Filament; spools: readonly Spool[] }>;

/**
 * Groups spools by filament. A search keeps all spools of a matching filament, and otherwise only the
 * matching spools.
 */
export function filamentGroups(
  tables: Pick<Shop, 'filaments' | 'spools'>,
  { search, retired }: FilamentFilter,
  printerName: Translator['printerName'] = (id) => id,
): readonly FilamentGroup[] {
  const query = search.trim().toLowerCase();
  const matches = (text: string) => text.toLowerCase().includes(query);
  return filamentsInOrder(tables.filaments).flatMap((filament) => {
    if (filament.retired && !retired) return [];
    const spools = spoolsOf(tables.spools, filament.id).filter((spool) => retired || !spool.retired);
    if (query === '' || matches(`${productName(filament)} ${filament.id}`)) return [{ filament, spools }];
    const matching = spools.filter((spool) =>
      matches(`${spool.id} ${spool.note} ${spool.location} ${spool.lot} ${printerName(spool.printer ?? '')}`),
    );
    return matching.length > 0 ? [{ filament, spools: matching }] : [];
  });
}

/** Spools of one filament that share a row. */
export type SpoolGroup = Readonly<{
  id: string;
  kind: 'loaded' | 'full' | 'all';
  spools: readonly Spool[];
  isOpen: boolean;
}>;
export type SpoolLine = SpoolGroup | Readonly<{ id: string; spool: Spool }>;

/** Loaded spools differ in weight, so a few are better seen one by one. */
const SMALLEST_GROUP = { loaded: 4, full: 2, all: 2 };

const isLoaded = (spool: Spool) => spool.printer !== null && getSpoolWarning(spool) === null;

const isSpare = (spool: Spool) =>
  spool.printer === null &&
  spool.openedAt === null &&
  spool.reservedMg === 0 &&
  spool.remainingMg >= spool.totalMg &&
  getSpoolWarning(spool) === null;

/**
 * The rows of a filament's card. Loaded spools share one, and so do unopened spools of one weight and note. A spool with
 * a warning always has its own.
 * @param open the ids of the groups that are followed by their spools
 * @param isBrief puts all spools without a warning in one row
 */
export function spoolLines(
  spools: readonly Spool[],
  open: ReadonlySet<string>,
  isBrief = false,
): readonly SpoolLine[] {
  const single = (spool: Spool): SpoolLine => ({ id: spool.id, spool });
  const fold = (kind: SpoolGroup['kind'], key: string, group: readonly Spool[]): SpoolLine[] => {
    if (group.length < SMALLEST_GROUP[kind]) return group.map(single);
    // No spool's id contains a line break.
    const id = `${kind}\n${key}`;
    const isOpen = open.has(id);
    return [{ id, kind, spools: group, isOpen }, ...(isOpen ? group.map(single) : [])];
  };
  const active = spools.filter((spool) => !spool.retired);
  const retired = spools.filter((spool) => spool.retired).map(single);
  if (isBrief) {
    const isFine = (spool: Spool) => getSpoolWarning(spool) === null;
    return [
      ...active.filter((spool) => !isFine(spool)).map(single),
      ...fold('all', '', active.filter(isFine)),
      ...retired,
    ];
  }
  const alike = Map.groupBy(active.filter(isSpare), ({ remainingMg, note }) => `${remainingMg} ${note}`);
  return [
    ...active.filter((spool) => !isLoaded(spool) && !isSpare(spool)).map(single),
    ...fold('loaded', '', active.filter(isLoaded)),
    ...[...alike].flatMap(([key, group]) => fold('full', key, group)),
    ...retired,
  ];
}

export type Stock = Readonly<{ spools: number; remainingMg: number; reservedMg: number; lowStock: number }>;

/** Totals of the active spools. `lowStock` counts those with a warning. */
export const stock = weakMemo((spools: Shop['spools'] | readonly Spool[]): Stock => {
  const active = [...spools.values()].filter((spool) => !spool.retired);
  return {
    spools: active.length,
    remainingMg: sumBy(active, 'remainingMg'),
    reservedMg: sumBy(active, 'reservedMg'),
    lowStock: active.filter(isLowStock).length,
  };
});

export const anyRetired = weakMemo((table: Shop['filaments'] | Shop['spools']): boolean =>
  [...table.values()].some(({ retired }) => retired),
);

/** Returns, for example, `40 spools, 21.4 kg left, 6 running low`. */
export function formatStock(
  { t, number, roundedWeight: roughly }: Translator,
  { spools, remainingMg, lowStock }: Stock,
): string {
  if (spools === 0) return t('filament.stock.none');
  const params = { count: spools, spools: number(spools), left: roughly(remainingMg) };
  return lowStock === 0
    ? t('filament.stock.all', params)
    : t('filament.stock.low', { ...params, little: number(lowStock) });
}
