/** The texts of the items about a store's orders. */
import { MAX_CHANGE_BYTES } from '../contract/limits.ts';
import { MAX_OPTIONS, MAX_VALUE } from '../domain/catalogue/option-schema.ts';
import { MAX_ORDER_LINES } from '../domain/orders/schema.ts';
import { MAX_COPIES, MAX_PARTS, MAX_PRICE } from '../domain/quantities.ts';
import { ON_ACCOUNT } from '../domain/stores/payment.ts';
import type { OrderLimit } from '../domain/stores/schema.ts';
import type { Translator } from '../i18n/translator.ts';
import type { ItemOf } from './item.ts';

/** The limits on a store's order, in the units that the messages show: whole currency units and KB. */
const LIMITS: Readonly<Record<OrderLimit, number>> = {
  tooManyLines: MAX_ORDER_LINES,
  tooManyUnits: MAX_PARTS,
  tooManyPlates: MAX_COPIES,
  priceTooHigh: MAX_PRICE / 100,
  tooManyValues: MAX_OPTIONS,
  textTooLong: MAX_VALUE,
  tooLarge: MAX_CHANGE_BYTES / 1024,
};

const isLimit = (reason: string): reason is OrderLimit => Object.hasOwn(LIMITS, reason);

/** A payment method's name comes from the store and is shown as it is. Only `ON_ACCOUNT` is translated. */
export const formatPaymentMethod = ({ t }: Pick<Translator, 't'>, method: string): string =>
  method === ON_ACCOUNT ? t('stores.attention.onAccount') : method;

export function formatStoreItem(
  { t, andList, day, isolate, number }: Translator,
  item: ItemOf<'storeOrders' | 'paymentMethod' | 'missedOrders'>,
): [string, string] {
  if (item.kind === 'missedOrders')
    return [
      t('stores.attention.missed'),
      t('stores.attention.missedOrders', { from: day(item.from), to: day(item.to) }),
    ];
  // All the orders are listed, because a person has to look each one up in the store.
  const orders = andList(item.orders.map(({ name }) => name));
  if (item.kind === 'paymentMethod')
    return [
      t('stores.attention.paymentMethod', { method: isolate(formatPaymentMethod({ t }, item.method)) }),
      t('stores.attention.unpaidOrders', { orders }),
    ];
  const { reason } = item;
  if (!isLimit(reason))
    return [t(`stores.attention.titles.${reason}`), t(`stores.attention.details.${reason}`, { orders })];
  const limit = t(`stores.attention.limits.${reason}`, { max: number(LIMITS[reason]) });
  return [t('stores.attention.pastLimit'), t('stores.attention.limitedOrders', { orders, limit })];
}
