/** Checks a store's order against the limits on its size. */
import { MAX_OPTIONS, MAX_VALUE } from '../catalogue/option-schema.ts';
import { MAX_ORDER_LINES } from '../orders/schema.ts';
import { MAX_PARTS, MAX_PRICE } from '../quantities.ts';
import type { OrderLimit, StoreOrder } from './schema.ts';

/** The first limit of `StoreOrder` that an order exceeds, if any. */
export function passedLimit({ lines }: StoreOrder): OrderLimit | undefined {
  if (lines.length > MAX_ORDER_LINES) return 'tooManyLines';
  if (lines.some(({ quantity }) => quantity > MAX_PARTS)) return 'tooManyUnits';
  if (lines.some(({ priceCents }) => (priceCents ?? 0) > MAX_PRICE)) return 'priceTooHigh';
  if (lines.some(({ values }) => values.length > MAX_OPTIONS)) return 'tooManyValues';
  const values = lines.flatMap((line) => line.values);
  return values.some(({ value }) => value.length > MAX_VALUE) ? 'textTooLong' : undefined;
}
