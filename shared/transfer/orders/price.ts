/** Works out from an order's rows what was paid for it. */
import type { OrderPreset } from '../../contract/import-export.ts';
import { isSameValue } from '../../domain/canonical.ts';
import { type Order, refundedCentsOf } from '../../domain/orders/schema.ts';
import { sumBy } from '../../lib/arrays.ts';
import { clamp } from '../../lib/numbers.ts';
import type { OrderRow, Reduction } from './layouts.ts';
import { firstOf } from './statuses.ts';

const totalOf = (rows: readonly Readonly<{ priceCents?: number | null; quantity?: number }>[]) =>
  sumBy(rows, ({ priceCents, quantity = 0 }) => (priceCents ?? 0) * quantity);

const centsOf = (reduction: Reduction, price: number) =>
  typeof reduction === 'number' ? reduction : Math.round((price * reduction.percent) / 100);

/** An order's amount is in one of its rows, repeated in each, or split among them. */
function amountOf(rows: readonly OrderRow[], field: 'discountCents' | 'refundedCents'): number {
  const given = rows.flatMap((row) => row[field] ?? []);
  const [first = 0] = given;
  // A percentage or a yes that stands in some rows only is for those.
  const isOnce =
    given.every((one) => isSameValue(one, first)) &&
    (typeof first === 'number' || given.length === rows.length);
  const total = isOnce
    ? centsOf(first, totalOf(rows))
    : sumBy(rows, (row) => centsOf(row[field] ?? 0, totalOf([row])));
  // Some files give it a minus sign. Our own export does so only for what rounding took off the unit prices.
  return -total <= sumBy(rows, ({ quantity = 0 }) => quantity) / 2 ? total : -total;
}

/** What was paid for all rows before any refund, and what was refunded. */
function paymentOf(rows: readonly OrderRow[], preset: OrderPreset | undefined) {
  const total = totalOf(rows);
  const subtotal = firstOf(rows, 'subtotal');
  const discount = amountOf(rows, 'discountCents');
  const lineDiscounts = sumBy(rows, (row) => Math.abs(centsOf(row.lineDiscount ?? 0, totalOf([row]))));
  const refunded = amountOf(rows, 'refundedCents');
  // Its unit prices are after discounts and its quantities after refunds, so only the subtotal shows what else was refunded.
  if (preset === 'woocommerce')
    return subtotal === undefined ? { paid: total, refunded: 0 } : { paid: subtotal - discount, refunded };
  // Its discount includes those of the lines, and free shipping.
  if (preset === 'shopify')
    return { paid: Math.min(total, subtotal ?? total - (discount || lineDiscounts)), refunded };
  return { paid: total - discount - lineDiscounts, refunded };
}

/**
 * The inputs that bring a new order's price to what was paid.
 * @param wanted the rows that become its lines. The others keep their share.
 */
export function priceInputs(
  rows: readonly OrderRow[],
  wanted: readonly OrderRow[],
  preset: OrderPreset | undefined,
) {
  const total = totalOf(rows);
  const { paid, refunded } = paymentOf(rows, preset);
  // Without prices in the file, the lines get those of their products.
  const share = (cents: number) => (total === 0 ? cents : Math.round((cents * totalOf(wanted)) / total));
  const discount = preset === 'woocommerce' && refunded > 0 ? 0 : total - paid;
  const currency = firstOf(rows, 'currency')?.toUpperCase() ?? '';
  return {
    currency: /^[A-Z]{3}$/.test(currency) ? currency : null,
    discountCents: share(discount),
    refundedCents: Math.max(0, share(total - discount - (paid - refunded))),
  };
}

/** The `refundedCents` of an order that was imported earlier. An older file never lowers it. */
export function laterRefund(
  rows: readonly OrderRow[],
  order: Order,
  preset: OrderPreset | undefined,
): number {
  const price = totalOf(order.lines) + order.setupCents - order.discountCents;
  const { paid, refunded } = paymentOf(rows, preset);
  const isWhole =
    firstOf(rows, 'payment') === 'refunded' || rows.every(({ status }) => status === 'refunded');
  // Some of the refund may be for units that are not on the order.
  const partly = totalOf(rows) === 0 ? refunded : clamp(price - (paid - refunded), 0, refunded);
  return Math.max(refundedCentsOf(order), isWhole ? price : partly);
}
