/** Hands out the parts that each print has made: to its part's oldest deliveries, and then to the stock. */
import type { Cost } from '../library/stock.ts';
import type { Fields } from '../old-shop.ts';

export type Lot = Readonly<{ print: string | null; quantity: number; unitCost?: Fields }>;
export type Supply = Readonly<{ print: string; part: string; at: number; quantity: number }>;

export class LotDealer {
  /** How many of each print's parts have been handed out. The rest are written off on the print's day. */
  readonly received = new Map<string, number>();
  /** Each part's prints that have something left, the newest first. */
  readonly #supplies: Map<string, Supply[]>;

  constructor(supplies: readonly Supply[]) {
    const newestFirst = supplies.toSorted((a, b) => b.at - a.at || (a.print < b.print ? 1 : -1));
    this.#supplies = Map.groupBy(newestFirst, ({ part }) => part);
  }

  /**
   * Call it in the order of time. What no print had made by then was only counted, and costs nothing.
   * @param unitCost of that shortfall, if it is known in another way
   */
  deal(part: string, count: number, at: number, unitCost?: Fields): Lot[] {
    const supplies = this.#supplies.get(part) ?? [];
    const lots: Lot[] = [];
    let left = count;
    for (let oldest = supplies.at(-1); oldest && oldest.at <= at && left > 0; oldest = supplies.at(-1)) {
      const used = this.received.get(oldest.print) ?? 0;
      const quantity = Math.min(left, oldest.quantity - used);
      lots.push({ print: oldest.print, quantity });
      this.received.set(oldest.print, used + quantity);
      left -= quantity;
      if (used + quantity === oldest.quantity) supplies.pop();
    }
    return left > 0 ? [{ print: null, quantity: left, ...(unitCost && { unitCost }) }, ...lots] : lots;
  }
}

/** The first `count` parts of some lots. */
export function firstOf(lots: readonly Lot[], count: number): Lot[] {
  let left = count;
  return lots.flatMap((lot) => {
    const quantity = Math.min(left, lot.quantity);
    left -= quantity;
    return quantity > 0 ? { ...lot, quantity } : [];
  });
}

/** An export has no prints, so its parts keep their average cost. Format 13 did not record what that consists of. */
export const averageOf = ({ millicents, gaps }: Cost, parts: number): Fields | undefined =>
  parts > 0
    ? { filament: Math.floor(millicents / parts), machine: 0, energy: 0, printMs: 0, isComplete: gaps === 0 }
    : undefined;
