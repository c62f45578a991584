/** An import takes neither prints nor the history of prices, so an export writes down what follows from them. */
import { boughtPriceOf, feeOf, labourOf, postageOf } from '../domain/costing/charges.ts';
import { type Costs, dividedBy } from '../domain/costing/costs.ts';
import { countOfLots } from '../domain/inventory/lots.ts';
import type { Order, Part } from '../domain/model.ts';
import { storeOf } from '../domain/orders/charges.ts';
import { MAX_NESTED_LIST } from '../domain/orders/imported-ledger.ts';
import type { Shipment, ShippedParts, UsedBoughtPart } from '../domain/orders/shipment-schema.ts';
import type { Lots } from '../domain/parts/lot-schema.ts';

/** An import takes 100 lots in a list, so of 150 the newest 51 become one, at their average cost. */
function pricedLots(costs: Costs, lots: Lots): Lots {
  const kept = lots.length > MAX_NESTED_LIST ? MAX_NESTED_LIST - 1 : lots.length;
  const priced = lots
    .slice(0, kept)
    .map((lot) => (lot.print === null ? lot : { ...lot, unitCost: costs.unitCostOf(lot) }));
  const rest = lots.slice(kept);
  const quantity = countOfLots(rest);
  return quantity === 0
    ? priced
    : [...priced, { print: null, quantity, unitCost: dividedBy(costs.costOfLots(rest), quantity) }];
}

const pricedRows = (costs: Costs, rows: readonly ShippedParts[]) =>
  rows.map((row) => ({ ...row, lots: pricedLots(costs, row.lots) }));

function pricedShipment(costs: Costs, order: Order, shipment: Shipment): Shipment {
  const { shop } = costs;
  const { at, number, lines, items, packaging } = shipment;
  const priced = (used: UsedBoughtPart) => ({ ...used, unitMillicents: boughtPriceOf(shop, at, used) });
  const postageCents = postageOf(shop, order, shipment);
  const hasUsualFee = number === 1 && order.feeCents === null && storeOf(order) !== undefined;
  return {
    ...shipment,
    lines: lines.map((line) => ({
      ...line,
      boughtParts: line.boughtParts.map(priced),
      labourCents: labourOf(shop, at, line),
    })),
    items: pricedRows(costs, items),
    packaging: packaging.map(priced),
    // Postage that is not known counts as none, but can still take the first usual postage.
    postageCents: postageCents === 0 && shipment.postageCents === null ? null : postageCents,
    feeCents: hasUsualFee ? feeOf(shop, order) : shipment.feeCents,
  };
}

export const pricedPart = (costs: Costs, part: Part): Part => ({
  ...part,
  lots: pricedLots(costs, part.lots),
});

export const pricedOrder = (costs: Costs, order: Order): Order => ({
  ...order,
  shipments: order.shipments.map((shipment) => pricedShipment(costs, order, shipment)),
  returns: order.returns.map((returned) => ({ ...returned, items: pricedRows(costs, returned.items) })),
});
