/** Counts printed parts by what they are made of. A part's stock and an order's good parts are both such lists. */
import { sumBy } from '../../lib/arrays.ts';
import { colourHex, colourMatches, isHex, materialFamily, normalizeColour } from '../filaments/matching.ts';
import type { JobMaterial } from '../jobs/schema.ts';
import { canBeSameMaterial, mainFilament, mainMaterial } from './plates.ts';
import type { MadeOf, StockEntry } from './schema.ts';

export type Stock = readonly StockEntry[];
/** A filament that is asked for, as in a job's `materials`. */
export type Wanted = Pick<
  JobMaterial,
  'material' | 'colour' | 'colourRequired' | 'otherColours' | 'position'
> &
  Readonly<{ weightMg: number | null }>;
type Used = Omit<Wanted, 'colourRequired'> & Readonly<{ hex?: string | null; tool?: number }>;

/** Leaves out the filaments of supports and inlays. The main one comes first, unless an order has given them positions. */
export function visibleFilaments<T extends Pick<Used, 'material' | 'weightMg' | 'position' | 'tool'>>(
  filaments: readonly T[],
): T[] {
  const main = mainFilament(filaments);
  const isMain = (filament: T) =>
    filament === main || (filament.tool !== undefined && filament.tool === main?.tool);
  const rank = (filament: T) => filament.position ?? (isMain(filament) ? -1 : filaments.length);
  return filaments
    .filter(({ material }) => canBeSameMaterial(material, main?.material ?? null))
    .sort((a, b) => rank(a) - rank(b));
}

/** What parts from these filaments are made of. A tool that changed spools is listed once for each. */
export function madeOf(filaments: readonly Used[]): MadeOf {
  const material = mainMaterial(filaments);
  const colours = new Map<string, MadeOf['colours'][number]>();
  const visible = visibleFilaments(filaments);
  const isOneColour =
    new Set(visible.flatMap(({ colour }) => (colour ? normalizeColour(colour) : []))).size < 2;
  for (const [position, { colour, hex, tool = position }] of visible.entries())
    if (colour !== null)
      colours.set(isOneColour ? '' : `${tool}/${normalizeColour(colour)}`, {
        colour,
        hex: hex ?? (isHex(colour) ? colourHex(colour) : null),
      });
  return { material: material && materialFamily(material), colours: [...colours.values()] };
}

/** A key that is equal for parts that are stocked together, such as those in Grey and in Gray. */
export const stockKey = ({ material, colours }: MadeOf): string =>
  [material, ...colours.map(({ colour }) => normalizeColour(colour))].join('/');

export type Filter = (made: MadeOf) => boolean;

export const sameAs = (made: MadeOf): Filter => {
  const key = stockKey(made);
  return (other) => stockKey(other) === key;
};

type Colour = MadeOf['colours'][number];

const takesAnyColour = ({ colour, colourRequired }: Wanted) => colour === null || !colourRequired;

const accepts = (wanted: Wanted, actual: Colour | undefined) =>
  takesAnyColour(wanted) ||
  (actual !== undefined &&
    colourMatches(wanted.colour ?? '', actual) &&
    !wanted.otherColours?.includes(normalizeColour(actual.colour)));

/**
 * Accepts parts that are in the wanted material, with each required colour in its place and no other colour: red with
 * white lettering will not do for white with red. If the parts have more or fewer colours than were wanted, after a
 * spool change or because one is unknown, only the main colour's place is checked.
 */
export function suiting(filaments: readonly Wanted[]): Filter {
  const wanted = visibleFilaments(filaments);
  const main = mainMaterial(filaments);
  return ({ material, colours }) => {
    if (!canBeSameMaterial(main, material)) return false;
    if (colours.length === wanted.length) return wanted.every((filament, n) => accepts(filament, colours[n]));
    return (
      wanted.every((filament, n) =>
        n === 0 || takesAnyColour(filament)
          ? accepts(filament, colours[0])
          : colours.some((actual) => accepts(filament, actual)),
      ) && colours.every((actual) => wanted.some((filament) => accepts(filament, actual)))
    );
  };
}

/**
 * Narrows a filter to the entries with at least `count` parts, so that 10 clips in any colour are not 6 red and 4 blue.
 * Parts of unknown colour cannot clash, so any number of them will do.
 */
export const covering =
  (count: number, filter: Filter) =>
  (entry: StockEntry): boolean =>
    (entry.quantity >= count || entry.colours.length === 0) && filter(entry);

export const countOf = (stock: Stock, filter: Filter = () => true) => sumBy(stock.filter(filter), 'quantity');

/** Adds up two lists by material and colour, and drops the entries that come to 0 or less. */
export function withEntries(stock: Stock, added: Stock): Stock {
  const entries = new Map<string, StockEntry>();
  for (const entry of [...stock, ...added]) {
    const existing = entries.get(stockKey(entry));
    entries.set(
      stockKey(entry),
      existing ? { ...existing, quantity: existing.quantity + entry.quantity } : entry,
    );
  }
  return [...entries.values()].filter(({ quantity }) => quantity > 0);
}

/** Takes up to `count` parts, from the largest entries first, so that an order gets few different colours. */
export function take(
  stock: Stock,
  count: number,
  filter: (entry: StockEntry) => boolean = () => true,
): { taken: Stock; rest: Stock } {
  const taken: StockEntry[] = [];
  let left = count;
  for (const entry of stock.filter(filter).sort((a, b) => b.quantity - a.quantity)) {
    if (left > 0) taken.push({ ...entry, quantity: Math.min(left, entry.quantity) });
    left -= entry.quantity;
  }
  return { taken, rest: withEntries(stock, negated(taken)) };
}

export const negated = (stock: Stock): Stock =>
  stock.map((entry) => ({ ...entry, quantity: -entry.quantity }));
