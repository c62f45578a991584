/** An order's net sales in cents, as the reports count them. */
import { sumBy } from '../../lib/arrays.ts';
import { Costs } from '../costing/costs.ts';
import { entriesOfOrder } from '../costing/entries.ts';
import { MILLICENTS_PER_CENT } from '../prints/prices.ts';
import type { OrderShop } from './orders.ts';

/** @param until epoch milliseconds. Later sales and refunds are left out. */
export function salesByLine(shop: OrderShop, id: string, until = Infinity): number[] {
  const order = shop.orders.get(id);
  if (order === undefined) throw new Error(`no order ${id}`);
  const sales = [...entriesOfOrder(new Costs(shop), order)].filter(
    ({ kind, at }) => kind === 'sales' && at <= until,
  );
  return order.lines.map(
    (line) =>
      sumBy(sales, ({ chargedTo, millicents }) => (chargedTo?.line === line.id ? millicents : 0)) /
      MILLICENTS_PER_CENT,
  );
}
