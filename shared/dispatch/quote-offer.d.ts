/** Fills in what a quote leaves open, from its estimate. */
import type { Order } from '../domain/orders/schema.ts';
import type { OrderEstimate } from './order-estimate.ts';
/**
 * Gives lines without a price the suggested one, and a quote without a date the days that it would take.
 * @param now epoch milliseconds
 */
export declare function offerOf(
  quote: Order,
  { summary, outlook, onceSupplied }: OrderEstimate,
  now: number,
): Order;
