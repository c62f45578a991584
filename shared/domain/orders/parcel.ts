/** What goes into an order's next parcel. */
import { sumBy } from '../../lib/arrays.ts';
import { weakMemo } from '../../lib/weak-memo.ts';
import { countOf } from '../parts/stock.ts';
import {
  dueUnits,
  hasUnknownSku,
  isActive,
  type Order,
  type OrderItem,
  type OrderLine,
  shippedUnits,
} from './schema.ts';
import type { Shipment } from './shipment-schema.ts';
import { isLineUndecided } from './undecided.ts';

/** Whole units by line id, and single parts that replace returned ones by position in the order's items. */
export type Parcel = Readonly<{
  lines: readonly Readonly<{ line: number; units: number }>[];
  replacements: readonly Readonly<{ item: number; parts: number }>[];
}>;

export const isEmptyParcel = ({ lines, replacements }: Parcel): boolean =>
  lines.length + replacements.length === 0;

const itemsByLine = weakMemo(({ items }: Order) => Map.groupBy(items, ({ line }) => line));

export const itemsOf = (order: Order, { id }: Pick<OrderLine, 'id'>): readonly OrderItem[] =>
  itemsByLine(order).get(id) ?? [];

/** How many replacements for returned parts have yet to be shipped. */
export const dueReplacements = (order: Order, item: OrderItem): number =>
  isActive(order) && item.replacements > 0
    ? item.replacements - (countOf(item.shipped) - item.perUnit * shippedUnits(order, { id: item.line }))
    : 0;

/**
 * How many replacements can be shipped now. They get the parts that are set aside before the line's units do.
 */
const readyReplacements = (order: Order, item: OrderItem) =>
  Math.min(dueReplacements(order, item), countOf(item.allocated));

/** How many of a line's units have all their parts. With 5 shades and 3 feet set aside, that is 3 lamps. */
export function readyUnits(order: Order, line: OrderLine): number {
  if (hasUnknownSku(line) || isLineUndecided(order, line)) return 0;
  // A bundle's parts are on other lines, so it is ready only once the whole order is.
  if (line.contains && order.state !== 'ready') return 0;
  const unitsOf = (item: OrderItem) =>
    Math.floor((countOf(item.allocated) - readyReplacements(order, item)) / item.perUnit);
  return Math.min(dueUnits(order, line), ...itemsOf(order, line).map(unitsOf));
}

/** Everything that could be shipped now. */
export const readyParcel = (order: Order): Parcel => ({
  lines: order.lines
    .map((line) => ({ line: line.id, units: readyUnits(order, line) }))
    .filter(({ units }) => units > 0),
  replacements: order.items
    .map((item, position) => ({ item: position, parts: readyReplacements(order, item) }))
    .filter(({ parts }) => parts > 0),
});

/** How many parts of each item a parcel holds, by position in the order's items. */
export function partsIn(order: Order, { lines, replacements }: Parcel): number[] {
  const units = Map.groupBy(lines, ({ line }) => line);
  const extra = Map.groupBy(replacements, ({ item }) => item);
  return order.items.map(
    ({ line, perUnit }, position) =>
      perUnit * sumBy(units.get(line) ?? [], 'units') + sumBy(extra.get(position) ?? [], 'parts'),
  );
}

/** The parcel that a shipment held. Any parts beyond those of its units were replacements. */
export function parcelOf(order: Order, shipment: Shipment): Parcel {
  const lines = shipment.lines.map(({ line, units }) => ({ line, units }));
  const sold = partsIn(order, { lines, replacements: [] });
  const replacements = shipment.items
    .map(({ item, parts }) => ({ item, parts: countOf(parts) - (sold[item] ?? 0) }))
    .filter(({ parts }) => parts > 0);
  return { lines, replacements };
}
