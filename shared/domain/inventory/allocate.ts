/** Decides where the missing copies of one part come from: the shelf, a plate that has started, or a new plate. */
import { addTo } from '../../lib/maps.ts';
import type { MadeOf } from '../parts/schema.ts';
import { countOf, covering, type Filter, type Stock, take, withEntries } from '../parts/stock.ts';
import type { Id } from '../text.ts';

/** The parts that an order's item or a minimum stock needs. */
export type Claim = Readonly<{
  lacks: number;
  suits: Filter;
  /** It takes any colour, but only one, so a single stock entry or plate must cover all of it. */
  isUndecided?: boolean;
  /** Where its parts may come from, besides its own plates. A `minimum` leaves them on the shelf. */
  takes: 'nothing' | 'shelf' | 'anything' | 'minimum';
}>;

/** A plate that is printing, or waits to be cleared. */
export type Plate = Readonly<{
  print: Id;
  parts: number;
  made: MadeOf;
  /** The claim that it serves first, if any. */
  owner: Claim | undefined;
  /** Whether other claims can count on its spares. */
  isShared: boolean;
}>;

export type Cover = {
  /** What it takes from the shelf. */
  taken: Stock;
  /** What it lacks after that. */
  lacks: number;
  /** The started plates that will supply some of those parts. */
  prints: Id[];
  /** The remainder. */
  toPrint: number;
};

/**
 * If four orders lack 6 clips each, and the first has started a plate of 24, none has anything to print. Waiting plates
 * cover nothing, since their size depends on the printer.
 * @param claims in queue order, with the minimums last
 * @param plates those that will be collected first come first
 * @returns a cover for each claim, and the stock that is left
 */
export function allocate(claims: readonly Claim[], shelf: Stock, plates: readonly Plate[]) {
  const covers = new Map(
    claims.map((claim): [Claim, Cover] => [claim, { taken: [], lacks: claim.lacks, prints: [], toPrint: 0 }]),
  );
  const started = new Map<Claim | undefined, number>();
  for (const { owner, parts } of plates) addTo(started, owner, parts);

  let stock = shelf;
  // In the first pass, the shelf covers only what would otherwise need a new plate. In the second, what is left goes to
  // orders whose own plate has started, so that they are ready sooner.
  for (const savesPlate of [true, false])
    for (const [claim, cover] of covers) {
      if (claim.takes === 'nothing' || claim.takes === 'minimum' || !stock.some(claim.suits)) continue;
      const count = cover.lacks - (savesPlate ? (started.get(claim) ?? 0) : 0);
      if (count <= 0) continue;
      const { taken, rest } = take(stock, count, covering(claim.isUndecided ? cover.lacks : 0, claim.suits));
      stock = rest;
      cover.taken = withEntries(cover.taken, taken);
      cover.lacks -= countOf(taken);
    }
  for (const [{ takes, suits }, cover] of covers) {
    if (takes === 'minimum') cover.lacks = Math.max(0, cover.lacks - countOf(stock, suits));
    cover.toPrint = cover.lacks;
  }

  const left = new Map(plates.map((plate) => [plate, plate.parts]));
  function serve(cover: Cover | undefined, plate: Plate): void {
    const parts = Math.min(cover?.toPrint ?? 0, left.get(plate) ?? 0);
    if (cover === undefined || parts === 0) return;
    cover.toPrint -= parts;
    cover.prints.push(plate.print);
    addTo(left, plate, -parts);
  }
  for (const plate of plates) serve(plate.owner && covers.get(plate.owner), plate);
  for (const plate of plates.filter(({ isShared }) => isShared))
    for (const [{ takes, suits, isUndecided }, cover] of covers) {
      const spares = left.get(plate) ?? 0;
      if (spares === 0) break;
      if (isUndecided && spares < cover.toPrint && plate.made.colours.length > 0) continue;
      if ((takes === 'anything' || takes === 'minimum') && suits(plate.made)) serve(cover, plate);
    }
  return { covers, stock };
}
