/** A customer is charged what the printed parts of their orders cost. The stock bears the rest of what was printed for orders and for stock. */
import type { Order, State } from '../domain/model.ts';
import { type Amount, costOfPrintedParts } from '../domain/costing/summary.ts';
import { allOrders } from './history.ts';
import type { Span } from './period.ts';

/** The orders that became ready in the period, and the open ones if it includes `now`. It yields null for the others. */
export function* orderCosts(
  shop: State,
  { start, end }: Span,
  now: number,
): Generator<[Order, Amount] | null> {
  for (const order of allOrders(shop)) {
    const at = order.readyAt ?? order.cancelledAt ?? now;
    const cost = at >= start && at < end ? costOfPrintedParts(shop, order) : null;
    yield cost === null || (cost.complete && cost.cents === 0) ? null : [order, cost];
  }
}
