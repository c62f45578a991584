/**
 * What an imported order has set aside, shipped, taken back and refunded. Its items' totals are worked out from these
 * records, and lots are fitted to the parts, so that even an edited file cannot make them disagree.
 */
import { z } from 'zod';
import { distinctBy, sumBy } from '../../lib/arrays.ts';
import { countOfLots, joinLots, takeLots } from '../inventory/lots.ts';
import { MadeOfInput } from '../inventory/stock.ts';
import type { Lots } from '../parts/lot-schema.ts';
import { countOf, negated, withEntries } from '../parts/stock.ts';
import { Count, Price, Timestamp } from '../quantities.ts';
import { Id, line as textLine, Note } from '../text.ts';
import { keptByCustomer, withReplacements } from './returns.ts';
import {
  Discount,
  isOwed,
  MAX_ORDER_LINES,
  neededParts,
  nextNumberOf,
  type Order,
  shippedUnits,
  soldUnits,
} from './schema.ts';
import type { Return, Shipment, ShippedParts } from './shipment-schema.ts';

/**
 * The longest list that a command can have inside another list. Longer ones come as top-level rows that name their
 * record.
 */
export const MAX_NESTED_LIST = 100;
/** This limit and `MAX_MILLICENTS` are low enough for sums to stay exact integers. */
export const Amount = Count.max(1e9);
const MAX_MILLICENTS = 1e13;
const Millicents = Count.max(MAX_MILLICENTS);

export const ImportedStockEntry = MadeOfInput.extend({ quantity: Amount.min(1) });

const UnitCost = z.object({
  filament: Millicents,
  machine: Millicents,
  energy: Millicents,
  printMs: Millicents,
  isComplete: z.boolean(),
});

export const ImportedLots = z
  .array(z.object({ quantity: Amount.min(1), unitCost: UnitCost.optional() }))
  .max(MAX_NESTED_LIST)
  .refine(
    (lots) =>
      sumBy(lots, ({ quantity, unitCost: cost }) =>
        cost ? quantity * (cost.filament + cost.machine + cost.energy) : 0,
      ) <= MAX_MILLICENTS,
    'cost too much',
  )
  .default([])
  .meta({
    description:
      'What the parts have cost, in thousandths of a cent. Parts that are not listed cost nothing.',
  });

const withoutPrints = (lots: z.output<typeof ImportedLots>) => lots.map((lot) => ({ ...lot, print: null }));

/** Lots for exactly `count` parts. If the imported lots cover 3 of 5 parts, the other 2 cost nothing. */
export function lotsFor(count: number, lots: z.output<typeof ImportedLots>): Lots {
  const { taken } = takeLots(withoutPrints(lots), count);
  return joinLots(taken, [{ print: null, quantity: count - countOfLots(taken) }]);
}

const listOf = <S extends z.ZodObject>(row: S) => z.array(row).max(MAX_ORDER_LINES).default([]);
const number = Amount.meta({ description: "Counts the order's shipments and returns together, from 1." });
const Bought = z
  .array(z.object({ part: Id, quantity: Amount, unitMillicents: Millicents.nullable() }))
  .max(MAX_NESTED_LIST);
const ItemParts = z.object({
  item: Amount.meta({ description: 'A position in `items`.' }),
  parts: z.array(ImportedStockEntry).max(MAX_NESTED_LIST),
  lots: ImportedLots,
});

export const ImportedLedger = z.object({
  allocated: listOf(ItemParts).meta({ description: 'The parts that are set aside for the order.' }),
  shipments: listOf(
    z.object({
      number,
      at: Timestamp,
      handedOver: z.boolean(),
      packaging: Bought,
      postageCents: Price.nullable(),
      trackingNumber: textLine(100),
      feeCents: Amount.nullable(),
    }),
  ),
  returns: listOf(
    z.object({ number, at: Timestamp, restock: z.boolean(), replace: z.boolean(), reason: Note }),
  ),
  shippedLines: listOf(
    z.object({
      number,
      line: Amount,
      units: Amount,
      boughtParts: Bought,
      labourMinutes: Amount,
      labourCents: Amount.nullable(),
    }),
  ).meta({ description: 'The `lines` of all shipments.' }),
  movedParts: listOf(ItemParts.extend({ number, part: Id })).meta({
    description: 'The `items` of all shipments and returns.',
  }),
  refunds: listOf(z.object({ at: Timestamp, line: Amount.nullable(), units: Amount, cents: Discount })),
});
type ImportedLedger = z.output<typeof ImportedLedger>;
type MovedParts = ImportedLedger['movedParts'][number];

function withShipment(order: Order, shipment: Omit<Shipment, 'items'>, rows: readonly MovedParts[]): Order {
  const items = rows.map(({ item, part, parts, lots }) => ({
    item,
    part,
    parts: withEntries([], parts),
    lots: lotsFor(countOf(parts), lots),
  }));
  return { ...order, shipments: [...order.shipments, { ...shipment, items }] };
}

/** Adds a return to the order. Null if more parts come back than the customer has. */
function withReturn(
  order: Order,
  returned: Omit<Return, 'items'>,
  rows: readonly MovedParts[],
): Order | null {
  const items: ShippedParts[] = [];
  const next = { ...order, returns: [...order.returns, { ...returned, items }] };
  for (const { item, part, parts, lots } of rows) {
    const withCustomer = keptByCustomer(next, item).find((row) => row.part === part);
    if (withCustomer === undefined || withEntries(negated(withCustomer.parts), parts).length > 0) return null;
    const { taken } = takeLots(withCustomer.lots, countOf(parts), withoutPrints(lots));
    items.push({ item, part, parts: withEntries([], parts), lots: taken });
  }
  return { ...next, items: withReplacements(next, { ...returned, items }, 1) };
}

/** Adds the shipments and returns in order. Null if their numbers have a gap, or a row belongs to none of them. */
function withRecords(empty: Order, { shipments, returns, shippedLines, movedParts }: ImportedLedger) {
  const lines = Map.groupBy(shippedLines, (row) => row.number);
  const moved = Map.groupBy(movedParts, (row) => row.number);
  let order: Order | null = empty;
  for (const record of [...shipments, ...returns].sort((a, b) => a.number - b.number)) {
    if (order === null || record.number !== nextNumberOf(order)) return null;
    const rows = moved.get(record.number) ?? [];
    moved.delete(record.number);
    if ('restock' in record) order = withReturn(order, record, rows);
    else {
      const sold = (lines.get(record.number) ?? []).map(({ number: _number, ...line }) => line);
      lines.delete(record.number);
      order = withShipment(order, { ...record, lines: sold }, rows);
    }
  }
  return lines.size + moved.size === 0 ? order : null;
}

function addsUp(order: Order, { allocated, movedParts, shippedLines }: ImportedLedger): boolean {
  const { lines, items, state, shipments } = order;
  const ids = new Set(lines.map(({ id }) => id));
  return (
    ids.size === lines.length &&
    shippedLines.every(({ line }) => ids.has(line)) &&
    [...allocated, ...movedParts].every(({ item }) => item < items.length) &&
    distinctBy(allocated, ({ item }) => item).length === allocated.length &&
    lines.every((line) => shippedUnits(order, line) <= soldUnits(line)) &&
    items.every((item) => neededParts(order, item) >= 0) &&
    (state !== 'quote' || shipments.length === 0) &&
    (state !== 'delivered' || !isOwed(order))
  );
}

/**
 * Adds the imported records to an order that has no progress yet. Null if they contradict it, as when 5 of the 4
 * ordered units were shipped.
 */
export function withLedger(empty: Order, ledger: ImportedLedger): Order | null {
  const recorded = withRecords(empty, ledger);
  if (recorded === null) return null;
  const partsByItem = (rows: readonly Pick<ShippedParts, 'item' | 'parts'>[]) => {
    const byItem = Map.groupBy(rows, ({ item }) => item);
    return (item: number) => withEntries([], byItem.get(item)?.flatMap(({ parts }) => parts) ?? []);
  };
  const allocatedTo = partsByItem(ledger.allocated);
  const shippedOf = partsByItem(recorded.shipments.flatMap(({ items }) => items));
  const items = recorded.items.map((item, position) => ({
    ...item,
    allocated: allocatedTo(position),
    shipped: shippedOf(position),
  }));
  const order = { ...recorded, items, refunds: ledger.refunds };
  return addsUp(order, ledger) ? order : null;
}
