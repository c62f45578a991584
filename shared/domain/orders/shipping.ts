/** Sends an order's parts, and records what went into the parcel. */
import { z } from 'zod';
import { distinctBy } from '../../lib/arrays.ts';
import { BoughtParts, resolveBoughtParts } from '../catalogue/bought-parts.ts';
import { omitUndefined } from '../fields.ts';
import { ById, command, edit, isResult, notFound, refuse } from '../handler.ts';
import { restoreLots, setLots } from '../inventory/adjustments.ts';
import { takeLots } from '../inventory/lots.ts';
import { addStock } from '../inventory/stock.ts';
import type { BoughtQuantity } from '../parts/bought-schema.ts';
import { getPart } from '../parts/plates.ts';
import { negated, take, withEntries } from '../parts/stock.ts';
import { Count, Parts, Price } from '../quantities.ts';
import type { CommandResult, Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { line as textLine } from '../text.ts';
import { labourCentsOf, usualFeeOf } from './charges.ts';
import { unitMillicentsOf } from '../prints/prices.ts';
import { activeOrder, wrongState } from './handlers.ts';
import { isFromSubmitter } from './lookup.ts';
import { isEmptyParcel, type Parcel, parcelOf, partsIn, readyParcel } from './parcel.ts';
import { MAX_ORDER_LINES, nextNumberOf, type Order } from './schema.ts';
import {
  boughtPartsIn,
  type Shipment,
  type ShippedLine,
  type ShippedParts,
  type UsedBoughtPart,
} from './shipment-schema.ts';

const Postage = z.object({
  postageCents: Price.nullish().meta({ description: "By default, the shop's usual postage." }),
  trackingNumber: textLine(100).optional(),
});

const ShippingDetails = Postage.extend({
  handedOver: z.boolean().optional().meta({
    description:
      "The customer collects the parts, so there is no packaging or postage. True by default for a submitter's order.",
  }),
  packaging: BoughtParts.optional().meta({ description: "By default, the shop's usual packaging." }),
});
type ShippingDetails = Readonly<
  Omit<z.output<typeof ShippingDetails>, 'packaging'> & { packaging?: readonly BoughtQuantity[] }
>;

const uniqueList = <S extends z.ZodObject>(row: S, key: keyof z.output<S>) =>
  z
    .array(row)
    .max(MAX_ORDER_LINES, `must be at most ${MAX_ORDER_LINES}`)
    .refine(
      (rows) => distinctBy(rows, (given) => given[key]).length === rows.length,
      'must not repeat an entry',
    );

/** Rows that each name one of an order's items. */
export const ItemQuantities = uniqueList(
  z.object({ item: Count.meta({ description: "A position in the order's `items`, from 0." }), parts: Parts }),
  'item',
);

/** Returns a refusal if the parcel is empty or has more than is ready, otherwise null. */
function checkParcel(order: Order, parcel: Parcel): Refusal | null {
  const ready = readyParcel(order);
  const readyUnits = new Map(ready.lines.map(({ line, units }) => [line, units]));
  for (const { line, units } of parcel.lines) {
    const name = order.lines.find(({ id }) => id === line)?.name;
    if (name === undefined) return { code: 'noSuchLine', params: { line } };
    const most = readyUnits.get(line) ?? 0;
    if (units > most) return { code: 'tooManyToShip', params: { name, asked: units, most } };
  }
  for (const { item, parts } of parcel.replacements) {
    const name = order.items[item]?.name;
    if (name === undefined) return { code: 'noSuchItem', params: { item } };
    const most = ready.replacements.find((row) => row.item === item)?.parts ?? 0;
    if (parts > most) return { code: 'tooManyToShip', params: { name, asked: parts, most } };
  }
  return isEmptyParcel(parcel) ? { code: 'nothingToShip', params: { order: order.id } } : null;
}

const withPrices = (draft: Draft, parts: readonly BoughtQuantity[], times = 1): UsedBoughtPart[] =>
  parts.map(({ part, quantity }) => ({
    part,
    quantity: quantity * times,
    unitMillicents: unitMillicentsOf(draft.get('parts', part)),
  }));

function shippedLines(draft: Draft, order: Order, parcel: Parcel): ShippedLine[] {
  const lines = new Map(order.lines.map((line) => [line.id, line]));
  return parcel.lines.map(({ line, units }) => {
    const { product, boughtParts = [] } = lines.get(line) ?? {};
    const labourMinutes = (draft.get('products', product)?.labourMinutes ?? 0) * units;
    const labourCents = labourCentsOf(labourMinutes, draft.settings.labourRateCents);
    return { line, units, boughtParts: withPrices(draft, boughtParts, units), labourMinutes, labourCents };
  });
}

/** Takes a shipment's bought parts and packaging from stock, or puts them back if `sign` is -1. */
function takeBoughtParts(draft: Draft, shipment: Shipment, sign: 1 | -1): void {
  for (const { part, quantity } of boughtPartsIn(shipment)) {
    const bought = draft.get('parts', part)?.bought;
    if (bought) edit(draft, 'parts', part, { bought: { ...bought, stock: bought.stock - sign * quantity } });
  }
}

export const usualPackaging = (draft: Draft): BoughtQuantity[] =>
  draft.settings.packaging.filter(({ part }) => draft.get('parts', part)?.bought?.retired === false);

/** Ships parts that are set aside for the order. They are costed first in, first out, from their part's oldest lots. */
export function ship(
  draft: Draft,
  order: Order,
  parcel: Parcel,
  given: ShippingDetails = {},
  at = draft.at,
): CommandResult {
  const { settings } = draft;
  const { handedOver = isFromSubmitter(draft, order), trackingNumber = '' } = given;
  const usual = handedOver ? [] : usualPackaging(draft);
  const packaging = resolveBoughtParts(draft, given.packaging ?? usual);
  if ('code' in packaging) return refuse(packaging);
  const refusal = checkParcel(order, parcel);
  if (refusal !== null) return refuse(refusal);

  const counts = partsIn(order, parcel);
  const shipped: ShippedParts[] = [];
  const items = order.items.map((item, position) => {
    const count = counts[position] ?? 0;
    const part = count > 0 ? getPart(draft, item.part) : undefined;
    if (part === undefined) return item;
    const parts = take(item.allocated, count);
    const lots = takeLots(part.lots, count);
    setLots(draft, part, lots.rest);
    shipped.push({ item: position, part: part.id, parts: parts.taken, lots: lots.taken });
    return { ...item, allocated: parts.rest, shipped: withEntries(item.shipped, parts.taken) };
  });
  const shipment: Shipment = {
    number: nextNumberOf(order),
    at,
    lines: shippedLines(draft, order, parcel),
    items: shipped,
    handedOver,
    packaging: withPrices(draft, packaging),
    postageCents: given.postageCents ?? (handedOver ? 0 : settings.postageCents),
    trackingNumber,
    feeCents: order.shipments.length === 0 ? usualFeeOf(settings, order) : null,
  };
  takeBoughtParts(draft, shipment, 1);
  return edit(draft, 'orders', order.id, { items, shipments: [...order.shipments, shipment] });
}

/** Removes an order's latest shipment. Its parts are set aside again, unless their item has moved to a new version. */
export function unship(draft: Draft, order: Order, shipment: Shipment): CommandResult {
  const items = [...order.items];
  for (const { item: position, part, parts, lots } of shipment.items) {
    const item = items[position];
    if (item === undefined || getPart(draft, part) === undefined) return notFound('parts', part);
    const isSamePart = getPart(draft, item.part) === getPart(draft, part);
    restoreLots(draft, part, lots);
    if (!isSamePart) addStock(draft, part, parts);
    items[position] = {
      ...item,
      allocated: withEntries(item.allocated, isSamePart ? parts : []),
      shipped: withEntries(item.shipped, negated(parts)),
    };
  }
  takeBoughtParts(draft, shipment, -1);
  return edit(draft, 'orders', order.id, { items, shipments: order.shipments.slice(0, -1) });
}

/** Stores a shipment again, with its original date, when its undo is undone. */
export function reship(draft: Draft, order: Order, shipment: Shipment): CommandResult {
  return ship(draft, order, parcelOf(order, shipment), shipment, shipment.at);
}

export const shipOrder = command(
  {
    permission: 'jobs.manage',
    summary: 'Ship what is ready of an order, or some of it. The rest stays due.',
    sets: ['orders.shipments'],
  },
  ById.extend({
    lines: uniqueList(
      z.object({ line: Count.meta({ description: "The line's `id`." }), units: Parts }),
      'line',
    )
      .optional()
      .meta({ description: 'Without this and `replacements`, everything that is ready is shipped.' }),
    replacements: ItemQuantities.optional().meta({ description: 'Parts that replace returned ones.' }),
    ...ShippingDetails.shape,
  }),
  (draft, { id, lines, replacements, ...details }) => {
    const order = activeOrder(draft, id);
    if (isResult(order)) return order;
    const chosen = { lines: lines ?? [], replacements: replacements ?? [] };
    return ship(draft, order, (lines ?? replacements) ? chosen : readyParcel(order), details);
  },
);

export const deliverOrder = command(
  { permission: 'jobs.manage', summary: 'Ship the rest of a ready order.', sets: ['orders.state'] },
  ById.extend(ShippingDetails.shape),
  (draft, { id, ...details }) => {
    const order = draft.get('orders', id);
    if (order === undefined) return notFound('orders', id);
    return order.state === 'ready' ? ship(draft, order, readyParcel(order), details) : wrongState(order);
  },
);

export const setPostage = command(
  { permission: 'jobs.manage', summary: "Enter or correct a parcel's postage or tracking number." },
  ById.extend({
    shipment: Count.optional().meta({ description: "The shipment's `number`. By default, the latest." }),
    ...Postage.shape,
  }),
  (draft, { id, shipment: number, ...postage }) => {
    const { shipments } = draft.get('orders', id) ?? {};
    if (shipments === undefined) return notFound('orders', id);
    const shipment = shipments.findLast((sent) => sent.number === (number ?? sent.number));
    if (shipment === undefined) return refuse({ code: 'noSuchShipment', params: { order: id } });
    const corrected = { ...shipment, ...omitUndefined(postage) };
    return edit(draft, 'orders', id, { shipments: shipments.with(shipments.indexOf(shipment), corrected) });
  },
);
