/**
 * Undoes a command for an order, a product or a part. Only that record is put back: jobs and stock follow from it, as
 * they do after any command, so what has been printed since is not lost.
 */
import { type ActivityChange, getField, valuesAfter } from '../activity/activity.ts';
import { ENTITIES } from '../entities.ts';
import { accept, edit, refuse } from '../handler.ts';
import type { Activity } from '../model.ts';
import type { CommandResult, Meta } from '../results.ts';
import { isSameValue } from '../state/canonical.ts';
import type { Draft } from '../state/draft.ts';
import { cancelOrder, resolveSkusOf, supplyOrder, updateOrder } from './handlers.ts';
import { withLines } from './lines.ts';
import { editPart, saveProduct } from './product-handlers.ts';
import { designOf, isActive, type Order, type Part, type Product } from './schema.ts';
import { withdrawStock } from './settle.ts';
import { addStock, restock } from './stock.ts';

const TABLE_OF: Readonly<Record<string, 'orders' | 'products' | 'parts' | undefined>> = {
  order: 'orders',
  product: 'products',
  part: 'parts',
};

const tableOf = (action: string) => TABLE_OF[action.split('.')[0] ?? ''];
export const isOrderAction = (action: string) => tableOf(action) !== undefined;

/**
 * The change that undoing the activity reverts, if it has one.
 * @param action the command at the start of the undo chain
 */
export const subjectOf = ({ changes }: Activity, action: string) =>
  changes.find(({ table }) => table === tableOf(action));

/** Whether the record is as the change left it, apart from the stock and whether an order is ready. */
export function isStillAsLeft(change: ActivityChange, record: object | undefined): boolean {
  const read = (name: string, value: unknown) => (name === 'state' && value === 'ready' ? 'open' : value);
  return (
    record !== undefined &&
    valuesAfter(change).every(
      ([name, value]) =>
        name === 'stock' || isSameValue(read(name, getField(record, name)), read(name, value)),
    )
  );
}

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
  if (table === 'parts') return revertPart(draft, record as Part, before ?? {}, meta) ?? changedSince;
  return saveProduct(draft, { ...(record as Product), ...(before ?? { retired: true }) }, meta);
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
