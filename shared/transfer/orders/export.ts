/** Exports orders as CSV, in the plain format that `plan.ts` reads. */
import { colourText } from '../../domain/parts/schema.ts';
import type { Order, State } from '../../domain/model.ts';
import type { Amount } from '../../domain/orders/progress.ts';
import { Costs } from '../../domain/costing/costs.ts';
import { type LineSummary, summariseOrder } from '../../domain/costing/summary.ts';
import {
  isPriced,
  linePriceOf,
  listPriceOf,
  paidOf,
  shareOf,
  workCentsOf,
} from '../../domain/orders/price.ts';
import { refundedCentsOf, soldUnits } from '../../domain/orders/schema.ts';
import { settingsOf } from '../../domain/settings/schema.ts';
import { liveOrArchived } from '../../domain/state/archives.ts';
import { byId, type Id } from '../../domain/text.ts';
import { archivedRecords } from '../../domain/state/archived-records.ts';
import { sumBy } from '../../lib/arrays.ts';
import { BYTE_ORDER_MARK, writeCsv } from '../csv.ts';
import { amount } from '../sheets/codecs.ts';
import type { Column } from '../sheets/sheet.ts';
import { FIELD_COLUMNS } from './layouts.ts';
import { writeVariations } from './variations.ts';

type Row = Readonly<{ order: Order; part: LineSummary; totals: ReturnType<typeof summariseOrder> | null }>;

const money = (cents: number | null | undefined) =>
  typeof cents === 'number' ? (cents / 100).toFixed(2) : null;
const TOTALS = { price: 'price', cost: 'cost', 'expected cost': 'expectedCost', margin: 'margin' } as const;

type Cells = Record<string, (row: Row) => string | number | null | undefined>;

const columnsNamed = (fields: readonly string[]) =>
  fields.flatMap((name) => FIELD_COLUMNS.filter(({ field }) => field === name));

const cellsOf = (columns: readonly Column[]): Cells =>
  Object.fromEntries(columns.map(({ header, write }) => [header, ({ order }: Row) => write(order)]));

function columnsOf(currency: string): Cells {
  return {
    Order: ({ order }) => order.externalId ?? order.id,
    ...cellsOf(columnsNamed(['id', 'customer', 'state', 'createdAt', 'dueAt', 'deliveredAt'])),
    SKU: ({ part }) => part.line.sku,
    Item: ({ part }) => part.line.name,
    Colour: ({ part }) => colourText(part.line),
    Quantity: ({ part }) => part.line.quantity,
    'Unit price': ({ part }) => money(part.line.priceCents),
    'Line price': ({ part }) => money(part.totalCents && linePriceOf(part.line)),
    Currency: ({ order }) => order.currency ?? currency,
    Variations: ({ part }) => writeVariations(part.line.values),
    // The number of parts is unknown while the SKU is.
    Parts: ({ part }) => (part.items.length === 0 ? null : part.wanted),
    'Good parts': ({ part }) => part.good,
    ...Object.fromEntries(
      Object.entries(TOTALS).map(([name, key]) => [
        `Order ${name}`,
        ({ totals }: Row) => money(totals?.[key].cents),
      ]),
    ),
    Incomplete: ({ totals }) =>
      Object.entries(TOTALS)
        .flatMap(([name, key]) => (isIncomplete(totals?.[key]) ? [name] : []))
        .join('; '),
    ...cellsOf(columnsNamed(['note', 'setupCents', 'discountCents'])),
    Refunded: ({ order }) => amount('cents').write(Math.max(0, refundedCentsOf(order))),
    ...cellsOf(columnsNamed(['feeCents'])),
    'Line discount': ({ part }) => amount('cents').write(part.line.discountCents),
    // The columns above keep their place.
    ...cellsOf(FIELD_COLUMNS),
  };
}

const isIncomplete = (amount: Amount | undefined) => amount?.complete === false;

/**
 * The order without its cancelled units, which were never sold. Its discount makes up the difference, so that the file
 * reads back at the same price.
 */
function asSold(order: Order): Order {
  if (order.lines.every((line) => soldUnits(line) === 0)) return order;
  const lines = order.lines.map((line) => {
    const sold = { ...line, quantity: soldUnits(line), cancelled: 0 };
    const discountCents = listPriceOf(sold) - shareOf(linePriceOf(line), 0, sold.quantity, line.quantity);
    return line.cancelled === 0 ? line : { ...sold, discountCents };
  });
  const charged = sumBy(lines, linePriceOf) + order.setupCents + order.shippingCents;
  const paid = paidOf({ ...order, state: 'open' }) - Math.min(0, refundedCentsOf(order));
  return { ...order, lines, discountCents: isPriced(order) ? charged - paid : order.discountCents };
}

function* allOrders({ orders, archive }: State): Generator<Order> {
  for (const order of archivedRecords(archive.orders)) if (!orders.has(order.id)) yield order;
  yield* [...orders.values()].sort((a, b) => a.createdAt - b.createdAt || byId(a.id, b.id));
}

/**
 * Yields the file's lines: one per line of an order. Archived orders come first, then the others, oldest first. An order's totals are only in its first row, so
 * that a column can be added up. Unknown values are empty.
 */
export function* writeOrders(shop: State, only?: Id): Generator<string, undefined> {
  const columns = columnsOf(settingsOf(shop).currency);
  const cells = Object.values(columns);
  yield BYTE_ORDER_MARK;
  yield* writeCsv([Object.keys(columns)]);
  const orders = only === undefined ? allOrders(shop) : [liveOrArchived(shop, 'orders', only) ?? []].flat();
  const costs = new Costs(shop);
  for (const order of orders) {
    const summary = summariseOrder(shop, order, costs);
    // The file has one column for the set-up fee and all work.
    const sold = asSold({ ...order, setupCents: workCentsOf(order), work: [] });
    const rows = summary.lines
      .map((part, position) => ({ ...part, line: sold.lines[position] ?? part.line }))
      .filter(({ line }) => line.quantity > 0)
      .map((part, n): Row => ({ order: sold, part, totals: n === 0 ? summary : null }));
    yield* writeCsv(rows.map((row) => cells.map((cell) => String(cell(row) ?? ''))));
  }
}
