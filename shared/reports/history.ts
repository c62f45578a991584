/** Reads live and archived records, each once. */
import type { Order, Print, State } from '../domain/model.ts';
import { archivedRecords } from '../domain/state/archived-records.ts';

/** A corrected print is archived again, so the archive is read newest first. */
export function* allPrints({ archive, prints }: State): Generator<Print> {
  const live = [...prints.values()];
  const seen = new Set<string>();
  for (let position = archive.prints.length - 1; position >= 0; position--) {
    const print = archive.prints.at(position);
    if (print === undefined || seen.has(print.id)) continue;
    seen.add(print.id);
    yield print;
  }
  yield* live;
}

export function* allOrders({ archive, orders }: State): Generator<Order> {
  for (const order of archivedRecords(archive.orders)) if (!orders.has(order.id)) yield order;
  yield* [...orders.values()];
}
