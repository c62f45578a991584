/**
 * What an imported order has set aside, shipped, taken back and refunded. Its items' totals are worked out from these
 * records, and lots are fitted to the parts, so that an edited file cannot set them apart.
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

/** The longest list that a command can have within another. Longer ones are given as rows with their record's number. */
export const MAX_IN_ROW = 100;
/** These are far enough below the largest exact integer for sums to stay exact. */
export const Amount = Count.max(1e9);
const MAX_WORTH = 1e13;
const Worth = Count.max(MAX_WORTH);

export const Entry = MadeOfInput.extend({ quantity: Amount.min(1) });

const UnitCost = z.object({
  filament: Worth,
  machine: Worth,
  energy: Worth,
  printMs: Worth,
  isComplete: z.boolean(),
});

export const ImportedLots = z
  .array(z.object({ quantity: Amount.min(1), unitCost: UnitCost.optional() }))
  .max(MAX_IN_ROW)
  .refine(
    (lots) =>
      sumBy(lots, ({ quantity, unitCost: cost }) =>
        cost ? quantity * (cost.filament + cost.machine + cost.energy) : 0,
      ) <= MAX_WORTH,
    'cost too much',
  )
  .default([])
  .meta({ description: 'What the parts have cost, in thousandths of a cent. Any others cost nothing.' });

const withoutPrints = (lots: z.output<typeof ImportedLots>) => lots.map((lot) => ({ ...lot, print: null }));

/** Exactly `count` parts. If the lots have 3 of 5, the other 2 were only counted. */
export function lotsFor(count: number, lots: z.output<typeof ImportedLots>): Lots {
  const { taken } = takeLots(withoutPrints(lots), count);
  return joinLots(taken, [{ print: null, quantity: count - countOfLots(taken) }]);
}

const listOf = <S extends z.ZodObject>(row: S) => z.array(row).max(MAX_ORDER_LINES).default([]);
const number = Amount.meta({ description: "Counts the order's shipments and returns together, from 1." });
const Bought = z
  .array(z.object({ part: Id, quantity: Amount, unitMillicents: Worth.nullable() }))
  .max(MAX_IN_ROW);
const ItemParts = z.object({
  item: Amount.meta({ description: 'A position in `items`.' }),
  parts: z.array(Entry).max(MAX_IN_ROW),
  lots: ImportedLots,
});

export const ImportedLedger = z.object({
  allocated: listOf(ItemParts).meta({ description: 'The parts that are set aside for it.' }),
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
type Moved = ImportedLedger['movedParts'][number];

function withShipment(order: Order, shipment: Omit<Shipment, 'items'>, rows: readonly Moved[]): Order {
  const items = rows.map(({ item, part, parts, lots }) => ({
    item,
    part,
    parts: withEntries([], parts),
    lots: lotsFor(countOf(parts), lots),
  }));
  return { ...order, shipments: [...order.shipments, { ...shipment, items }] };
}

/** Null if the customer did not have those parts. */
function withReturn(order: Order, head: Omit<Return, 'items'>, rows: readonly Moved[]): Order | null {
  const items: ShippedParts[] = [];
  const next = { ...order, returns: [...order.returns, { ...head, items }] };
  for (const { item, part, parts, lots } of rows) {
    const kept = keptByCustomer(next, item).find((row) => row.part === part);
    if (kept === undefined || withEntries(negated(kept.parts), parts).length > 0) return null;
    const { taken } = takeLots(kept.lots, countOf(parts), withoutPrints(lots));
    items.push({ item, part, parts: withEntries([], parts), lots: taken });
  }
  return { ...next, items: withReplacements(next, { ...head, items }, 1) };
}

/** Null unless the records are numbered without a gap, and each row belongs to one of them. */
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
 * Gives an order without any progress its records. Null if they contradict it, as when it has shipped 5 of the 4 that were
 * ordered.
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
