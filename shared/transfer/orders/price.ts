/** Reads an order's rows as the payment that a connected store would report. */
import type { OrderPreset } from '../../contract/import-export.ts';
import { isSameValue } from '../../domain/canonical.ts';
import { splitCents } from '../../domain/orders/price.ts';
import { feesAs, NOTHING_PAID, withOnlyUnits, withoutTax } from '../../domain/stores/payment.ts';
import type { Payment } from '../../domain/stores/schema.ts';
import { sum, sumBy } from '../../lib/arrays.ts';
import { clamp } from '../../lib/numbers.ts';
import type { OrderRow, Reduction } from './layouts.ts';
import { firstOf } from './statuses.ts';

/** Where a file comes from. `own` is PrintRaft's export, and undefined any other table. */
export type Origin = OrderPreset | 'own' | undefined;

const listPriceOf = ({ priceCents = 0, quantity = 0 }: OrderRow) => priceCents * quantity;

const centsOf = (reduction: Reduction, price: number) =>
  typeof reduction === 'number' ? reduction : Math.round((price * reduction.percent) / 100);

/** Other programs may write a discount with a minus sign. In our own export, that means that more was paid. */
const signed = (cents: number, origin: Origin) => (origin === 'own' ? cents : Math.abs(cents));

/**
 * An order's amount is in one of its rows or repeated in each. If the rows differ, each has its own.
 * @param prices of each row, for percentages
 */
function amountsOf(
  rows: readonly OrderRow[],
  field: 'discountCents' | 'refundedCents',
  origin: Origin,
  prices = rows.map(listPriceOf),
) {
  const given = rows.flatMap((row) => row[field] ?? []);
  const [first = 0] = given;
  const none = rows.map(() => 0);
  // A percentage or a yes that stands in some rows only is for those.
  const isOnce =
    given.every((amount) => isSameValue(amount, first)) &&
    (typeof first === 'number' || given.length === rows.length);
  if (isOnce) return { order: signed(centsOf(first, sum(prices)), origin), byRow: none };
  const byRow = rows.map((row, position) => signed(centsOf(row[field] ?? 0, prices[position] ?? 0), origin));
  // Etsy puts the order's amount in its first row, and 0 in the others.
  const isOrders = origin === 'etsy' || byRow.some((cents, position) => cents > (prices[position] ?? 0));
  return isOrders ? { order: sum(byRow), byRow: none } : { order: 0, byRow };
}

/** Takes an order's discount off its lines, in proportion. */
function lessDiscount(prices: readonly number[], discountCents: number): number[] {
  const shares = splitCents(discountCents, prices);
  return prices.map((cents, position) => cents - (shares[position] ?? 0));
}

const shippingLess = (cents: number, discount: number) => cents - clamp(discount, 0, Math.max(0, cents));

/** An order's shipping or tax is in one of its rows, repeated in each, or split among them. */
function chargeOf(rows: readonly OrderRow[], field: 'shippingCents' | 'shippingDiscount' | 'tax'): number {
  const given = rows.flatMap((row) => row[field] ?? []);
  return new Set(given).size === 1 ? (given[0] ?? 0) : sum(given);
}

/** The amounts as the file has them, which may include tax. A line's key is the position of its row. */
function statedPayment(rows: readonly OrderRow[], origin: Origin): Payment {
  const discounts = amountsOf(rows, 'discountCents', origin);
  const prices = rows.map((row, position) => {
    const own = signed(centsOf(row.lineDiscount ?? 0, listPriceOf(row)), origin);
    return listPriceOf(row) - own - (discounts.byRow[position] ?? 0);
  });
  const refunds = amountsOf(rows, 'refundedCents', origin, lessDiscount(prices, discounts.order));
  const currency = firstOf(rows, 'currency')?.toUpperCase() ?? '';
  const lines = rows.map(({ quantity = 0 }, position) => ({
    key: String(position),
    quantity,
    refundedUnits: 0,
    cents: prices[position] ?? 0,
    refundedCents: refunds.byRow[position] ?? 0,
  }));
  return {
    ...NOTHING_PAID,
    currency: /^[A-Z]{3}$/.test(currency) ? currency : null,
    lines,
    discountCents: discounts.order,
    shippingCents: shippingLess(
      chargeOf(rows, 'shippingCents'),
      Math.abs(chargeOf(rows, 'shippingDiscount')),
    ),
    setupCents: firstOf(rows, 'setupCents') ?? 0,
    refundedCents: refunds.order,
  };
}

/** Shopify's discount includes those of the lines, and free shipping. Only its subtotal tells them apart. */
function fromShopify(stated: Payment, rows: readonly OrderRow[]): Payment {
  const list = sumBy(rows, listPriceOf);
  const onLines = stated.lines.map(({ cents }, position) => listPriceOf(rows[position] ?? {}) - cents);
  const offGoods = Math.max(
    0,
    list - (firstOf(rows, 'subtotal') ?? list - (stated.discountCents || sum(onLines))),
  );
  const shares = splitCents(Math.min(offGoods, sum(onLines)), onLines);
  return {
    ...stated,
    lines: stated.lines.map((line, position) => ({
      ...line,
      cents: listPriceOf(rows[position] ?? {}) - (shares[position] ?? 0),
    })),
    discountCents: offGoods - sum(shares),
    shippingCents: shippingLess(stated.shippingCents, stated.discountCents - offGoods),
  };
}

/** WooCommerce's unit prices are after coupons and its quantities after refunds, so its rows lack this much of the goods. */
const goneCents = (rows: readonly OrderRow[]) =>
  (firstOf(rows, 'subtotal') ?? 0) -
  amountsOf(rows, 'discountCents', 'woocommerce').order -
  sumBy(rows, listPriceOf);

/** What the rows lack is a negative discount, and fees are what remains of the total. */
function fromWooCommerce(stated: Payment, rows: readonly OrderRow[]): Payment {
  const subtotal = firstOf(rows, 'subtotal');
  if (subtotal === undefined) return { ...stated, discountCents: 0, refundedCents: 0 };
  const goods = subtotal - stated.discountCents;
  const total = firstOf(rows, 'total');
  const hasEveryPart = total !== undefined && rows.some((row) => 'tax' in row && 'shippingCents' in row);
  const fees = feesAs([hasEveryPart ? total - chargeOf(rows, 'tax') - stated.shippingCents - goods : 0]);
  return { ...stated, ...fees, discountCents: fees.discountCents - goneCents(rows) };
}

/**
 * Takes the tax out of refunds, and out of prices if the total shows that they include it: with 3.80 of tax, a vase at
 * 23.80 makes a total of 23.80 or of 27.60.
 */
function netOfTax(stated: Payment, rows: readonly OrderRow[], known?: 'added') {
  const tax = chargeOf(rows, 'tax');
  const goods = stated.lines.map(({ cents }) => cents);
  const charged = sum(goods) - stated.discountCents + stated.shippingCents + stated.setupCents;
  const total = firstOf(rows, 'total') ?? charged + tax;
  const net = (cents: number) => withoutTax(cents, total, tax);
  const lines = stated.lines.map((line) => ({ ...line, refundedCents: net(line.refundedCents) }));
  const payment = { ...stated, lines, refundedCents: net(stated.refundedCents) };
  if (known === 'added' || tax <= 0 || total - charged > tax / 2)
    return { payment, netPriceOf: (cents: number) => cents };
  const [shippingCents = 0, setupCents = 0, ...shares] = splitCents(Math.max(0, charged - tax), [
    stated.shippingCents,
    stated.setupCents,
    ...lessDiscount(goods, stated.discountCents),
  ]);
  const netLines = lines.map((line, position) => ({ ...line, cents: shares[position] ?? 0 }));
  return {
    payment: { ...payment, lines: netLines, discountCents: 0, shippingCents, setupCents },
    netPriceOf: net,
  };
}

function readPayment(rows: readonly OrderRow[], origin: Origin) {
  const stated = statedPayment(rows, origin);
  if (origin === 'shopify') return netOfTax(fromShopify(stated, rows), rows);
  if (origin === 'woocommerce') return netOfTax(fromWooCommerce(stated, rows), rows, 'added');
  return netOfTax(stated, rows);
}

/** What was paid for an order and paid back, by the latest file. */
export function paymentIn(rows: readonly OrderRow[], origin: Origin): Payment {
  const isWhole =
    firstOf(rows, 'payment') === 'refunded' || rows.every(({ status }) => status === 'refunded');
  return isWhole ? NOTHING_PAID : readPayment(rows, origin).payment;
}

/**
 * The amounts of a new order, and of each of its lines.
 * @param wanted the positions of the rows that become its lines. The others keep their share.
 */
export function priceInputs(rows: readonly OrderRow[], wanted: ReadonlySet<number>, origin: Origin) {
  const { payment: whole, netPriceOf } = readPayment(rows, origin);
  // Units that were refunded before the order arrived are neither a sale nor a refund.
  const gone = origin === 'woocommerce' ? clamp(goneCents(rows), 0, whole.refundedCents) : 0;
  const payment = withOnlyUnits(
    { ...whole, discountCents: whole.discountCents + gone, refundedCents: whole.refundedCents - gone },
    ({ key, quantity }) => (wanted.has(Number(key)) ? quantity : 0),
  );
  const { currency, discountCents, shippingCents, setupCents, refundedCents } = payment;
  const lines = [...wanted].map((position) => {
    const { priceCents, quantity = 0 } = rows[position] ?? {};
    const { cents = 0, refundedCents: refunded = 0 } = whole.lines[position] ?? {};
    const net = priceCents && netPriceOf(priceCents);
    return { priceCents: net, discountCents: (net ?? 0) * quantity - cents, refundedCents: refunded };
  });
  return { order: { currency, discountCents, shippingCents, setupCents }, lines, refundedCents };
}
