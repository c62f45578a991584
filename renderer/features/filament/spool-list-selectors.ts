/** Filters and sorts the spool list. Fast enough to run on every keystroke with thousands of spools. */
import { productName } from '#shared/contract/refusal-messages.ts';
import type { Filament, Shop, Spool } from '#shared/domain/model.ts';
import type { PrinterNames } from '#shared/domain/printers/names.ts';
import { freeMg } from './selectors.ts';
import { weakMemo } from '../../lib/collections.ts';
import { type SortOrder, sortRows } from '../../lib/sorting.ts';
import { isLowStock } from '#shared/domain/spools/warning.ts';

/** `filament` is undefined only while the two tables are inconsistent. */
export type SpoolEntry = Readonly<{ spool: Spool; filament: Filament | undefined }>;

export const COLUMNS = [
  'product',
  'id',
  'remaining',
  'free',
  'place',
  'lot',
  'opened',
  'dried',
  'note',
] as const;
export type SpoolColumn = (typeof COLUMNS)[number];
/** Columns that many shops never fill in. */
const OPTIONAL_COLUMNS = ['lot', 'opened', 'dried'] as const satisfies readonly SpoolColumn[];

/** The optional columns that are empty for every spool. */
export const unusedColumns = weakMemo((spools: Shop['spools']): readonly SpoolColumn[] => {
  const all = [...spools.values()];
  const hasValue = {
    lot: ({ lot }: Spool) => lot !== '',
    opened: ({ openedAt }: Spool) => openedAt !== null,
    dried: ({ driedAt }: Spool) => driedAt !== null,
  };
  return OPTIONAL_COLUMNS.filter((column) => !all.some(hasValue[column]));
});

export type SpoolOrder = SortOrder<SpoolColumn>;

export const PLACES = ['shelf', 'printer'] as const;
export type SpoolFilter = Readonly<{
  /** Terms that must all match, in any order and ignoring case. */
  search: string;
  /** Empty for any. */
  material: string;
  place: '' | (typeof PLACES)[number];
  /** Only spools with a warning: short, empty or low. */
  lowStock: boolean;
  retired: boolean;
}>;

/** Search text and sort keys, cached per spool and filament. */
type IndexedSpool = SpoolEntry &
  Readonly<{
    printer: string | null;
    text: string;
    keys: Readonly<Record<SpoolColumn, string | number | null>>;
  }>;

/** Returns a key whose code unit order is natural order: `S-9` before `S-10`, `Ä` with `A`. */
export function sortKey(text: string): string {
  return text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/\d+/g, (digits) => digits.padStart(12, '0'));
}

const known = new WeakMap<Spool, IndexedSpool>();

function indexSpool(spool: Spool, filament: Filament | undefined, printerName: PrinterNames): IndexedSpool {
  const printer = spool.printer === null ? null : printerName(spool.printer);
  const cached = known.get(spool);
  if (cached !== undefined && cached.filament === filament && cached.printer === printer) return cached;
  const product = filament === undefined ? '' : productName(filament);
  const texts = [product, spool.filament, filament?.hex, ...(filament?.moreHexes ?? [])];
  const own = [spool.id, spool.note, spool.location, spool.lot, printer];
  const entry: IndexedSpool = {
    spool,
    filament,
    printer,
    text: [...texts, ...own].join('\n').toLowerCase(),
    keys: {
      product: sortKey(`${filament?.material ?? ''} ${product}`),
      id: sortKey(spool.id),
      remaining: spool.remainingMg,
      free: freeMg(spool),
      place: placeKey(spool, printer),
      lot: textKey(spool.lot),
      opened: spool.openedAt,
      dried: spool.driedAt,
      note: textKey(spool.note),
    },
  };
  known.set(spool, entry);
  return entry;
}

const textKey = (text: string) => (text === '' ? null : sortKey(text));

/** Shelves first, then printers slot by slot. */
function placeKey({ slot, location }: Spool, printer: string | null): string | null {
  if (printer !== null) return `1${sortKey(`${printer} ${slot ?? 1}`)}`;
  return location === '' ? null : `0${sortKey(location)}`;
}

/** Sorted by product and id, which breaks ties in every column. */
const inOrder = weakMemo((spools: Shop['spools']) =>
  weakMemo((filaments: Shop['filaments']) =>
    weakMemo((printerName: PrinterNames): readonly IndexedSpool[] =>
      [...spools.values()]
        .map((spool) => indexSpool(spool, filaments.get(spool.filament), printerName))
        .sort((a, b) => compare(a.keys.product, b.keys.product) || compare(a.keys.id, b.keys.id)),
    ),
  ),
);

function compare(a: string | number | null, b: string | number | null): number {
  if (a === b || a === null || b === null) return 0;
  return a < b ? -1 : 1;
}

const showId: PrinterNames = (id) => id;

/** Returns the matching spools in the given order. Empty values always sort last. */
export function spoolList(
  { spools, filaments }: Pick<Shop, 'spools' | 'filaments'>,
  filter: SpoolFilter,
  { column, descending }: SpoolOrder,
  printerName = showId,
): readonly SpoolEntry[] {
  const found = inOrder(spools)(filaments)(printerName).filter(matchesFilter(filter));
  return sortRows(found, ({ keys }) => keys[column], descending, compare);
}

function matchesFilter({ search, material, place, lowStock, retired }: SpoolFilter) {
  const terms = search.toLowerCase().split(/\s+/).filter(Boolean);
  return ({ spool, filament, text }: IndexedSpool) =>
    (retired || !spool.retired) &&
    (material === '' || filament?.material === material) &&
    (place === '' || (place === 'printer') === (spool.printer !== null)) &&
    (!lowStock || isLowStock(spool)) &&
    terms.every((word) => text.includes(word));
}

export type Selected = Readonly<{
  /** Ids in list order, followed by the hidden ones. */
  all: readonly string[];
  usable: readonly string[];
  retired: readonly string[];
  /** The number of selected spools hidden by the filter. */
  hidden: number;
}>;

/** Returns the selected spools that still exist. `shown` holds the visible ids in order. */
export function selectedIds(
  ids: ReadonlySet<string>,
  spools: Shop['spools'],
  shown: readonly string[],
): Selected {
  if (ids.size === 0) return { all: [], usable: [], retired: [], hidden: 0 };
  const visible = shown.filter((id) => ids.has(id));
  const known = new Set(visible);
  const rest = [...ids].filter((id) => !known.has(id) && spools.has(id));
  const all = [...visible, ...rest];
  const isRetired = (id: string) => spools.get(id)?.retired === true;
  return {
    all,
    usable: all.filter((id) => !isRetired(id)),
    retired: all.filter(isRetired),
    hidden: rest.length,
  };
}
