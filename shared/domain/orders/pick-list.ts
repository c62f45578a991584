/** What to fetch from the shelves for the next parcels of several orders at once. */
import { addTo } from '../../lib/maps.ts';
import { compareNatural } from '../../lib/strings.ts';
import { isCalled, isSpelt } from '../catalogue/option-names.ts';
import { buyersTexts, type OrderedValue } from '../catalogue/option-schema.ts';
import type { Product, Shop } from '../model.ts';
import { type Stock, stockKey, take, withEntries } from '../parts/stock.ts';
import { lowerCase } from '../letter-case.ts';
import { type Id, sameText } from '../text.ts';
import { type Parcel, parcelOf, readyParcel } from './parcel.ts';
import type { Order, OrderItem, OrderLine } from './schema.ts';
import type { Shipment } from './shipment-schema.ts';

/** The most orders on one pick list. */
export const MAX_PACKED_ORDERS = 200;

/** Some units of a line and the parts for them. A row with 0 units holds the line's replacements. */
export type ParcelRow = Readonly<{
  line: OrderLine;
  units: number;
  items: readonly Readonly<{ item: OrderItem; parts: Stock }>[];
}>;

/** The rows of several orders that ask for the same thing, added up. */
type PickRow = ParcelRow & Readonly<{ orders: readonly Order[] }>;

type PickList = Readonly<{
  rows: readonly PickRow[];
  boughtParts: readonly Readonly<{ part: Id; name: string; quantity: number; short: number }>[];
}>;

/** What a parcel holds, as its slip lists it. A replacement is only the part that came back, without bought parts. */
export function rowsOf(order: Order, parcel: Parcel = readyParcel(order)): ParcelRow[] {
  const units = new Map(parcel.lines.map((row) => [row.line, row.units]));
  const replaced = new Map(parcel.replacements.map(({ item, parts }) => [order.items[item], parts]));
  const itemsByLine = Map.groupBy(order.items, ({ line }) => line);
  return order.lines.flatMap((line) => {
    const count = units.get(line.id) ?? 0;
    const picks = (itemsByLine.get(line.id) ?? []).map((item) => {
      const { taken, rest } = take(item.allocated, replaced.get(item) ?? 0);
      return {
        sold: { item, parts: take(rest, count * item.perUnit).taken },
        replacement: { item, parts: taken },
      };
    });
    const replacements = picks.map(({ replacement }) => replacement).filter(({ parts }) => parts.length > 0);
    return [
      ...(count > 0 ? [{ line, units: count, items: picks.map(({ sold }) => sold) }] : []),
      ...(replacements.length > 0 ? [{ line, units: 0, items: replacements }] : []),
    ];
  });
}

/** Like `rowsOf`, for a parcel that has been shipped. */
export function rowsOfShipment(order: Order, shipment: Shipment): ParcelRow[] {
  const sent = new Map(shipment.items.map(({ item, parts }) => [item, parts]));
  const items = order.items.map((item, position) => ({ ...item, allocated: sent.get(position) ?? [] }));
  return rowsOf({ ...order, items }, parcelOf(order, shipment));
}

/**
 * The colour or listed value that a line's value stands for. `Rot` gives `Red` if it is an alias of `Red`,
 * and so does a value `Cherry` that is printed in red.
 */
function meaningOf(product: Product | undefined, { option, value }: OrderedValue): string {
  const listed = (product?.options ?? [])
    .filter((candidate) => option === '' || isCalled(candidate, option))
    .flatMap(({ values }) => values)
    .find((entry) => isSpelt(entry, value));
  return listed?.colour ?? listed?.value ?? value;
}

/**
 * A key that is equal for rows that are picked together. Red clips are one row, whether a store's option or
 * the order form asked for red.
 */
function keyOf(order: Order, { line, units, items }: ParcelRow, product: Product | undefined): string {
  const parts = items.map(({ item, parts: picked }) => [item.part, item.perUnit, picked.map(stockKey)]);
  const colours = items.flatMap(({ item }) => item.colours ?? [item.colour]);
  const values = line.values
    .map((ordered) => meaningOf(product, ordered))
    .filter((value) => !colours.some((colour) => sameText(colour ?? '', value)));
  // Replacements and personalised parts get a row for each order.
  const isForOneOrder = units === 0 || buyersTexts(line).some(({ value }) => value !== '');
  return JSON.stringify([
    line.product ?? line.sku,
    values.map(lowerCase),
    parts,
    isForOneOrder && [order.id, units === 0],
  ]);
}

const addRows = (a: PickRow, b: PickRow): PickRow => ({
  line: a.line,
  units: a.units + b.units,
  items: a.items.map(({ item, parts }, position) => ({
    item,
    parts: withEntries(parts, b.items[position]?.parts ?? []),
  })),
  orders: [...new Set([...a.orders, ...b.orders])],
});

export function pickList(
  { parts, products }: Pick<Shop, 'parts' | 'products'>,
  orders: readonly Order[],
): PickList {
  const rows = new Map<string, PickRow>();
  const needed = new Map<Id, number>();
  for (const order of orders)
    for (const row of rowsOf(order)) {
      const key = keyOf(order, row, products.get(row.line.product));
      const existing = rows.get(key);
      const orderRow = { ...row, orders: [order] };
      rows.set(key, existing ? addRows(existing, orderRow) : orderRow);
      for (const { part, quantity } of row.units > 0 ? (row.line.boughtParts ?? []) : [])
        addTo(needed, part, quantity * row.units);
    }
  const boughtParts = [...needed].map(([part, quantity]) => {
    const { name = part, bought } = parts.get(part) ?? {};
    return { part, name, quantity, short: Math.max(0, quantity - Math.max(0, bought?.stock ?? 0)) };
  });
  return {
    rows: [...rows.values()].sort((a, b) => compareNatural(a.line.name, b.line.name)),
    boughtParts: boughtParts.sort((a, b) => compareNatural(a.name, b.name)),
  };
}
