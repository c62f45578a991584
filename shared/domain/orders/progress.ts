/** An order's parts and price, as every screen, export and API shows them. `costing/summary.ts` adds its cost. */
import { distinct, sumBy } from '../../lib/arrays.ts';
import type { Job, Shop } from '../model.ts';
import { countOf } from '../parts/stock.ts';
import { itemsOf } from './parcel.ts';
import { linePriceOf, priceOf } from './price.ts';
import {
  goodPartsOf,
  hasUnknownSku,
  missingParts,
  type Order,
  type OrderItem,
  type OrderLine,
  shippedUnits,
} from './schema.ts';

type Records = Pick<Shop, 'jobs'>;

/** An amount in whole cents, as in reports. If it is not `complete`, `cents` is the known share, or null if none is. */
export type Amount = Readonly<{ cents: number | null; complete: boolean }>;

export type PartCounts = Readonly<{
  wanted: number;
  /** The parts that are set aside or shipped, less those that are to be replaced. */
  good: number;
  /** The `good` parts that have not been shipped yet. */
  allocated: number;
  /** Parts that are neither good nor in a job, because someone cancelled the job. `order.requeue` queues them. */
  missing: number;
}>;

export type LineProgress = PartCounts &
  Readonly<{
    line: OrderLine;
    /** The line's items. Empty while its SKU is unknown. */
    items: readonly OrderItem[];
    shippedUnits: number;
    /** The price of the whole quantity, less the line's discount. Null if it is not known. */
    totalCents: number | null;
  }>;

export type OrderProgress = PartCounts &
  Readonly<{
    lines: readonly LineProgress[];
    /** The SKUs that no product has. Their parts are in none of the counts. Empty for a cancelled order. */
    unknownSkus: readonly string[];
    /** The jobs that are queued or printing. */
    openJobs: readonly Job[];
    /** What was paid, after discounts and refunds, in the order's currency. */
    price: Amount;
  }>;

const countsOf = (shop: Records, order: Order, items: readonly OrderItem[]): PartCounts => ({
  wanted: sumBy(items, 'wanted'),
  good: sumBy(items, goodPartsOf),
  allocated: sumBy(items, ({ allocated }) => countOf(allocated)),
  missing: sumBy(items, (item) => missingParts(shop, order, item)),
});

export const openJobsOf = (shop: Records, { jobs }: OrderItem): Job[] =>
  jobs.flatMap((id) => shop.jobs.get(id) ?? []).filter(({ completedAt }) => completedAt === null);

export const progressOf = (shop: Records, order: Order): OrderProgress => ({
  ...countsOf(shop, order, order.items),
  lines: order.lines.map((line) => ({
    ...countsOf(shop, order, itemsOf(order, line)),
    line,
    items: itemsOf(order, line),
    shippedUnits: shippedUnits(order, line),
    totalCents: line.priceCents === null ? null : linePriceOf(line),
  })),
  unknownSkus:
    order.state === 'cancelled' ? [] : distinct(order.lines.filter(hasUnknownSku).map(({ sku }) => sku)),
  openJobs: order.items.flatMap((item) => openJobsOf(shop, item)),
  price: priceOf(order),
});
