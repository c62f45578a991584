/** What a shipment was charged besides its printed parts. An amount that it lacked takes the first price that is set afterwards. */
import type { Order, Shop } from '../model.ts';
import { isForeign, labourCentsOf, storeOf, usualFeeOf } from '../orders/charges.ts';
import { unitMillicentsOf } from '../prints/prices.ts';
import type { Shipment, ShippedLine, UsedBoughtPart } from '../orders/shipment-schema.ts';
import { boughtKey, feeKey, settingKey } from '../prints/first-prices.ts';
import { settingsOf } from '../settings/schema.ts';

type Prices = Pick<Shop, 'firstPrices' | 'settings' | 'parts'>;

const firstSetting = (shop: Prices, name: 'labourRateCents' | 'postageCents') =>
  shop.firstPrices.get(settingKey(name))?.value ?? settingsOf(shop)[name];

/** For one piece, in millicents. Null if the part has never had a price. */
export const boughtPriceOf = (shop: Prices, { part, unitMillicents }: UsedBoughtPart): number | null =>
  unitMillicents ?? shop.firstPrices.get(boughtKey(part))?.value ?? unitMillicentsOf(shop.parts.get(part));

/** In cents. Null if labour has never had a rate. */
export const labourOf = (shop: Prices, { labourCents, labourMinutes }: ShippedLine): number | null =>
  labourCents ?? labourCentsOf(labourMinutes, firstSetting(shop, 'labourRateCents'));

/** In cents. A parcel without any known postage is taken to have had none, unless its buyer has paid for shipping. */
export const postageOf = (shop: Prices, order: Order, { postageCents }: Shipment): number | null =>
  postageCents ?? firstSetting(shop, 'postageCents') ?? (order.shippingCents > 0 ? null : 0);

/** What the order's store keeps, in cents, or null if that is not known. */
export function feeOf(shop: Prices, order: Order): number | null {
  const settings = settingsOf(shop);
  if (order.feeCents !== null)
    return isForeign(settings, order) && order.feeCents > 0 ? null : order.feeCents;
  const [first] = order.shipments;
  const store = storeOf(order);
  if (first === undefined || store === undefined) return usualFeeOf(settings, order);
  const percent = shop.firstPrices.get(feeKey(store, 'percent'))?.value;
  const perOrderCents = shop.firstPrices.get(feeKey(store, 'perOrderCents'))?.value ?? 0;
  const storeFees = percent === undefined ? settings.storeFees : [{ store, percent, perOrderCents }];
  return first.feeCents ?? usualFeeOf({ ...settings, storeFees }, order);
}
