/**
 * What a shipment cost besides its printed parts. If there was no price at the time, the first price that was
 * set afterwards is used. If a price was mistyped, its correction is used.
 */
import { sumBy } from '../../lib/arrays.ts';
import type { Order, Shop } from '../model.ts';
import { feeCentsOf, hasForeignCurrency, labourCentsOf, storeOf, usualFeeOf } from '../orders/charges.ts';
import { chargesOf, isPriced, priceOfUnits } from '../orders/price.ts';
import type { Shipment, ShippedLine, UsedBoughtPart } from '../orders/shipment-schema.ts';
import { amountOfCharge } from '../prints/corrected-prices.ts';
import { boughtKey, feeKey, settingKey } from '../prints/first-prices.ts';
import { unitMillicentsOf } from '../prints/prices.ts';
import { settingsOf } from '../settings/schema.ts';

type Prices = Pick<Shop, 'firstPrices' | 'priceCorrections' | 'settings' | 'parts'>;

const firstSetting = (shop: Prices, name: 'labourRateCents' | 'postageCents') =>
  shop.firstPrices.get(settingKey(name))?.value ?? settingsOf(shop)[name];

/** What one piece of a bought part cost, in millicents. Null if the part has never had a price. */
export const boughtPriceOf = (shop: Prices, at: number, { part, unitMillicents }: UsedBoughtPart) =>
  amountOfCharge(shop, {
    key: boughtKey(part),
    at,
    stored: unitMillicents,
    first: () => shop.firstPrices.get(boughtKey(part))?.value ?? unitMillicentsOf(shop.parts.get(part)),
  });

/** What a shipped line's labour cost, in cents. Null if labour has never had a rate. */
export const labourOf = (shop: Prices, at: number, { labourCents, labourMinutes }: ShippedLine) =>
  amountOfCharge(shop, {
    key: settingKey('labourRateCents'),
    at,
    stored: labourCents,
    first: () => labourCentsOf(labourMinutes, firstSetting(shop, 'labourRateCents')),
    amountAt: (rateCents) => labourCentsOf(labourMinutes, rateCents),
  });

/** A parcel's postage, in cents. If none is known, it is 0, or null if the buyer paid for shipping. */
export function postageOf(shop: Prices, order: Order, shipment: Shipment): number | null {
  const { at, postageCents: stored, handedOver } = shipment;
  // A parcel that was handed over had no postage, so a correction of the usual postage must not apply to it.
  if (handedOver && stored !== null) return stored;
  const first = () => firstSetting(shop, 'postageCents');
  const cents = amountOfCharge(shop, { key: settingKey('postageCents'), at, stored, first });
  return cents ?? (order.shippingCents > 0 ? null : 0);
}

/**
 * What the buyer had paid when the order first shipped. A store keeps its fees for units that are cancelled
 * afterwards.
 */
function paidAtShipping(order: Order, { at }: Shipment): number {
  const later = order.refunds.filter((refund) => refund.at > at);
  const lines = sumBy(order.lines, (line) => {
    const cancelledLater = sumBy(later, (refund) => (refund.line === line.id ? refund.units : 0));
    return priceOfUnits(order, line, 0, line.quantity - line.cancelled + cancelledLater);
  });
  return lines + chargesOf(order);
}

function firstFeeOf(shop: Prices, store: string) {
  const percent = shop.firstPrices.get(feeKey(store, 'percent'))?.value;
  const perOrderCents = shop.firstPrices.get(feeKey(store, 'perOrderCents'))?.value ?? 0;
  return percent === undefined
    ? settingsOf(shop).storeFees.find((fee) => fee.store === store)
    : { percent, perOrderCents };
}

/** The store's fee for an order, in cents, or null if that is not known. */
export function feeOf(shop: Prices, order: Order): number | null {
  const settings = settingsOf(shop);
  if (order.feeCents !== null)
    return hasForeignCurrency(settings, order) && order.feeCents > 0 ? null : order.feeCents;
  const [shipment] = order.shipments;
  const store = storeOf(order);
  if (shipment === undefined || store === undefined) return usualFeeOf(settings, order);
  return amountOfCharge(shop, {
    key: feeKey(store),
    at: shipment.at,
    stored: shipment.feeCents,
    first() {
      const fee = firstFeeOf(shop, store);
      const isKnown = fee !== undefined && !hasForeignCurrency(settings, order) && isPriced(order);
      return isKnown ? feeCentsOf(fee, paidAtShipping(order, shipment)) : null;
    },
    amountAt: (term, { fee }) =>
      feeCentsOf(
        fee?.name === 'percent'
          ? { percent: term, perOrderCents: fee.otherTerm }
          : { percent: fee?.otherTerm ?? 0, perOrderCents: term },
        paidAtShipping(order, shipment),
      ),
  });
}
