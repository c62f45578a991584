/** Counts printed parts by what they are made of. A part's stock and an order's good parts are both such lists. */
import { sumBy } from '../../lib/arrays.ts';
import { colourHex, colourMatches, isHex, materialFamily, normalizeColour } from '../filaments/matching.ts';
import type { JobMaterial } from '../jobs/schema.ts';
import { canBeSame, mainFilament, mainMaterial } from './plates.ts';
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
    .filter(({ material }) => canBeSame(material, main?.material ?? null))
    .sort((a, b) => rank(a) - rank(b));
}

/** What parts from these filaments are made of. A tool that changed spools is listed once for each. */
export function madeOf(filaments: readonly Used[]): MadeOf {
  const material = mainMaterial(filaments);
  const colours = new Map<string, MadeOf['colours'][number]>();
  const visible = visibleFilaments(filaments);
  const isPlain = new Set(visible.flatMap(({ colour }) => (colour ? normalizeColour(colour) : []))).size < 2;
  for (const [position, { colour, hex, tool = position }] of visible.entries())
    if (colour !== null)
      colours.set(isPlain ? '' : `${tool}/${normalizeColour(colour)}`, {
        colour,
        hex: hex ?? (isHex(colour) ? colourHex(colour) : null),
      });
  return { material: material && materialFamily(material), colours: [...colours.values()] };
}

/** Equal for parts that are kept together, such as those in Grey and in Gray. */
export const stockKey = ({ material, colours }: MadeOf): string =>
  [material, ...colours.map(({ colour }) => normalizeColour(colour))].join('/');

export type Filter = (made: MadeOf) => boolean;

export const sameAs = (made: MadeOf): Filter => {
  const key = stockKey(made);
  return (other) => stockKey(other) === key;
};

type Colour = MadeOf['colours'][number];

const isOpen = ({ colour, colourRequired }: Wanted) => colour === null || !colourRequired;

const accepts = (wanted: Wanted, has: Colour | undefined) =>
  isOpen(wanted) ||
  (has !== undefined &&
    colourMatches(wanted.colour ?? '', has) &&
    !wanted.otherColours?.includes(normalizeColour(has.colour)));

/**
 * Accepts parts in the wanted material that have each required colour in its place, and no other. A change of spools, or
 * a colour that is not known, leaves only the place of the main one certain.
 */
export function suiting(filaments: readonly Wanted[]): Filter {
  const wanted = visibleFilaments(filaments);
  const main = mainMaterial(filaments);
  return ({ material, colours }) => {
    if (!canBeSame(main, material)) return false;
    if (colours.length === wanted.length) return wanted.every((wish, n) => accepts(wish, colours[n]));
    return (
      wanted.every((wish, n) =>
        n === 0 || isOpen(wish) ? accepts(wish, colours[0]) : colours.some((has) => accepts(wish, has)),
      ) && colours.every((has) => wanted.some((wish) => accepts(wish, has)))
    );
  };
}

/** Narrows a filter to the entries that have `count` parts. Those of unknown colour cannot clash, so any number will do. */
export const covering =
  (count: number, filter: Filter) =>
  (entry: StockEntry): boolean =>
    (entry.quantity >= count || entry.colours.length === 0) && filter(entry);

export const countOf = (stock: Stock, filter: Filter = () => true) => sumBy(stock.filter(filter), 'quantity');

export function withEntries(stock: Stock, added: Stock): Stock {
  const entries = new Map<string, StockEntry>();
  for (const entry of [...stock, ...added]) {
    const same = entries.get(stockKey(entry));
    entries.set(stockKey(entry), same ? { ...same, quantity: same.quantity + entry.quantity } : entry);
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
