/** Counts printed parts by what they are made of. A part's stock and an order's good parts are both such lists. */
import { sumBy } from '../../lib/arrays.ts';
import { colourHex, colourMatches, isHex, materialFamily, normalizeColour } from '../filaments/matching.ts';
import type { JobMaterial } from '../jobs/schema.ts';
import { canBeSame, mainMaterial } from './plates.ts';
import type { MadeOf, StockEntry } from './schema.ts';

export type Stock = readonly StockEntry[];
/** A filament that is asked for, as in a job's `materials`. */
export type Wanted = Pick<JobMaterial, 'material' | 'colour' | 'colourRequired'> &
  Readonly<{ weightMg: number | null }>;
type Used = Omit<Wanted, 'colourRequired'> & Readonly<{ hex?: string | null }>;

/** Leaves out the filaments of supports and inlays. */
export function inMainMaterial<T extends Pick<Used, 'material' | 'weightMg'>>(filaments: readonly T[]): T[] {
  const main = mainMaterial(filaments);
  return filaments.filter(({ material }) => canBeSame(material, main));
}

/** What parts from these filaments are made of. */
export function madeOf(filaments: readonly Used[]): MadeOf {
  const material = mainMaterial(filaments);
  const colours = new Map<string, MadeOf['colours'][number]>();
  for (const { colour, hex } of inMainMaterial(filaments))
    if (colour !== null)
      colours.set(normalizeColour(colour), {
        colour,
        hex: hex ?? (isHex(colour) ? colourHex(colour) : null),
      });
  return {
    material: material && materialFamily(material),
    colours: [...colours].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, colour]) => colour),
  };
}

/** Equal for parts that are kept together, such as those in Grey and in Gray. */
export const stockKey = ({ material, colours }: MadeOf): string =>
  [material, ...colours.map(({ colour }) => normalizeColour(colour))].join('/');

export type Filter = (made: MadeOf) => boolean;

export const sameAs = (made: MadeOf): Filter => {
  const key = stockKey(made);
  return (other) => stockKey(other) === key;
};

/** Accepts parts in the wanted material that have every required colour, and no other. */
export const suiting =
  (filaments: readonly Wanted[]): Filter =>
  ({ material, colours }) => {
    const wanted = inMainMaterial(filaments).map(({ colour, colourRequired }) =>
      colourRequired ? colour : null,
    );
    return (
      canBeSame(mainMaterial(filaments), material) &&
      wanted.every((name) => name === null || colours.some((has) => colourMatches(name, has))) &&
      colours.every((has) => wanted.some((name) => name === null || colourMatches(name, has)))
    );
  };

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
  filter: Filter = () => true,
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
