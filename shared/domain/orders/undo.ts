/**
 * Undoes a command for an order, a product or a part. Only that record is put back: jobs and stock follow from it, as
 * they do after any command, so what has been printed since is not lost.
 */
import { ENTITIES } from '../entities.ts';
import { accept, edit, refuse } from '../handler.ts';
import type { Activity, ActivityChange } from '../model.ts';
import type { CommandResult, Meta } from '../results.ts';
import { hasParts, mergeInto, unmerge } from '../parts/handlers.ts';
import { getPart, latestVersion, libraryOf } from '../parts/plates.ts';
import type { Part } from '../parts/schema.ts';
import { negated, sameAs, type Stock, withEntries } from '../parts/stock.ts';
import type { Draft } from '../state/draft.ts';
import { drain } from '../steps.ts';
import type { Id } from '../text.ts';
import { isStillAsLeft, subjectOf } from '../activity/orders.ts';
import { cancelOrder, resolveSkusOf, supplyOrder, updateOrder } from './handlers.ts';
import { expandSku, withLines } from './lines.ts';
import { saveProduct } from '../catalogue/handlers.ts';
import { hasUnknownSku, isActive, isOrdered, type Order } from './schema.ts';
import type { Product } from '../catalogue/schema.ts';
import { withdrawStock } from '../inventory/booking.ts';
import { retireIfBought } from './bought.ts';
import { setRejects } from './rejects.ts';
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
  if (!isStillAsLeft(change, record)) return changedSince(change);
  if (table === 'orders') return revertOrder(draft, record as Order, before, meta);
  const result = saveProduct(draft, { ...(record as Product), ...(before ?? { retired: true }) });
  for (const other of activity.changes) if (other.table === 'orders') forgetSkus(draft, other);
  return result;
}

/** Makes the lines that the activity gave a product wait again, unless they are still understood. */
function forgetSkus(draft: Draft, { id, before }: ActivityChange): void {
  const order = draft.get('orders', id);
  if (order === undefined || !isActive(order)) return;
  const { lines: old = [] }: Partial<Order> = before ?? {};
  const waiting = old.filter((line) => hasUnknownSku(line) && hasUnknownSku(expandSku(draft, line).line));
  const waitingLine = (lineId: number) => waiting.find((line) => line.id === lineId);
  const lines = order.lines.map((line) => ({ ...(waitingLine(line.id) ?? line), quantity: line.quantity }));
  // No line has the id 0.
  const items = order.items.map((item) => (waitingLine(item.line) ? { ...item, line: 0 } : item));
  edit(draft, 'orders', id, withLines(items, lines));
}

function revertOrder(draft: Draft, order: Order, before: Partial<Order> | null, meta: Meta): CommandResult {
  const { id } = order;
  if (before === null || before.state === 'cancelled')
    return cancelOrder.handle(draft, { id, stopPrints: false }, meta);
  if (before.rejects !== undefined) return setRejects(draft, order, before.rejects);
  if (before.state === 'delivered' && order.state !== 'ready')
    return refuse({ code: 'orderState', params: { order: id, state: order.state } });
  const restored = { ...order, ...before, ...withLines(order.items, before.lines ?? order.lines) };
  const isReopened = !isOrdered(order) && isActive(restored);
  const result = drain(
    isReopened ? supplyOrder(draft, restored, meta) : updateOrder(draft, order, restored, meta),
  );
  const stored = draft.get('orders', id);
  // A product may have been added in the meantime.
  if (result.ok && stored !== undefined && isActive(stored)) resolveSkusOf(draft, stored, meta);
  return result;
}

/**
 * What an activity did to a part's stock, as entries to add up. An undo is the opposite of what it undid: its own record
 * lacks the parts that it took back from orders.
 */
function stockChange(draft: Draft, { undoes, changes }: Activity, part: Id): Stock {
  const undone = draft.getArchived('activity', undoes);
  const original = undone ? stockChange(draft, undone, part) : [];
  if (original.length > 0) return negated(original);
  const change = changes.find(({ table, id }) => table === 'parts' && id === part);
  const stockIn = (fields?: Partial<Part> | null) => fields?.stock ?? [];
  return [...stockIn(change?.after), ...negated(stockIn(change?.before))];
}

/** Orders cannot return to a version whose parts were no good once they have parts of its successor, or are printing some. */
function isNewVersionMade(draft: Draft, { id, before }: ActivityChange): boolean {
  const { supersededBy = null, mergedInto } = draft.get('parts', id) ?? {};
  const isCancelled = before?.supersededBy !== undefined && supersededBy !== null && mergedInto === null;
  const next = isCancelled ? getPart(draft, supersededBy) : undefined;
  return next !== undefined && (next.supersededBy !== null || next.printed > 0 || hasParts(draft, next));
}

/** Puts back names and plates. Stock is undone by its difference, which is refused if those parts have been delivered. */
function revertParts(draft: Draft, activity: Activity, meta: Meta): CommandResult | null {
  const changes = activity.changes.filter(({ table }) => table === 'parts');
  for (const change of changes) {
    if (!isStillAsLeft(change, draft.get('parts', change.id)) || isNewVersionMade(draft, change))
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
  // What has come to a new part since goes to the one that its plates return to.
  const [first, source] = changes;
  if (first?.before === null && source !== undefined) mergeInto(draft, first.id, source.id);
  // Meanwhile the two parts may have become versions of each other the other way round.
  const circular = changes.find(({ id }) => latestVersion(libraryOf(draft), id)?.supersededBy);
  if (circular) return changedSince(circular);
  for (const { id } of changes) restock(draft, id, meta);
  return null;
}
