/** An order's progress, cost and price, as every screen, export and API shows them. */
import { distinct, sumBy } from '../../lib/arrays.ts';
import { estimateCost } from '../prints/job-cost.ts';
import type { Job, Shop } from '../model.ts';
import { addCost, type BookedCost } from '../prints/usage-schema.ts';
import { settingsOf } from '../settings/schema.ts';
import { MILLICENTS_PER_CENT, shareOf } from './cost.ts';
import {
  goodPartsOf,
  hasUnknownSku,
  missingParts,
  neededParts,
  type Order,
  type OrderItem,
  type OrderLine,
  unqueuedParts,
} from './schema.ts';

type Records = Pick<Shop, 'jobs' | 'spools' | 'filaments' | 'printers' | 'settings'>;

/** An amount in whole cents, as in reports. If it is not `complete`, `cents` is the known share, or null if none is. */
export type Amount = Readonly<{ cents: number | null; complete: boolean }>;

export type PartCounts = Readonly<{
  wanted: number;
  /** The parts that were printed or taken from stock. Never more than `wanted`. */
  good: number;
  /** How many of the `good` parts came from stock. */
  fromStock: number;
  /**
   * Parts that are neither good nor in a job, because someone cancelled or shrank a job. `order.requeue` queues them.
   */
  missing: number;
}>;

export type LineSummary = PartCounts &
  Readonly<{
    line: OrderLine;
    /** The line's items. Empty while its SKU is unknown. */
    items: readonly OrderItem[];
    /** The price of the whole quantity. Null if it is not known. */
    totalCents: number | null;
    /** For one unit: its expected cost with the shop's markup, rounded up. Null if none of the cost is known. */
    suggestedCents: number | null;
  }>;

export type OrderSummary = PartCounts &
  Readonly<{
    lines: readonly LineSummary[];
    /** The SKUs that no product has. Their parts are in none of the counts. Empty for a cancelled order. */
    unknownSkus: readonly string[];
    /** The jobs that are queued or printing. */
    openJobs: readonly Job[];
    /**
     * The cost of ended prints, including failed ones, and of parts from stock. Spares take their share to the stock.
     */
    cost: Amount;
    /** `cost`, and the remaining plates at today's prices. */
    expectedCost: Amount;
    price: Amount;
    /** The lines' suggested prices. If not `complete`, it is a lower bound. */
    suggestedPrice: Amount;
    /** `price` less `expectedCost`. Null unless the whole price and some of the cost are known. If not `complete`, it is an upper bound. */
    margin: Amount;
  }>;

const countsOf = (order: Order, items: readonly OrderItem[]): PartCounts => ({
  wanted: sumBy(items, 'wanted'),
  good: sumBy(items, goodPartsOf),
  fromStock: sumBy(items, 'fromStock'),
  missing: sumBy(items, (item) => missingParts(order, item)),
});

function addAmounts(amounts: readonly Amount[]): Amount {
  const cents = Math.round(sumBy(amounts, (amount) => amount.cents ?? 0));
  const complete = amounts.every((amount) => amount.complete);
  return { cents: complete || cents > 0 ? cents : null, complete };
}

const UNKNOWN: Amount = { cents: null, complete: false };

const toAmount = ({ millicents, gaps }: BookedCost): Amount => ({
  cents: millicents / MILLICENTS_PER_CENT,
  complete: gaps === 0,
});

function costSoFar({ printed, spare, printCost, stockCost }: OrderItem): Amount {
  const own = spare === 0 ? printCost : shareOf(printCost, printed, printed + spare);
  return toAmount(addCost(own, stockCost));
}

const openJobsOf = (shop: Records, { jobs }: OrderItem) =>
  jobs.flatMap((id) => shop.jobs.get(id) ?? []).filter(({ completedAt }) => completedAt === null);

function expectedCostOf(shop: Records, order: Order, item: OrderItem): Amount[] {
  const { printed, spare, coming, printCost, stockCost } = item;
  const made = printed + spare + coming;
  const kept = printed + Math.min(coming, neededParts(order, item));
  const share = made === 0 ? 1 : kept / made;
  const prints = [
    toAmount(printCost),
    ...openJobsOf(shop, item).map((job) => estimateCost(shop, job).totalCost),
  ];
  return [
    ...(share === 0 ? [] : prints.map(({ cents, complete }) => ({ cents: (cents ?? 0) * share, complete }))),
    toAmount(stockCost),
    ...(unqueuedParts(order, item) > 0 ? [UNKNOWN] : []),
  ];
}

/** Takes time in proportion to the order's open jobs times the shop's spools. */
export function summariseOrder(shop: Records, order: Order): OrderSummary {
  const costs = new Map(order.items.map((item) => [item, expectedCostOf(shop, order, item)]));
  const lines = order.lines.map((line): LineSummary => {
    const items = order.items.filter((item) => item.line === line.id);
    const totalCents = line.priceCents === null ? null : line.priceCents * line.quantity;
    const { cents } = addAmounts(items.flatMap((item) => costs.get(item) ?? []));
    const percent = 100 + settingsOf(shop).markupPercent;
    const suggestedCents = cents ? Math.ceil((cents * percent) / (100 * line.quantity)) : null;
    return { line, items, totalCents, suggestedCents, ...countsOf(order, items) };
  });
  const waiting = order.state === 'cancelled' ? [] : order.lines.filter(hasUnknownSku);
  const expectedCost = addAmounts([...[...costs.values()].flat(), ...waiting.map(() => UNKNOWN)]);
  const suggestedPrice = addAmounts(
    lines.map(({ line, suggestedCents }) => ({
      cents: suggestedCents && suggestedCents * line.quantity,
      complete: suggestedCents !== null && expectedCost.complete,
    })),
  );
  const price = addAmounts(
    lines.map(({ totalCents }) => ({ cents: totalCents, complete: totalCents !== null })),
  );
  const hasMargin = price.complete && expectedCost.cents !== null && order.state !== 'cancelled';
  return {
    ...countsOf(order, order.items),
    lines,
    unknownSkus: distinct(waiting.map(({ sku }) => sku)),
    openJobs: order.items.flatMap((item) => openJobsOf(shop, item)),
    cost: addAmounts(order.items.map(costSoFar)),
    expectedCost,
    price,
    suggestedPrice,
    margin: hasMargin
      ? { cents: (price.cents ?? 0) - expectedCost.cents, complete: expectedCost.complete }
      : UNKNOWN,
  };
}
