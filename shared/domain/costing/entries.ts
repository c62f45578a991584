/**
 * Turns stored records into dated amounts, which reports and orders add up. Each record gives its own
 * entries, and their sums always satisfy: spent = cost of goods + stock + work in progress + write-offs.
 */
import { addTo } from '../../lib/maps.ts';
import type { Order, Print } from '../model.ts';
import { MILLICENTS_PER_CENT } from '../prints/prices.ts';
import { chargesOf, listPriceOf, priceOfUnits, splitCents } from '../orders/price.ts';
import type { Shipment, ShippedParts, UsedBoughtPart } from '../orders/shipment-schema.ts';
import type { Adjustment, ChargedTo, PrintCost } from '../parts/lot-schema.ts';
import { boughtPriceOf, feeOf, labourOf, postageOf } from './charges.ts';
import { addCost, type Costs, NO_COST, totalOf } from './costs.ts';
import { type Share, sharesOf } from '../jobs/parts.ts';

export const COST_KINDS = [
  'filament',
  'machine',
  'energy',
  'labour',
  'boughtParts',
  'packaging',
  'postage',
  'fees',
  'writeOffs',
] as const;
export type CostKind = (typeof COST_KINDS)[number];

export type Entry = Readonly<{
  /** Epoch milliseconds. */
  at: number;
  kind: 'sales' | CostKind;
  /** Sales are in the order's currency, and costs in the shop's. */
  millicents: number;
  /** False if a price or an amount is missing. */
  isComplete: boolean;
  chargedTo: ChargedTo;
  /** The units sold, for `sales`. */
  units?: number;
  /**
   * For `machine`, this gives the print time. For `writeOffs`, it breaks the loss down into filament, machine
   * and energy.
   */
  printing?: PrintCost;
}>;

const writeOffEntry = (at: number, chargedTo: ChargedTo, printing: PrintCost): Entry => ({
  at,
  kind: 'writeOffs',
  millicents: totalOf(printing),
  isComplete: printing.isComplete,
  chargedTo,
  printing,
});

/**
 * The write-offs for a print's failure or bad parts, dated when its plate was cleared. A print that has not
 * been cleared has none.
 */
export const entriesOfPrint = (costs: Costs, print: Print): Entry[] =>
  sharesOf(print).flatMap((share) => entriesOfShare(costs, share));

function entriesOfShare(costs: Costs, print: Share): Entry[] {
  const [output] = print.outputs;
  if (output === undefined) return [];
  const { at, quantity, chargedTo } = output.received;
  const loss = costs.lossOf(print);
  // A plate without bad parts loses only a rounding remainder, so a missing price does not make that loss
  // incomplete.
  return [writeOffEntry(at, chargedTo, { ...loss, isComplete: loss.isComplete || quantity === print.parts })];
}

/**
 * The write-off for an adjustment. Parts that were only counted never cost anything, so they do not make it incomplete.
 */
export function entryOfAdjustment(costs: Costs, { at, chargedTo, lots }: Adjustment): Entry {
  const priced = lots.filter(({ print, unitCost }) => print !== null || unitCost !== undefined);
  return writeOffEntry(at, chargedTo, addCost(NO_COST, costs.costOfLots(priced), -1));
}

/** The entries for the filament, machine time and energy of some printing. */
export function printingEntries(at: number, chargedTo: ChargedTo, printing: PrintCost): Entry[] {
  const { filament, machine, energy, isComplete } = printing;
  return [
    { at, kind: 'filament', millicents: filament, isComplete, chargedTo },
    { at, kind: 'machine', millicents: machine, isComplete, chargedTo, printing },
    { at, kind: 'energy', millicents: energy, isComplete, chargedTo },
  ];
}

/**
 * An entry for an amount.
 * @param millicents null if the amount is not known
 */
export const entryOf = (
  at: number,
  kind: Entry['kind'],
  chargedTo: ChargedTo,
  millicents: number | null,
): Entry => ({
  at,
  kind,
  millicents: millicents ?? 0,
  isComplete: millicents !== null,
  chargedTo,
});

export const inMillicents = (cents: number | null) => (cents === null ? null : cents * MILLICENTS_PER_CENT);

/** Shares an amount among the order's lines by their list price. */
function spread({ id, lines }: Order, entry: Entry): Entry[] {
  if (entry.millicents === 0 && entry.isComplete) return [];
  const step = entry.millicents % MILLICENTS_PER_CENT === 0 ? MILLICENTS_PER_CENT : 1;
  const shares = splitCents(entry.millicents / step, lines.map(listPriceOf));
  return lines.map((line, position) => ({
    ...entry,
    millicents: (shares[position] ?? 0) * step,
    chargedTo: { order: id, line: line.id },
  }));
}

function boughtEntry(costs: Costs, at: number, kind: CostKind, chargedTo: ChargedTo, used: UsedBoughtPart) {
  const unit = boughtPriceOf(costs.shop, at, used);
  return entryOf(at, kind, chargedTo, unit === null ? null : unit * used.quantity);
}

const goodsEntries = (costs: Costs, order: Order, at: number, rows: readonly ShippedParts[], sign: 1 | -1) =>
  rows.flatMap(({ item, lots }) => {
    const chargedTo = { order: order.id, line: order.items[item]?.line ?? 0 };
    return printingEntries(at, chargedTo, addCost(NO_COST, costs.costOfLots(lots), sign));
  });

/**
 * The sales, labour and bought parts of a shipment's lines. `sold` has each line's units in earlier shipments, and is
 * updated.
 */
function* lineEntries(costs: Costs, order: Order, { at, lines }: Shipment, sold: Map<number, number>) {
  const byId = new Map(order.lines.map((line) => [line.id, line]));
  for (const shipped of lines) {
    const line = byId.get(shipped.line);
    if (line === undefined) continue;
    const { units } = shipped;
    const chargedTo = { order: order.id, line: line.id };
    const from = sold.get(line.id) ?? 0;
    addTo(sold, line.id, units);
    const sales = entryOf(
      at,
      'sales',
      chargedTo,
      inMillicents(priceOfUnits(order, line, from, from + units)),
    );
    yield { ...sales, units, isComplete: line.priceCents !== null };
    if (shipped.labourMinutes > 0 || shipped.labourCents !== 0)
      yield entryOf(at, 'labour', chargedTo, inMillicents(labourOf(costs.shop, at, shipped)));
    for (const used of shipped.boughtParts) yield boughtEntry(costs, at, 'boughtParts', chargedTo, used);
  }
}

/**
 * The sales and costs of what an order has shipped. Units count on the day of their shipment. The charges for
 * shipping, work and set-up, the store's fees and any earlier refund count on the day of the first shipment.
 */
export function* entriesOfOrder(costs: Costs, order: Order): Generator<Entry> {
  const [first] = order.shipments;
  if (first === undefined) return;
  const spreadOverLines = (at: number, kind: Entry['kind'], cents: number | null) =>
    spread(order, entryOf(at, kind, null, inMillicents(cents)));
  yield* spreadOverLines(first.at, 'sales', chargesOf(order));
  yield* spreadOverLines(first.at, 'fees', feeOf(costs.shop, order));
  const sold = new Map<number, number>();
  for (const shipment of order.shipments) {
    const { at, items, packaging } = shipment;
    yield* lineEntries(costs, order, shipment, sold);
    yield* goodsEntries(costs, order, at, items, 1);
    yield* spreadOverLines(at, 'postage', postageOf(costs.shop, order, shipment));
    for (const used of packaging) yield* spread(order, boughtEntry(costs, at, 'packaging', null, used));
  }
  for (const { at, items, restock } of order.returns)
    if (restock) yield* goodsEntries(costs, order, at, items, -1);
  for (const { at, line, cents } of order.refunds) {
    const day = Math.max(at, first.at);
    if (line === null || !order.lines.some(({ id }) => id === line))
      yield* spreadOverLines(day, 'sales', -cents);
    else if (cents !== 0) yield entryOf(day, 'sales', { order: order.id, line }, inMillicents(-cents));
  }
}
