/** Keeps the activities of orders undoable. */
import type { Fields, OldShop } from '../old-shop.ts';
import type { OldOrder } from './old-records.ts';
import { shipmentsOf, type Sources, withLedgerFields } from './orders.ts';

type Logged = Readonly<{ table: string; id: string; before: Fields | null; after: Fields | null }>;

function migrateValues(values: Fields): Fields {
  const lines = values['lines'] as object[] | undefined;
  const next: Fields = { ...values, ...(lines && { lines: lines.map(withLedgerFields) }) };
  // A new order is logged whole, and its undo compares every field.
  if ('createdAt' in values) for (const name of ['refundedCents', 'deliveredAt']) delete next[name];
  return next;
}

const isDelivery = ({ table, before }: Logged) =>
  table === 'orders' && before !== null && 'deliveredAt' in before;

/** The undo of an order's only delivery removes its shipment. No other change to a delivery can be undone any more. */
export function migrateActivity(
  shop: OldShop,
  orders: ReadonlyMap<string, OldOrder>,
  sources: Sources,
): void {
  shop.changeLogged('orders', migrateValues);
  shop.change(
    'activity',
    (activity) => {
      const changes = activity['changes'] as Logged[];
      const delivery = changes.find(isDelivery);
      if (delivery === undefined) return activity;
      const order = orders.get(delivery.id);
      const isOnly =
        delivery.before?.['deliveredAt'] === null && order?.deliveredAt === delivery.after?.['deliveredAt'];
      if (order?.state !== 'delivered' || !isOnly) return { ...activity, converted: true };
      const shipping = {
        ...delivery,
        before: { shipments: [] },
        after: { shipments: shipmentsOf(order, sources) },
      };
      return { ...activity, changes: changes.with(changes.indexOf(delivery), shipping) };
    },
    { containing: '"deliveredAt":' },
  );
}
