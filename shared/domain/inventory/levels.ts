/** How many of each part the shop has, and how many are on their way. Every screen shows these figures. */
import { distinct } from '../../lib/arrays.ts';
import { addTo, getOrAdd } from '../../lib/maps.ts';
import { usableBy } from '../catalogue/colours.ts';
import { viewJob } from '../jobs/figures.ts';
import { partsOn, sharesOf } from '../jobs/parts.ts';
import { isOwned, waitingParts } from '../jobs/schema.ts';
import type { Job, Order, Part, Print, Product, Shop } from '../model.ts';
import { dueUnits, isActive, type OrderItem } from '../orders/schema.ts';
import type { Bought } from '../parts/bought-schema.ts';
import { findPart } from '../parts/plates.ts';
import type { MadeOf } from '../parts/schema.ts';
import { countOf, type Filter, madeOf, type Stock, stockKey, suiting, withEntries } from '../parts/stock.ts';
import { settingsOf } from '../settings/schema.ts';
import type { Id } from '../text.ts';
import { partOnPlate } from './destinations.ts';
import { minimumsOf } from './stock.ts';

/** One part in one material and colour. A bought part has neither. */
export type StockLevel = MadeOf &
  Readonly<{
    /** In the building: `allocated` plus `available`. */
    onHand: number;
    allocated: number;
    available: number;
    /** How many should be available. */
    minimum: number;
    /** Whether too few are available for the minimum, or too few of a bought part on hand for the orders. */
    isLow: boolean;
    /** On printers for orders or for stock, including plates that wait to be cleared. */
    printing: number;
    /**
     * The parts that waiting jobs for orders or for stock have to make. Spares are not counted, since the
     * plate's size depends on the printer.
     */
    queued: number;
    /** How many of a bought part have been ordered from the supplier. */
    onOrder: number;
  }>;

export const NO_STOCK: StockLevel = {
  material: null,
  colours: [],
  onHand: 0,
  allocated: 0,
  available: 0,
  minimum: 0,
  isLow: false,
  printing: 0,
  queued: 0,
  onOrder: 0,
};

/** How many of each bought part the open and ready orders still need. */
export function boughtPartsNeeded(orders: Iterable<Order>): ReadonlyMap<Id, number> {
  const needed = new Map<Id, number>();
  for (const order of orders)
    for (const line of isActive(order) ? order.lines : [])
      for (const { part, quantity } of dueUnits(order, line) > 0 ? (line.boughtParts ?? []) : [])
        addTo(needed, part, quantity * dueUnits(order, line));
  return needed;
}

function allocatedItems(orders: Iterable<Order>): ReadonlyMap<Id, readonly OrderItem[]> {
  const items = [...orders].flatMap((order) => order.items.filter(({ allocated }) => allocated.length > 0));
  return Map.groupBy(items, ({ part }) => part);
}

/** The printed parts that are set aside for the orders, by part. */
export const allocatedParts = (orders: Iterable<Order>): ReadonlyMap<Id, Stock> =>
  new Map(
    allocatedItems(orders)
      .entries()
      .map(([part, items]) => [
        part,
        withEntries(
          [],
          items.flatMap(({ allocated }) => allocated),
        ),
      ]),
  );

/**
 * A part's pieces on the shelf, plus those set aside for orders.
 * @param allocated from `allocatedParts`
 */
export const onHandOf = ({ id, stock }: Part, allocated: ReadonlyMap<Id, Stock>): Stock =>
  withEntries(stock, allocated.get(id) ?? []);

/**
 * A bought part's level. With 20 magnets on hand and orders for 24, all 20 are set aside. If more were
 * shipped than were ever counted, the level shows 0 on hand, never a negative number.
 */
export function boughtLevel({ stock, reorderBelow, onOrder, retired }: Bought, needed: number): StockLevel {
  const onHand = Math.max(0, stock);
  const allocated = Math.min(onHand, needed);
  const minimum = retired ? 0 : reorderBelow;
  const figures = { onHand, allocated, available: onHand - allocated, minimum, onOrder };
  return { ...NO_STOCK, ...figures, isLow: onHand - needed < minimum };
}

export function productsByPart(products: Iterable<Product>): ReadonlyMap<Id, readonly Product[]> {
  const byPart = new Map<Id, Product[]>();
  for (const product of products)
    for (const part of distinct(product.parts.map((choice) => choice.part)))
      getOrAdd(byPart, part, () => []).push(product);
  return byPart;
}

export type StockRecords = Pick<
  Shop,
  'parts' | 'files' | 'products' | 'orders' | 'jobs' | 'prints' | 'settings'
>;

/** What decides a printed part's levels, besides its own record. */
type Sources = Readonly<{
  anyColour: boolean;
  products: readonly Product[];
  /** What each order item has set aside. */
  allocated: readonly Stock[];
  /** The uncleared prints and the open jobs that make the part for orders or for stock. */
  plates: readonly Print[];
  jobs: readonly Job[];
}>;

function printedLevels(shop: StockRecords, part: Part, sources: Sources): StockLevel[] {
  const levels = new Map<string, { -readonly [K in keyof StockLevel]: StockLevel[K] }>();
  // Finds or adds the level for a material and colour. `suits` also accepts a close match, so that a job for
  // #000000 counts in the row of the parts that are called Black.
  function levelOf({ material, colours }: MadeOf, suits: Filter = () => false) {
    const key = stockKey({ material, colours });
    const known = levels.get(key) ?? levels.values().find(suits);
    return known ?? getOrAdd(levels, key, () => ({ ...NO_STOCK, material, colours }));
  }
  for (const entry of part.stock) levelOf(entry).available += entry.quantity;
  for (const entry of sources.allocated.flat()) levelOf(entry).allocated += entry.quantity;
  for (const level of levels.values()) level.onHand = level.available + level.allocated;
  for (const print of sources.plates)
    levelOf(print.madeOf ?? madeOf(shop.jobs.get(print.job)?.materials ?? [])).printing += partsOn(print);
  for (const { choice, made, quantity } of minimumsOf(shop, part.id, sources.products).values()) {
    let usable: Filter | undefined;
    const suits: Filter = (other) =>
      (usable ??= usableBy(shop, choice, sources.anyColour, sources.products))(other);
    const level = levelOf(made, suits);
    level.minimum += quantity;
    level.isLow ||= level.available < quantity && countOf(part.stock, suits) < quantity;
  }
  for (const job of sources.jobs) {
    const quantity = waitingParts(viewJob(shop, job));
    if (quantity > 0) levelOf(madeOf(job.materials), suiting(job.materials)).queued += quantity;
  }
  return [...levels.values()];
}

/**
 * Caches each part's levels. Records are immutable, so the levels hold while the part and its sources are the same
 * objects, and metering one print recomputes only that print's part.
 */
const knownLevels = new WeakMap<Part, Readonly<{ sources: readonly unknown[]; levels: StockLevel[] }>>();

/**
 * Reads the shop once, and returns a function that gives a part's levels. A printed part has one level for
 * each colour that is on hand, wanted in stock or on its way, so it may have none. If two products each keep
 * 3 of the same clip, the clip has a minimum of 6, and its job is counted once.
 */
export function stockLevels(shop: StockRecords): (part: Part) => readonly StockLevel[] {
  const { anyColour } = settingsOf(shop);
  const needed = boughtPartsNeeded(shop.orders.values());
  const products = productsByPart(shop.products.values());
  const items = allocatedItems(shop.orders.values());
  const plates = Map.groupBy(shop.prints.values().flatMap(sharesOf), (print) => {
    if (print.collectedAt !== null || partsOn(print) === 0) return undefined;
    if (print.part !== undefined) return findPart(shop, print.part)?.id;
    const job = shop.jobs.get(print.job);
    return job && isOwned(job) ? partOnPlate(shop, print, job)?.id : undefined;
  });
  const jobs = Map.groupBy(shop.jobs.values(), (job) =>
    isOwned(job) && job.completedAt === null ? findPart(shop, job.part)?.id : undefined,
  );
  return (part) => {
    const { id, bought } = part;
    if (bought !== null) return [boughtLevel(bought, needed.get(id) ?? 0)];
    const given: Sources = {
      anyColour,
      products: products.get(id) ?? [],
      allocated: items.get(id)?.map(({ allocated }) => allocated) ?? [],
      plates: plates.get(id) ?? [],
      jobs: jobs.get(id) ?? [],
    };
    const sources = [anyColour, ...given.products, ...given.allocated, ...given.plates, ...given.jobs];
    const known = knownLevels.get(part);
    if (known?.sources.length === sources.length && sources.every((source, n) => source === known.sources[n]))
      return known.levels;
    const levels = printedLevels(shop, part, given);
    knownLevels.set(part, { sources, levels });
    return levels;
  };
}
