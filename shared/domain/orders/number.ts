/** What people call an order. */
import { FEE_STORES } from '../settings/schema.ts';
import type { Order } from './schema.ts';

/**
 * An imported order's external id, such as `shopify:#1001@2`. The `@2` tells apart two stores that have both used
 * #1001.
 */
const IMPORTED = new RegExp(`^(?:${FEE_STORES.join('|')}):(.*?)\\+*(?:@.*)?$`);

/** The order's number as its customer knows it, without what an import adds. */
export const customerReferenceOf = ({ externalId }: Pick<Order, 'externalId'>) =>
  externalId?.replace(IMPORTED, '$1') ?? null;

/**
 * What an order is called on screens and on paper: its store's number, such as 3100106, or else its id, such as O-0007.
 */
export const orderNumberOf = (order: Pick<Order, 'id' | 'externalId'>): string =>
  customerReferenceOf(order) ?? order.id;

/** The number of the order with this id. One that is not among `orders` keeps its id. */
export const orderNumberIn = (orders: ReadonlyMap<string, Order>, id: string): string =>
  orderNumberOf(orders.get(id) ?? { id, externalId: null });
