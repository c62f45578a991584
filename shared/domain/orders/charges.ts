/** What an order costs besides its printed parts, at today's prices. A shipment stores these amounts. */
import { FEE_STORES, type Settings } from '../settings/schema.ts';
import { isPriced, paidOf } from './price.ts';
import type { Order } from './schema.ts';

/** Whether the order's prices are in another currency than the shop's costs. */
export const hasForeignCurrency = (settings: Settings, { currency }: Order): boolean =>
  currency !== null && currency !== settings.currency;

/** The cost of labour: 20 minutes at 30.00 an hour is 10.00. Null if there is labour but no rate. */
export function labourCentsOf(minutes: number, rateCents: number | null): number | null {
  if (minutes === 0) return 0;
  return rateCents === null ? null : Math.round((minutes * rateCents) / 60);
}

export const storeOf = ({ externalId }: Pick<Order, 'externalId'>) =>
  FEE_STORES.find((store) => externalId?.startsWith(`${store}:`));

/** A store's fee for an order: 3% plus 0.30 on an order of 40.00 is 1.50. */
export const feeCentsOf = (fee: Readonly<{ percent: number; perOrderCents: number }>, paidCents: number) =>
  Math.round((paidCents * fee.percent) / 100) + fee.perOrderCents;

/**
 * The fee that the order's store usually takes, in cents, or null if it is not known. Refunds do not reduce
 * it, since a store keeps its fees.
 */
export function usualFeeOf(settings: Settings, order: Order): number | null {
  const store = storeOf(order);
  if (store === undefined) return 0;
  const fee = settings.storeFees.find((listed) => listed.store === store);
  if (fee === undefined || hasForeignCurrency(settings, order) || !isPriced(order)) return null;
  return feeCentsOf(fee, paidOf(order));
}
