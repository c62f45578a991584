/**
 * Undoes a command for an order, a product or a part. Only that record is put back: jobs and stock follow from it, as
 * they do after any command, so what has been printed since is not lost.
 */
import { ENTITIES } from '../entities.ts';
import { accept, edit, refuse } from '../handler.ts';
import type { Activity, ActivityChange } from '../model.ts';
import type { CommandResult, Meta } from '../results.ts';
import { isSameValue } from '../canonical.ts';
import type { Draft } from '../state/draft.ts';
import { isStillAsLeft, subjectOf } from '../activity/orders.ts';
import { cancelOrder, resolveSkusOf, supplyOrder, updateOrder } from './handlers.ts';
import { bySku } from '../state/keys.ts';
import { withLines } from './lines.ts';
import { countPart, editPart, saveProduct } from './product-handlers.ts';
import { designOf, hasUnknownSku, isActive, type Order, type Part, type Product } from './schema.ts';
import { withdrawStock } from './settle.ts';
import { addStock, restock } from './stock.ts';

export function undoOrderActivity(
  draft: Draft,
  activity: Activity,
  action: string,
  meta: Meta,
): CommandResult {
  const change = subjectOf(activity, action);
  if (change === undefined) return refuse({ code: 'notUndoable', params: { activity: activity.id } });
  const { table, id, before } = change;
  const record = draft.get(table, id);
  const changedSince = refuse({ code: 'changedSince', params: { kind: ENTITIES[table].kind, id } });
  if (!isStillAsLeft(change, record)) return changedSince;
  if (table === 'orders') return revertOrder(draft, record as Order, before, meta);
  if (table === 'parts' && before === null) return countPart.handle(draft, { id, stock: 0 }, meta);
  if (table === 'parts') return revertPart(draft, record as Part, before ?? {}, meta) ?? changedSince;
  const result = saveProduct(draft, { ...(record as Product), ...(before ?? { retired: true }) }, meta);
  for (const other of activity.changes) if (other.table === 'orders') forgetSkus(draft, other);
  return result;
}

/** Makes the lines that the activity gave a product wait again, if no product has their SKU now. */
function forgetSkus(draft: Draft, { id, before }: ActivityChange): void {
  const order = draft.get('orders', id);
  if (order === undefined || !isActive(order)) return;
  const { lines: old = [] }: Partial<Order> = before ?? {};
  const waiting = old.filter(
    (line) => hasUnknownSku(line) && draft.find('products', bySku(line.sku)).length === 0,
  );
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
  if (before.state === 'delivered' && order.state !== 'ready')
    return refuse({ code: 'orderState', params: { order: id, state: order.state } });
  const restored = { ...order, ...before, ...withLines(order.items, before.lines ?? order.lines) };
  const isReopened = order.state === 'cancelled' && isActive(restored);
  const result = isReopened ? supplyOrder(draft, restored, meta) : updateOrder(draft, order, restored, meta);
  const stored = draft.get('orders', id);
  // A product may have been added in the meantime.
  if (result.ok && stored !== undefined && isActive(stored)) resolveSkusOf(draft, stored, meta);
  return result;
}

/** A count is undone by its difference. Returns null if parts that it added have been delivered. */
function revertPart(draft: Draft, part: Part, before: Partial<Part>, meta: Meta): CommandResult | null {
  const { id } = part;
  const { counted, name } = before;
  if (counted === undefined) {
    const design = designOf({ ...part, ...before });
    return editPart.handle(draft, { id, name, ...(!isSameValue(design, designOf(part)) && design) }, meta);
  }
  edit(draft, 'parts', id, { counted });
  if (counted > part.counted) addStock(draft, id, counted - part.counted);
  else if (withdrawStock(draft, id, part.counted - counted, meta) > 0) return null;
  restock(draft, id, meta);
  return accept(id);
}
