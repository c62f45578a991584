/** Keeps the activities of orders undoable, where the ledger can reverse them. */
import type { Fields, OldShop } from '../old-shop.ts';
import type { OldOrder } from './old-records.ts';
import { shipmentsOf, type Sources, withLedgerFields } from './orders.ts';

type Logged = Readonly<{ table: string; id: string; before: Fields | null; after: Fields | null }>;

function migrateValues(values: Fields): Fields {
  const lines = values['lines'] as object[] | undefined;
  const next: Fields = { ...values, ...(lines && { lines: lines.map(withLedgerFields) }) };
  const { refundedCents: _refunded, deliveredAt: _delivered, ...stillLogged } = next;
  // A new order is logged whole, and its undo compares every field.
  return 'createdAt' in values ? stillLogged : next;
}

/**
 * The undo of a recent order's only delivery removes its shipment. No other delivery can be undone any more. Nor can a
 * refund, the rejection of parts that may have been delivered, or the cancellation of a delivered order.
 * @param live the orders that are not archived
 */
export function migrateActivity(shop: OldShop, live: ReadonlyMap<string, OldOrder>, sources: Sources): void {
  /** Null if it cannot be undone. */
  function migrateChange(change: Logged): Logged | null {
    const { table, id, before, after } = change;
    if (table !== 'orders' || before === null) return change;
    if ('deliveredAt' in before) {
      const order = live.get(id);
      const isOnly = before['deliveredAt'] === null && order?.deliveredAt === after?.['deliveredAt'];
      return order?.state === 'delivered' && isOnly
        ? { ...change, before: { shipments: [] }, after: { shipments: shipmentsOf(order, sources) } }
        : null;
    }
    const isCancellation = before['state'] === 'cancelled' || after?.['state'] === 'cancelled';
    const movesDeliveredParts = sources.lots.has(id) && ('rejects' in before || isCancellation);
    return movesDeliveredParts || 'refundedCents' in before ? null : change;
  }

  shop.changeLogged('orders', migrateValues);
  shop.change(
    'activity',
    (activity) => {
      if (activity['converted']) return activity;
      const changes = (activity['changes'] as Logged[]).map(migrateChange);
      return changes.includes(null) ? { ...activity, converted: true } : { ...activity, changes };
    },
    { containing: '"table":"orders"' },
  );
}
