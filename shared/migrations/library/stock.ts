/** Printed parts by what they are made of, and their cost, as formats 12 and 13 had them. */
import { type Colour, normalizeColour } from '../filaments/colours.ts';

export type MadeOf = Readonly<{ material: string | null; colours: readonly Colour[] }>;
export type StockEntry = MadeOf & Readonly<{ quantity: number }>;

/** Equal for parts that are kept together, such as those in Grey and in Gray. */
export const stockKey = ({ material, colours }: MadeOf): string =>
  [material, ...colours.map(({ colour }) => normalizeColour(colour))].join('/');

/** `gaps` counts the prices that were not known. */
export type Cost = Readonly<{ millicents: number; gaps: number }>;
export const NO_COST: Cost = { millicents: 0, gaps: 0 };

export const addCost = (a: Cost, b: Cost): Cost => ({
  millicents: a.millicents + b.millicents,
  gaps: a.gaps + b.gaps,
});

/** Whether an order is still in the shop. */
export const isActive = ({ state }: Readonly<{ state: string }>) => state === 'open' || state === 'ready';
