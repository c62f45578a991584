/** What one order has cost so far. */
import type { Order, Print } from '../model.ts';
import { labourCentsOf } from '../orders/charges.ts';
import { unitMillicentsOf } from '../prints/prices.ts';
import { type OrderLine, shippedUnits } from '../orders/schema.ts';
import { countOf } from '../parts/stock.ts';
import { settingsOf } from '../settings/schema.ts';
import { liveOrArchived } from '../state/archives.ts';
import { isFromSubmitter } from '../orders/lookup.ts';
import { usualPackaging } from '../orders/shipping.ts';
import { Draft } from '../state/draft.ts';
import { byLoss } from '../state/keys.ts';
import { feeOf } from './charges.ts';
import { addCost, type Costs, NO_COST } from './costs.ts';
import {
  entriesOfOrder,
  entriesOfPrint,
  type Entry,
  entryOf,
  entryOfAdjustment,
  inMillicents,
  printingEntries,
} from './entries.ts';

/** The order's cleared prints that failed or had bad parts. */
function lossesOf({ shop }: Costs, { id }: Order): Print[] {
  const ids = new Set([...shop.index.find('prints', byLoss(id)), ...shop.archive.prints.find(byLoss(id))]);
  return [...ids].flatMap((print) => liveOrArchived(shop, 'prints', print) ?? []);
}

/** The bought parts and labour that a line's unshipped units will take, at today's prices. */
function* unshippedLineEntries({ shop }: Costs, order: Order, line: OrderLine): Generator<Entry> {
  const units = line.quantity - line.cancelled - shippedUnits(order, line);
  if (units === 0) return;
  const chargedTo = { order: order.id, line: line.id };
  for (const { part, quantity } of line.boughtParts ?? []) {
    const unit = unitMillicentsOf(shop.parts.get(part));
    yield entryOf(0, 'boughtParts', chargedTo, unit === null ? null : unit * quantity * units);
  }
  const minutes = (shop.products.get(line.product)?.labourMinutes ?? 0) * units;
  yield entryOf(
    0,
    'labour',
    chargedTo,
    inMillicents(labourCentsOf(minutes, settingsOf(shop).labourRateCents)),
  );
}

/**
 * The usual packaging and postage of one more parcel. A submitter's order has none, since it is handed over.
 */
function* nextParcelEntries({ shop }: Costs, order: Order): Generator<Entry> {
  const draft = new Draft(shop);
  if (order.state === 'delivered' || isFromSubmitter(draft, order)) return;
  for (const { part, quantity } of usualPackaging(draft)) {
    const unit = unitMillicentsOf(shop.parts.get(part));
    yield entryOf(0, 'packaging', null, unit === null ? null : unit * quantity);
  }
  const postageCents = draft.settings.postageCents ?? (order.shippingCents > 0 ? null : 0);
  yield entryOf(0, 'postage', null, inMillicents(postageCents));
}

/**
 * The costs that an order will get when it ships: the parts set aside for it, and what shipping them adds.
 */
function* unshippedEntries(costs: Costs, order: Order): Generator<Entry> {
  for (const { part, line, allocated } of order.items)
    if (allocated.length > 0)
      yield* printingEntries(
        0,
        { order: order.id, line },
        addCost(NO_COST, costs.averageOf(part), countOf(allocated)),
      );
  for (const line of order.lines) yield* unshippedLineEntries(costs, order, line);
  yield* nextParcelEntries(costs, order);
  if (order.shipments.length === 0) yield entryOf(0, 'fees', null, inMillicents(feeOf(costs.shop, order)));
}

/**
 * An order's costs: what the Profit report charges to it and, unless it is cancelled, what shipping it will
 * add. If its 2 parts took 5 prints of 1.00 each, because 3 failed, the total is 5.00.
 */
export const costEntriesOf = (costs: Costs, order: Order): Entry[] => [
  ...entriesOfOrder(costs, order).filter(({ kind }) => kind !== 'sales'),
  ...lossesOf(costs, order)
    .flatMap((print) => entriesOfPrint(costs, print))
    .filter(({ chargedTo }) => chargedTo?.order === order.id),
  ...costs.adjustmentsOf(order.id).map((adjustment) => entryOfAdjustment(costs, adjustment)),
  ...(order.state === 'cancelled' ? [] : unshippedEntries(costs, order)),
];
