/** Calls off the replacements for units that a buyer has been refunded instead. */
import { sumBy } from '../../lib/arrays.ts';
import { takeLots } from '../inventory/lots.ts';
import { countOf, take } from '../parts/stock.ts';
import { dueReplacements } from './parcel.ts';
import { nextNumberOf, type Order, type OrderItem, type OrderLine } from './schema.ts';
import type { ShippedParts } from './shipment-schema.ts';

/** How many of a line's units some parts belong to. For a lamp with 4 feet, 1 shade and 2 feet are 1 lamp. */
const unitsWith = (order: Order, { id }: OrderLine, partsOf: (item: OrderItem, position: number) => number) =>
  Math.max(
    0,
    ...order.items.map((item, position) =>
      item.line === id ? Math.ceil(partsOf(item, position) / item.perUnit) : 0,
    ),
  );

/** The line's units that wait for a replacement. */
export const unitsToReplace = (order: Order, line: OrderLine): number =>
  unitsWith(order, line, (item) => dueReplacements(order, item));

/** The line's units that have come back, and are not replaced. */
export function unitsGivenBack(order: Order, line: OrderLine): number {
  const rows = order.returns.flatMap(({ replace, items }) => (replace ? [] : items));
  return unitsWith(order, line, (_, position) =>
    sumBy(rows, ({ item, parts }) => (item === position ? countOf(parts) : 0)),
  );
}

function splitRow(row: ShippedParts, count: number) {
  const parts = take(row.parts, count);
  const lots = takeLots(row.lots, countOf(parts.taken));
  return {
    taken: { ...row, parts: parts.taken, lots: lots.taken },
    rest: { ...row, parts: parts.rest, lots: lots.rest },
  };
}

const hasParts = ({ parts }: ShippedParts) => parts.length > 0;

/**
 * The order without the replacements for some of a line's units, the latest first. If 1 of the 2 parts of a return is no
 * longer replaced, it becomes a return of its own, with the same date.
 */
export function withoutReplacements(order: Order, { id }: OrderLine, units: number): Order {
  const calledOff = order.items.map((item) =>
    item.line === id ? Math.min(dueReplacements(order, item), units * item.perUnit) : 0,
  );
  const left = [...calledOff];
  const returns = [...order.returns];
  for (const [position, returned] of [...order.returns.entries()].toReversed()) {
    if (!returned.replace) continue;
    const rows = returned.items.map((row) => {
      const count = left[row.item] ?? 0;
      left[row.item] = Math.max(0, count - countOf(row.parts));
      return splitRow(row, count);
    });
    const refunded = rows.map(({ taken }) => taken).filter(hasParts);
    const replaced = rows.map(({ rest }) => rest).filter(hasParts);
    if (replaced.length === 0) returns[position] = { ...returned, replace: false };
    else if (refunded.length > 0) {
      returns[position] = { ...returned, items: replaced };
      returns.push({
        ...returned,
        number: nextNumberOf({ ...order, returns }),
        items: refunded,
        replace: false,
      });
    }
  }
  const items = order.items.map((item, position) => ({
    ...item,
    replacements: item.replacements - (calledOff[position] ?? 0),
  }));
  return { ...order, items, returns };
}
