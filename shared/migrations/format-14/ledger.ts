/** Gives parts their lots, prints their outputs and orders their shipments. Past costs follow from these, and so change. */
import { addTo } from '../../lib/maps.ts';
import type { Fields, OldShop } from '../old-shop.ts';
import type { Context } from '../types.ts';
import { migrateActivity } from './activity.ts';
import { needsCheck, partsOfItems } from './deliveries.ts';
import { averageOf, LotDealer } from './lots.ts';
import { countOf, type OldOrder, type OldPart, type OldPrint, readAll } from './old-records.ts';
import { migrateOrder, type ShippedLots } from './orders.ts';

type ChargedTo = Readonly<{ order: string; line: number }>;

export function migrateLedger(shop: OldShop, { isExport }: Context): void {
  const parts = new Map((shop.rows('parts') as OldPart[]).map((part) => [part.id, part]));
  const currentId = (id: string): string => {
    let part = parts.get(id);
    // An edited export may have a cycle of merges.
    for (let merges = 0; part?.mergedInto && merges < parts.size; merges += 1)
      part = parts.get(part.mergedInto);
    return part?.id ?? id;
  };
  const exportedCost = (id: string) => {
    const part = isExport ? parts.get(id) : undefined;
    return part && averageOf(part.printCost, part.printed);
  };
  const supplies = readAll(shop, 'prints', ({ id, booked, collectedAt }: OldPrint) =>
    booked?.part && booked.parts.quantity > 0 && collectedAt !== null
      ? [{ print: id, part: currentId(booked.part), at: collectedAt, quantity: booked.parts.quantity }]
      : [],
  );
  const dealer = new LotDealer([...supplies.values()].flat());
  const orders = readAll(shop, 'orders', (order: OldOrder) => {
    const itemParts = partsOfItems(order);
    const items = order.items.map(({ part: id, line, jobs, fixedCost }, position) => {
      const part = currentId(id);
      const { shipped = [], allocated = [] } = itemParts[position] ?? {};
      const unitCost = (isExport && fixedCost && averageOf(fixedCost, fixedCost.parts)) || exportedCost(part);
      return { part, line, jobs, unitCost, shipped: countOf(shipped), allocated: countOf(allocated) };
    });
    return { id: order.id, at: order.deliveredAt, items, toCheck: needsCheck(order) ? [order] : [] };
  });
  // Today sees only live orders.
  const liveIds = new Set(shop.rows('orders').map((order) => order['id']));
  for (const { id, toCheck } of orders.values()) if (!liveIds.has(id)) shop.rows('orders').push(...toCheck);
  const live = new Map((shop.rows('orders') as OldOrder[]).map((order) => [order.id, order]));

  const lots = new Map<string, ShippedLots>();
  const allocated = new Map<string, number>();
  const lines = new Map<unknown, ChargedTo>();
  for (const { id, at, items } of [...orders.values()].sort((a, b) => (a.at ?? 0) - (b.at ?? 0))) {
    for (const item of items) {
      addTo(allocated, item.part, item.allocated);
      for (const job of item.jobs) lines.set(job, { order: id, line: item.line });
    }
    if (at !== null)
      lots.set(
        id,
        items.map(({ part, shipped, unitCost }) => ({
          part,
          lots: dealer.deal(part, shipped, at, unitCost),
        })),
      );
  }

  const shippedParts = new Set([...lots.values()].flatMap((items) => items.map(({ part }) => part)));
  shop.change('parts', (record) => {
    const { printed, printCost: _cost, ...part } = record as OldPart;
    // The stock of a version whose parts are no good was not for sale.
    const isCondemned = part.supersededBy !== null && part.mergedInto === null;
    const [stock, scrapped] = isCondemned ? [[], part.stock] : [part.stock, []];
    const onHand = countOf(stock) + (allocated.get(part.id) ?? 0);
    return {
      ...part,
      stock,
      scrapped,
      lots: dealer.deal(part.id, onHand, Infinity, exportedCost(part.id)),
      hasHistory: printed > 0 || onHand > 0 || shippedParts.has(part.id),
    };
  });

  const labourMinutes = new Map(
    shop.rows('products').map((row) => [row['id'], Number(row['labourMinutes'])]),
  );
  const sources = { lots, labourMinutes };
  shop.change('orders', (order) => migrateOrder(order as OldOrder, sources));
  shop.change('prints', (print) => migratePrint(print as OldPrint, dealer.received, lines));
  migrateActivity(shop, live, sources);
}

function migratePrint(
  { booked, bookedCost, ...print }: OldPrint,
  received: ReadonlyMap<string, number>,
  lines: ReadonlyMap<unknown, ChargedTo>,
): Fields {
  if (booked === null && (bookedCost === null || print.collectedAt === null))
    return { ...print, outputs: [] };
  const nothing = { ...(print.madeOf ?? { material: null, colours: [] }), quantity: 0 };
  const output = {
    part: booked?.part ?? null,
    job: booked ? booked.job : print.substitute ? null : print.job,
    booked: booked?.parts ?? nothing,
    gone: booked?.gone ?? 0,
    received: {
      at: print.collectedAt ?? print.startedAt,
      quantity: received.get(print.id) ?? 0,
      chargedTo: lines.get(print.job) ?? null,
    },
  };
  return { ...print, outputs: [output] };
}
