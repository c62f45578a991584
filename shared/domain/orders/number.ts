/** What people call an order. */
import { FEE_STORES } from '../settings/schema.ts';
import type { Order } from './schema.ts';

/** What follows the number tells apart two stores that have both used it. */
const IMPORTED = new RegExp(`^(?:${FEE_STORES.join('|')}):(.*?)\\+*(?:@.*)?$`);

/** The order's number as its customer knows it, without what an import adds. */
export const customerReferenceOf = ({ externalId }: Pick<Order, 'externalId'>) =>
  externalId?.replace(IMPORTED, '$1') ?? null;

/** An order's one name on screens and on paper: 3100106 if Etsy calls it so, and otherwise O-0007. */
export const orderNumberOf = (order: Pick<Order, 'id' | 'externalId'>): string =>
  customerReferenceOf(order) ?? order.id;
