/**
 * Undoes a command for an order, a product or a part. Only that record is put back: jobs and stock follow from it, as
 * they do after any command, so what has been printed since is not lost.
 */
import { ENTITIES } from '../entities.ts';
import { accept, edit, refuse } from '../handler.ts';
import type { Activity, ActivityChange } from '../model.ts';
import type { CommandResult, Meta } from '../results.ts';
import { hasPrintedParts, mergeInto, unmerge } from '../parts/handlers.ts';
import { getPart, latestVersion, libraryOf } from '../parts/plates.ts';
import type { Part } from '../parts/schema.ts';
import { negated, sameAs, type Stock, withEntries } from '../parts/stock.ts';
import type { Draft } from '../state/draft.ts';
import { drain } from '../steps.ts';
import type { Id } from '../text.ts';
import { isUnchangedApartFromStock, subjectOf } from '../activity/orders.ts';
import { cancelOrder } from './cancel.ts';
import { resolveSkusOf, supplyOrder, updateOrder } from './handlers.ts';
import { expandSku, withLines } from './lines.ts';
import { saveProduct } from '../catalogue/handlers.ts';
import {
  dueUnits,
  hasUnknownSku,
  isActive,
  isOrdered,
  isOwed,
  nextNumberOf,
  type Order,
  shippedUnits,
} from './schema.ts';
import type { Product } from '../catalogue/schema.ts';
import { withdrawStock } from '../inventory/booking.ts';
import { retireIfBought } from './bought.ts';
import { unlessBelowRefunded } from './refunds.ts';
import { addRejection, removeRejection } from './rejects.ts';
import { addReturn, removeReturn } from './returns.ts';
import { reship, unship } from './shipping.ts';
import { addStock, restock } from '../inventory/stock.ts';

const changedSince = ({ table, id }: ActivityChange) =>
  refuse({ code: 'changedSince', params: { kind: ENTITIES[table].kind, id } });

export function undoOrderActivity(
  draft: Draft,
  activity: Activity,
  action: string,
  meta: Meta,
): CommandResult {
  const change = subjectOf(activity, action);
  if (change === undefined) return refuse({ code: 'notUndoable', params: { activity: activity.id } });
  const { table, id, before } = change;
  if (table === 'parts') return revertParts(draft, activity, meta) ?? accept(id);
  const record = draft.get(table, id);
  if (!isUnchangedApartFromStock(change, record)) return changedSince(change);
  if (table === 'orders') return revertOrder(draft, record as Order, before, meta);
  const result = saveProduct(draft, { ...(record as Product), ...(before ?? { retired: true }) });
  for (const other of activity.changes) if (other.table === 'orders') unmatchLines(draft, other);
  return result;
}

/** Undoes the matching of lines to a product: they wait for their SKU again, unless they can still be matched. */
function unmatchLines(draft: Draft, { id, before, after }: ActivityChange): void {
  const order = draft.get('orders', id);
  if (order === undefined || !isActive(order)) return;
  const { lines: linesBefore = [] }: Partial<Order> = before ?? {};
  const waiting = linesBefore.filter(
    (line) =>
      hasUnknownSku(line) && shippedUnits(order, line) === 0 && hasUnknownSku(expandSku(draft, line).line),
  );
  const { lines: linesAfter = [] }: Partial<Order> = after ?? {};
  const givenPrices = new Map(linesAfter.map((line) => [line.id, line.priceCents]));
  const waitingLine = (lineId: number) => waiting.find((line) => line.id === lineId);
  const lines = order.lines.map((line) => {
    const { quantity, cancelled, discountCents } = line;
    const earlier = waitingLine(line.id);
    if (earlier === undefined) return line;
    // The line loses its price only if it took that from the product.
    const isProductPrice = earlier.priceCents === null && line.priceCents === givenPrices.get(line.id);
    return {
      ...earlier,
      quantity,
      cancelled,
      discountCents,
      priceCents: isProductPrice ? null : line.priceCents,
    };
  });
  // No line has the id 0, so these items no longer want anything.
  const items = order.items.map((item) => (waitingLine(item.line) ? { ...item, line: 0 } : item));
  edit(draft, 'orders', id, withLines(items, lines));
}

/**
 * Removes the order's latest return, rejection or shipment, or adds it again. Null if the activity changed
 * none of the three.
 */
function revertRecords(draft: Draft, order: Order, before: Partial<Order>): CommandResult | null {
  const { shipments = order.shipments, returns = order.returns, rejects = order.rejects } = before;
  const current = () => draft.get('orders', order.id) ?? order;
  const isLatest = ({ number }: Readonly<{ number: number }>, isRemoved: boolean) =>
    number === nextNumberOf(order) - Number(isRemoved);
  const notLatest = refuse({ code: 'notLatestShipment', params: { order: order.id } });
  const results: CommandResult[] = [];
  const [shipment, removesShipment] = differenceOf(order.shipments, shipments);
  if (shipment)
    results.push(
      isLatest(shipment, removesShipment)
        ? (removesShipment ? unship : reship)(draft, order, shipment)
        : notLatest,
    );
  const [returned, removesReturn] = differenceOf(order.returns, returns);
  if (returned)
    results.push(
      isLatest(returned, removesReturn)
        ? (removesReturn ? removeReturn : addReturn)(draft, order, returned)
        : notLatest,
    );
  const [rejection, removesRejection] = differenceOf(order.rejects, rejects);
  if (rejection)
    results.push((removesRejection ? removeRejection : addRejection)(draft, current(), rejection));
  return results.find(({ ok }) => !ok) ?? results[0] ?? null;
}

/**
 * Compares two lists of which one may have an extra record at its end. Returns that record, and whether the
 * undo removes it, which it does if `now` is the longer list.
 */
const differenceOf = <T>(now: readonly T[], before: readonly T[]): [T | undefined, boolean] => [
  now.length === before.length ? undefined : (now[before.length] ?? before[now.length]),
  now.length > before.length,
];

function revertOrder(draft: Draft, order: Order, before: Partial<Order> | null, meta: Meta): CommandResult {
  const { id } = order;
  if (before === null || (before.state === 'cancelled' && before.lines === undefined))
    return cancelOrder.handle(draft, { id, stopPrints: false }, meta);
  const reverted = revertRecords(draft, order, before);
  // A return may have come with a refund.
  if (reverted) return reverted.ok ? edit(draft, 'orders', id, { refunds: before.refunds }) : reverted;
  const restored = { ...order, ...before, ...withLines(order.items, before.lines ?? order.lines) };
  // Redoing a cancellation must not cancel units that have been shipped since.
  if (restored.lines.some((line) => dueUnits(restored, line) < 0))
    return refuse({ code: 'changedSince', params: { kind: 'order', id } });
  const isReopened = !isOrdered(order) && isActive(restored);
  // An edit that removed the last line to be shipped has made the order delivered.
  const current: Order =
    order.state === 'delivered' && isOwed(restored) ? { ...order, state: 'open' } : order;
  const result = drain(
    isReopened ? supplyOrder(draft, restored, meta) : updateOrder(draft, current, restored, meta),
  );
  const stored = draft.get('orders', id);
  // A product may have been added in the meantime.
  if (result.ok && stored !== undefined && isActive(stored)) resolveSkusOf(draft, stored, meta);
  return unlessBelowRefunded(draft, order, result);
}

/**
 * What an activity did to a part's stock, as signed entries. For an undo, it is the opposite of what the
 * undone activity did. The undo's own changes cannot be used, since they leave out the parts that it took
 * back from orders.
 */
function stockChange(draft: Draft, { undoes, changes }: Activity, part: Id): Stock {
  const undone = draft.getArchived('activity', undoes);
  const original = undone ? stockChange(draft, undone, part) : [];
  if (original.length > 0) return negated(original);
  const change = changes.find(({ table, id }) => table === 'parts' && id === part);
  const stockIn = (fields?: Partial<Part> | null) => [
    ...(fields?.stock ?? []),
    ...negated(fields?.missing ?? []),
  ];
  return [...stockIn(change?.after), ...negated(stockIn(change?.before))];
}

/**
 * Whether it is too late to undo a revision that scrapped the old parts. That is so once the new version has been on
 * hand, is on a printer or has a newer version itself. If clip v2 replaced v1 and 4 of v2 are printing, the orders
 * cannot go back to v1.
 */
function isNewVersionMade(draft: Draft, { id, before }: ActivityChange): boolean {
  const { supersededBy = null, mergedInto } = draft.get('parts', id) ?? {};
  const wasScrapped = before?.supersededBy !== undefined && supersededBy !== null && mergedInto === null;
  const next = wasScrapped ? getPart(draft, supersededBy) : undefined;
  return (
    next !== undefined && (next.supersededBy !== null || next.hasHistory || hasPrintedParts(draft, next))
  );
}

/**
 * Restores the parts' names and plates. Stock is changed by the difference: undoing a count from 10 to 14 takes 4 away,
 * and is refused if fewer than 4 are still on hand.
 */
function revertParts(draft: Draft, activity: Activity, meta: Meta): CommandResult | null {
  const changes = activity.changes.filter(({ table }) => table === 'parts');
  for (const change of changes) {
    if (!isUnchangedApartFromStock(change, draft.get('parts', change.id)) || isNewVersionMade(draft, change))
      return changedSince(change);
    for (const added of withEntries([], stockChange(draft, activity, change.id)))
      if (withdrawStock(draft, change.id, added.quantity, sameAs(added)) > 0) return changedSince(change);
  }
  for (const { id, before } of changes) if (before?.mergedInto === null) unmerge(draft, id);
  for (const { id, before } of changes) {
    const {
      stock: _stock,
      mergedInto: _mergedInto,
      ...fields
    }: Partial<Part> = before ?? { plates: [], model: null, template: null };
    edit(draft, 'parts', id, fields);
    if (before === null) retireIfBought(draft, id);
    addStock(draft, id, withEntries([], negated(stockChange(draft, activity, id))));
  }
  for (const { id, before } of changes)
    if (typeof before?.mergedInto === 'string') mergeInto(draft, id, before.mergedInto);
  // If the activity split a new part off another, the new part is merged back, with whatever it has gained
  // since.
  const [first, source] = changes;
  if (first?.before === null && source !== undefined) mergeInto(draft, first.id, source.id);
  // The undo would create a loop of versions if the old part has since been made the newer version of the
  // other.
  const circular = changes.find(({ id }) => latestVersion(libraryOf(draft), id)?.supersededBy);
  if (circular) return changedSince(circular);
  // Approving a slice may also have approved its profile, which is undone too.
  for (const { table, id, before } of activity.changes)
    if (table === 'files' && before?.approvedVersions) edit(draft, table, id, before);
  for (const { id } of changes) restock(draft, id, meta);
  return null;
}
