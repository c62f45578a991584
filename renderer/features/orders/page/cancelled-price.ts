import { netPricesOf, paidFor } from '#shared/domain/orders/price.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { sum, sumBy } from '#shared/lib/arrays.ts';

/** What an order's cancelled units would have brought in. Cancelling 5 of 8 hooks at 10.00, with 8.00 off the order, is 45.00. */
export const cancelledPriceOf = (order: Order): number =>
  sum(netPricesOf(order).values()) - sumBy(order.lines, (line) => paidFor(order, line));
