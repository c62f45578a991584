/** What to fetch from the shelves for several orders at once. */
import { compareNatural } from '../../lib/strings.ts';
import type { Shop } from '../model.ts';
import { stockKey, withEntries } from '../parts/stock.ts';
import type { Id } from '../text.ts';
import { boughtPartsNeeded } from './bought.ts';
import { buyersTexts } from '../catalogue/option-schema.ts';
import type { Order, OrderItem, OrderLine } from './schema.ts';

/** The most orders on one pick list. */
export const MAX_PACKED_ORDERS = 200;

/** Lines for the very same thing, added up. */
type PickRow = Readonly<{ line: OrderLine; items: readonly OrderItem[]; orders: readonly Order[] }>;

type PickList = Readonly<{
  rows: readonly PickRow[];
  boughtParts: readonly Readonly<{ part: Id; name: string; quantity: number; short: number }>[];
}>;

/** Whether rejected parts have reopened the order, so that its customer has the others already. */
export const wasDelivered = ({ state, deliveredAt }: Order) => state !== 'delivered' && deliveredAt !== null;

function keyOf(order: Order, line: OrderLine, items: readonly OrderItem[]): string {
  const parts = items.map(({ part, perUnit, held }) => [part, perUnit, held.map(stockKey)]);
  // What carries a buyer's text is for one order only.
  const isOwn = wasDelivered(order) || buyersTexts(line).some(({ value }) => value !== '');
  return JSON.stringify([line.product ?? line.sku, line.values, parts, isOwn && order.id]);
}

const addRows = (a: PickRow, b: PickRow): PickRow => ({
  line: { ...a.line, quantity: a.line.quantity + b.line.quantity },
  items: a.items.map((item, position) => {
    const { wanted = 0, held = [] } = b.items[position] ?? {};
    return { ...item, wanted: item.wanted + wanted, held: withEntries(item.held, held) };
  }),
  orders: [...new Set([...a.orders, ...b.orders])],
});

export function pickList({ parts }: Pick<Shop, 'parts'>, orders: readonly Order[]): PickList {
  const rows = new Map<string, PickRow>();
  for (const order of orders) {
    const itemsByLine = Map.groupBy(order.items, ({ line }) => line);
    for (const { boughtParts: _, ...line } of order.lines) {
      const items = itemsByLine.get(line.id) ?? [];
      const key = keyOf(order, line, items);
      const row = { line, items, orders: [order] };
      const same = rows.get(key);
      rows.set(key, same ? addRows(same, row) : row);
    }
  }
  const boughtParts = [...boughtPartsNeeded(orders)].map(([part, quantity]) => {
    const { name = part, bought } = parts.get(part) ?? {};
    return { part, name, quantity, short: Math.max(0, quantity - Math.max(0, bought?.stock ?? 0)) };
  });
  return {
    rows: [...rows.values()].sort((a, b) => compareNatural(a.line.name, b.line.name)),
    boughtParts: boughtParts.sort((a, b) => compareNatural(a.name, b.name)),
  };
}
