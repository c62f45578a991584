import { dueParts, type Order, type OrderItem } from '#shared/domain/orders/schema.ts';
import { countOf, type Stock } from '#shared/domain/parts/stock.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { sumBy } from '#shared/lib/arrays.ts';

/** Where a line's parts are, in up to two rows: `4 shipped · 1 returned`, and `7 due · 2 set aside`. */
export function formatWhereabouts(
  { t, number }: Translator,
  order: Order,
  items: readonly OrderItem[],
): string[] {
  const own = new Set<OrderItem | undefined>(items);
  const countIn = (rows: readonly Readonly<{ item: number; parts: Stock }>[]) =>
    sumBy(rows, ({ item, parts }) => (own.has(order.items[item]) ? countOf(parts) : 0));
  const sent = (isHandedOver: boolean) =>
    countIn(
      order.shipments.flatMap((shipment) => (shipment.handedOver === isHandedOver ? shipment.items : [])),
    );
  const counts = {
    shipped: sent(false),
    handedOver: sent(true),
    returned: countIn(order.returns.flatMap((returned) => returned.items)),
    scrapped: countIn(order.rejects),
    due: sumBy(items, (item) => dueParts(order, item)),
    allocated: sumBy(items, ({ allocated }) => countOf(allocated)),
  };
  const row = (...names: (keyof typeof counts)[]) =>
    joinFacts(
      ...names.map(
        (name) => counts[name] > 0 && t(`shipping.counts.${name}`, { number: number(counts[name]) }),
      ),
    );
  const rows = [row('shipped', 'handedOver', 'returned', 'scrapped'), row('due', 'allocated')].filter(
    Boolean,
  );
  return rows.length > 0 ? rows : [number(sumBy(items, 'wanted'))];
}
