/**
 * Applies corrections of mistyped prices. Prints and shipments keep the prices that they were charged, and most are
 * archived, so a correction is applied whenever they are read.
 */
import type { Shop } from '../model.ts';
import type { PriceCorrection } from './schema.ts';

type Corrections = Readonly<{ priceCorrections: Pick<Shop['priceCorrections'], 'get'> }>;

/** Prices are compared with this tolerance, since a price per kg comes from a division. */
const TOLERANCE = 1e-6;

type Charge = Readonly<{
  /** Which price this is, as a key of `firstPrices`. */
  key: string;
  /** When it was charged, in epoch milliseconds. */
  at: number;
  /** The amount that was stored. Null if there was no price at that time. */
  stored: number | null;
  /** Returns the amount at the first price that was set afterwards. */
  first: () => number | null;
  /** Converts a price to the amount that is charged. By default, the two are the same. */
  amountAt?: (price: number, correction: PriceCorrection) => number | null;
}>;

/**
 * The stored amount, or else the first price, with the corrections made since. If 200.00 is corrected to 20.00, an
 * earlier print that was charged 200.00 gets 20.00, and one that was charged 22.00 keeps that.
 */
export function amountOfCharge(
  shop: Corrections,
  { key, at, stored, first, amountAt }: Charge,
): number | null {
  let amount = stored ?? first();
  for (const correction of shop.priceCorrections.get(key)?.corrections ?? []) {
    if (amount === null || (stored !== null && at > correction.at)) continue;
    const [wrong, right] = [correction.wrong, correction.right].map(
      (price) => amountAt?.(price, correction) ?? price,
    ) as [number, number];
    if (Math.abs(amount - wrong) < TOLERANCE) amount = right;
  }
  return amount;
}
