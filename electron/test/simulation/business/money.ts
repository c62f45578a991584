/** The world's own account of the money. Costs are in millicents, and prices in cents. */
import { sum, sumBy } from '#shared/lib/arrays.ts';
import { FOUND, type Pile } from './piles.ts';
import {
  type Line,
  MIXED_MM,
  type Order,
  type PriceName,
  type Prices,
  type Print,
  slotsOf,
  type World,
} from './world.ts';

export const MILLI = 1_000;
export const WATTS = 200;
export const PACK_SIZE = 40;
export const FEE_PER_ORDER_CENTS = 30;

/** What was used before it had a price costs the first price that it got. */
const priceOf = (world: World, prices: Prices, name: PriceName) =>
  prices[name] ?? world.firstPrices[name] ?? 0;

/** Filament is priced by the kilogram, the machine by the hour, and power by the kilowatt-hour. */
const costsOf = (world: World, { colour, grams, minutes, prices, member }: Print) =>
  [
    grams * priceOf(world, prices, colour),
    (minutes * priceOf(world, prices, 'machine') * MILLI) / 60,
    (minutes * WATTS * priceOf(world, prices, 'power')) / 60,
  ]
    .map(Math.round)
    .map((cost) => {
      const upTo = (mm: number) => Math.round((cost * mm) / MIXED_MM);
      return member ? upTo(member.toMm) - upTo(member.fromMm) : cost;
    });

/** A piece costs its share of its print, in whole millicents. */
function costOfPiles(world: World, piles: readonly Pile[]): number {
  return sumBy(
    piles.flatMap(({ prints }) => prints),
    (number) => {
      const print = number === FOUND ? undefined : world.prints[number - 1];
      return print ? sumBy(costsOf(world, print), (cost) => Math.floor(cost / print.pieces)) : 0;
    },
  );
}

/** What one unit brings in, in fractional cents. The order's discount is shared by list price. */
function unitPriceOf({ lines, discountCents }: Order, line: Line): number {
  const listPrice = sumBy(lines, ({ priceCents, quantity }) => priceCents * quantity);
  return line.priceCents * (1 - discountCents / listPrice) - line.discountCents / line.quantity;
}

/** Once an order has shipped, its lines keep their shares of its discount, whatever becomes of the others. */
export function fixDiscounts(order: Order): void {
  if (order.parcels.length === 0) return;
  const discounts = order.lines.map((line) => (line.priceCents - unitPriceOf(order, line)) * line.quantity);
  for (const [position, line] of order.lines.entries()) line.discountCents = discounts[position] ?? 0;
  order.discountCents = 0;
}

/** What the customer has paid and not got back with a cancelled unit, in fractional cents. */
export function paidOf(order: Order): number {
  const unitsOf = (line: Line) =>
    order.isCancelled && order.parcels.length > 0 ? line.shipped : line.quantity - line.cancelled;
  return sumBy(order.lines, (line) => unitPriceOf(order, line) * unitsOf(line)) + order.shippingCents;
}

/** In fractional cents. Nothing is earned before the first parcel. */
export const netSalesOf = (order: Order): number =>
  order.parcels.length === 0
    ? 0
    : sumBy(order.lines, (line) => unitPriceOf(order, line) * line.shipped) +
      order.shippingCents -
      order.refundedCents;

function feeOf(world: World, { store, parcels: [first] }: Order): number {
  const percent = store && first ? priceOf(world, first.prices, 'fee') : 0;
  return first && percent > 0 ? Math.round((first.paidCents * percent) / 100) + FEE_PER_ORDER_CENTS : 0;
}

/** What the parcels have cost besides their printed parts. */
export function chargesOf(world: World) {
  const parcels = world.orders.flatMap((order) => order.parcels);
  const packs = (name: 'magnet' | 'mailer') =>
    sumBy(
      parcels,
      (parcel) => (parcel[`${name}s`] * priceOf(world, parcel.prices, name) * MILLI) / PACK_SIZE,
    );
  return {
    labour: sumBy(
      parcels,
      ({ prices, labourMinutes }) => (labourMinutes * priceOf(world, prices, 'labour') * MILLI) / 60,
    ),
    boughtParts: packs('magnet'),
    packaging: packs('mailer'),
    postage:
      sumBy(parcels, ({ prices, postageCents }) => postageCents ?? priceOf(world, prices, 'postage')) * MILLI,
    fees: sumBy(world.orders, (order) => feeOf(world, order)) * MILLI,
  };
}

/** Where the money for printing has gone. What is in none of these places was lost. */
export function printingOf(world: World) {
  const spentOn = (...places: readonly Print['place'][]) =>
    sumBy(world.prints, (print) => (places.includes(print.place) ? sum(costsOf(world, print)) : 0));
  const kept = world.orders.flatMap(slotsOf).flatMap(({ slot }) => Object.values(slot.kept));
  return {
    spent: spentOn('plate', 'cleared'),
    inProgress: spentOn('plate'),
    stock: costOfPiles(
      world,
      Object.values(world.designs).map(({ shelf }) => shelf),
    ),
    sold: costOfPiles(world, [...kept, world.returnedScrap]),
  };
}
