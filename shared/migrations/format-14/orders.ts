/** Turns an order's delivery into a shipment, and what it had paid back into a refund. Its income stays as it was. */
import { sumBy } from '../../lib/arrays.ts';
import type { Fields } from '../old-shop.ts';
import { type ItemParts, needsCheck, partsOfItems } from './deliveries.ts';
import { firstOf, type Lot } from './lots.ts';
import { countOf, type OldLine, type OldOrder } from './old-records.ts';

export type ShippedLots = readonly Readonly<{ part: string; lots: readonly Lot[] }>[];

export type Sources = Readonly<{
  /** For each delivered order, by position in its items. */
  lots: ReadonlyMap<string, ShippedLots>;
  labourMinutes: ReadonlyMap<unknown, number>;
}>;

export const withLedgerFields = (line: object): Fields => ({ discountCents: 0, cancelled: 0, ...line });

function shippedLine({ deliveredParts, fixedCharges }: OldOrder, line: OldLine, sources: Sources): Fields {
  const labourMinutes = (sources.labourMinutes.get(line.product) ?? 0) * line.quantity;
  const fixed = fixedCharges.labour.find((labour) => labour.line === line.id)?.cents;
  return {
    line: line.id,
    units: line.quantity,
    boughtParts: (line.boughtParts ?? []).map(({ part, quantity }) => ({
      part,
      quantity: quantity * line.quantity,
      unitMillicents: deliveredParts.find((delivered) => delivered.part === part)?.unitMillicents ?? null,
    })),
    labourMinutes,
    labourCents: fixed ?? (labourMinutes > 0 ? null : 0),
  };
}

/** A line that still waits for its product was added after the delivery, and stays due unless the order is cancelled. */
const isWaiting = ({ sku, product, byHand }: OldLine) => sku !== null && product === null && !byHand;

function parcelRows(
  order: OldOrder,
  parts: readonly ItemParts[],
  kind: 'shipped' | 'returned',
  sources: Sources,
) {
  return order.items.flatMap((old, item) => {
    const entries = parts[item]?.[kind] ?? [];
    const { part = old.part, lots = [] } = sources.lots.get(order.id)?.[item] ?? {};
    return entries.length > 0 ? { item, part, parts: entries, lots: firstOf(lots, countOf(entries)) } : [];
  });
}

export function shipmentsOf(order: OldOrder, sources: Sources): Fields[] {
  if (order.deliveredAt === null) return [];
  const lines = order.lines
    .filter((line) => order.state === 'cancelled' || !isWaiting(line))
    .map((line) => shippedLine(order, line, sources));
  const items = parcelRows(order, partsOfItems(order), 'shipped', sources);
  const parcel = { handedOver: false, packaging: [], postageCents: 0, trackingNumber: '' };
  return [
    { number: 1, at: order.deliveredAt, lines, items, ...parcel, feeCents: order.fixedCharges.feeCents },
  ];
}

/** Format 13 counted no income for an order that was cancelled after its delivery, so all of that one is refunded. */
function refundsOf(order: OldOrder): Fields[] {
  const { state, deliveredAt, lines, setupCents, discountCents, refundedCents, createdAt } = order;
  const listed = sumBy(lines, ({ priceCents, quantity }) => (priceCents ?? 0) * quantity);
  const paid = Math.max(0, listed + setupCents - discountCents);
  const cents = state === 'cancelled' && deliveredAt !== null ? paid : Math.min(refundedCents, paid);
  return cents > 0 ? [{ at: deliveredAt ?? createdAt, line: null, units: 0, cents }] : [];
}

export function migrateOrder(order: OldOrder, sources: Sources): Fields {
  const { refundedCents: _refunded, deliveredParts: _bought, fixedCharges: _charges, ...kept } = order;
  const parts = partsOfItems(order);
  const returned = parcelRows(order, parts, 'returned', sources);
  const reason = order.rejects.at(-1)?.reason ?? '';
  const at = order.deliveredAt;
  return {
    ...kept,
    lines: order.lines.map(withLedgerFields),
    items: order.items.map(({ held: _held, fixedCost: _cost, ...item }, position) => {
      const { allocated = [], shipped = [], returned: replaced = [] } = parts[position] ?? {};
      return { ...item, allocated, shipped, replacements: countOf(replaced) };
    }),
    shipments: shipmentsOf(order, sources),
    returns:
      returned.length > 0 ? [{ number: 2, at, items: returned, restock: false, replace: true, reason }] : [],
    refunds: refundsOf(order),
    needsCheck: needsCheck(order),
  };
}
