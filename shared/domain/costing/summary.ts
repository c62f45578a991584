/** An order's progress, cost and price, as every screen, export and API shows them. */
import { distinct, sumBy } from '../../lib/arrays.ts';
import { waitingCopies } from '../jobs/schema.ts';
import { costOfPlates, estimateCost } from '../prints/job-cost.ts';
import type { Job, Shop } from '../model.ts';
import { type BookedCost, NO_COST } from '../prints/usage-schema.ts';
import { viewJob } from '../jobs/figures.ts';
import { isComplete, materialsOf } from '../jobs/plates.ts';
import { defaultPlate, findPart } from '../parts/plates.ts';
import { visibleFilaments } from '../parts/stock.ts';
import { settingsOf } from '../settings/schema.ts';
import { feeOf, isForeign, labourOf, priceOf } from '../orders/charges.ts';
import { wantedBy } from '../catalogue/colours.ts';
import { costOfBoughtParts, costOfItem, MILLICENTS_PER_CENT } from '../orders/cost.ts';
import {
  goodPartsOf,
  hasUnknownSku,
  missingParts,
  neededParts,
  type Order,
  type OrderItem,
  type OrderLine,
} from '../orders/schema.ts';

type Records = Pick<
  Shop,
  'jobs' | 'parts' | 'files' | 'spools' | 'filaments' | 'printers' | 'products' | 'settings'
>;

/** An amount in whole cents, as in reports. If it is not `complete`, `cents` is the known share, or null if none is. */
export type Amount = Readonly<{ cents: number | null; complete: boolean }>;

export type PartCounts = Readonly<{
  wanted: number;
  /** The parts that the order holds. Never more than `wanted`. */
  good: number;
  /** Parts that are neither good nor in a job, because someone cancelled the job. `order.requeue` queues them. */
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
    /** What the good parts cost, at the average of their kind. That includes failed prints. */
    cost: Amount;
    /** What `cost` will be once the remaining plates have been printed at today's prices. */
    expectedCost: Amount;
    /** Whether `expectedCost` lacks nothing for the printed parts. */
    arePrintsPriced: boolean;
    /** What was paid, after discounts and refunds, in the order's currency. */
    price: Amount;
    /** The lines' suggested prices. If not `complete`, it is a lower bound. */
    suggestedPrice: Amount;
    /** `price` less `expectedCost`. Null unless the whole price and some of the cost are known. If not `complete`, it is an upper bound. */
    margin: Amount;
  }>;

const countsOf = (shop: Records, order: Order, items: readonly OrderItem[]): PartCounts => ({
  wanted: sumBy(items, 'wanted'),
  good: sumBy(items, goodPartsOf),
  missing: sumBy(items, (item) => missingParts(shop, order, item)),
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

const costSoFar = (shop: Pick<Shop, 'parts'>, item: OrderItem) =>
  toAmount(costOfItem(item, findPart(shop, item.part)));

const orUnknown = (cents: number | null): Amount => ({ cents, complete: cents !== null });

type Prices = Pick<Shop, 'parts' | 'products' | 'settings'>;

/** A line's bought parts and labour. */
const otherCostsOf = (shop: Prices, order: Order, line: OrderLine) => [
  toAmount(costOfBoughtParts(shop, order, line)),
  orUnknown(labourOf(settingsOf(shop), order, line, shop.products.get(line.product ?? ''))),
];

const feeAmount = (shop: Prices, order: Order) => orUnknown(feeOf(settingsOf(shop), order));

/** What a line with these items has cost, in fractional cents. With the store's fees, the lines add up to `costOfOrder`. */
export const costsOfLine = (
  shop: Prices,
  order: Order,
  line: OrderLine,
  items: readonly OrderItem[],
): Amount[] => [...items.map((item) => costSoFar(shop, item)), ...otherCostsOf(shop, order, line)];

/** The share of `costOfOrder` that came from the printers. */
export const costOfPrintedParts = (shop: Pick<Shop, 'parts'>, { items }: Order): Amount =>
  addAmounts(items.map((item) => costSoFar(shop, item)));

/** What an order's good parts, bought parts, labour and fees cost. Its page, exports and profit show this figure. */
export const costOfOrder = (shop: Prices, order: Order): Amount =>
  addAmounts([
    ...order.items.map((item) => costSoFar(shop, item)),
    ...order.lines.flatMap((line) => otherCostsOf(shop, order, line)),
    feeAmount(shop, order),
  ]);

const openJobsOf = (shop: Records, { jobs }: OrderItem) =>
  jobs.flatMap((id) => shop.jobs.get(id) ?? []).filter(({ completedAt }) => completedAt === null);

/** What parts that wait for the approval of their slice will cost. Unknown for any others. */
function costOnceApproved(shop: Records, item: OrderItem, count: number): Amount {
  const part = item.toSlice ? findPart(shop, item.part) : undefined;
  if (!part?.model) return UNKNOWN;
  const approved = { ...part, model: { ...part.model, reviewed: true } };
  const library = { files: shop.files, parts: { get: () => approved } };
  const found = defaultPlate(library, item);
  const stated = materialsOf(found?.filaments ?? []);
  if (found === undefined || !stated.every(isComplete)) return UNKNOWN;
  const wanted = wantedBy(library, item, settingsOf(shop).anyColour);
  const visible = visibleFilaments(stated);
  const materials = stated.map((entry) => {
    const { colour, colourRequired } = wanted[visible.indexOf(entry)] ?? entry;
    return { ...entry, colour, colourRequired };
  });
  const { estimateSeconds } = found.plate;
  return costOfPlates(shop, { materials, estimateSeconds, copies: count / found.quantity }).totalCost;
}

function expectedCostOf(shop: Records, order: Order, item: OrderItem): Amount[] {
  const needed = neededParts(order, item);
  const [job] = openJobsOf(shop, item);
  // Only an estimate knows what a quote would take.
  if (order.state === 'quote') return [UNKNOWN];
  if (needed <= 0) return [costSoFar(shop, item)];
  if (job === undefined) return [costSoFar(shop, item), costOnceApproved(shop, item, needed)];
  const { printed = 0, printCost = NO_COST } = findPart(shop, item.part) ?? {};
  // A plate that has ended is in the part's totals already, and one that is shared is much like the job's own.
  const copies = Math.max(job.running + waitingCopies(job), Number(printed === 0));
  const share =
    (item.wanted - item.fixedCost.parts) / Math.max(1, printed + copies * viewJob(shop, job).partsPerPlate);
  const plates = estimateCost(shop, { ...job, copies, done: 0, running: 0, coveredParts: 0 }).totalCost;
  return [
    toAmount(item.fixedCost),
    ...[toAmount(printCost), plates].map(({ cents, complete }) => ({
      cents: (cents ?? 0) * share,
      complete,
    })),
  ];
}

/** Takes time in proportion to the order's open jobs times the shop's spools. */
export function summariseOrder(shop: Records, order: Order): OrderSummary {
  const costs = new Map(order.items.map((item) => [item, expectedCostOf(shop, order, item)]));
  const lines = order.lines.map((line): LineSummary => {
    const items = order.items.filter((item) => item.line === line.id);
    const totalCents = line.priceCents === null ? null : line.priceCents * line.quantity;
    const { cents } = addAmounts([
      ...items.flatMap((item) => costs.get(item) ?? []),
      ...otherCostsOf(shop, order, line),
    ]);
    const percent = 100 + settingsOf(shop).markupPercent;
    const suggestedCents = cents ? Math.ceil((cents * percent) / (100 * line.quantity)) : null;
    return { line, items, totalCents, suggestedCents, ...countsOf(shop, order, items) };
  });
  const waiting = order.state === 'cancelled' ? [] : order.lines.filter(hasUnknownSku);
  const beforeFees = [
    ...[...costs.values()].flat(),
    ...order.lines.flatMap((line) => otherCostsOf(shop, order, line)),
    ...waiting.map(() => UNKNOWN),
  ];
  const expectedCost = addAmounts([...beforeFees, feeAmount(shop, order)]);
  const isPriced = beforeFees.every(({ complete }) => complete);
  const suggestedPrice = addAmounts(
    lines.map(({ line, suggestedCents }) => ({
      cents: suggestedCents && suggestedCents * line.quantity,
      complete: suggestedCents !== null && isPriced,
    })),
  );
  const price = priceOf(order);
  const hasMargin =
    price.complete &&
    expectedCost.cents !== null &&
    order.state !== 'cancelled' &&
    !isForeign(settingsOf(shop), order);
  return {
    ...countsOf(shop, order, order.items),
    lines,
    unknownSkus: distinct(waiting.map(({ sku }) => sku)),
    openJobs: order.items.flatMap((item) => openJobsOf(shop, item)),
    cost: costOfOrder(shop, order),
    expectedCost,
    arePrintsPriced: waiting.length === 0 && [...costs.values()].flat().every(({ complete }) => complete),
    price,
    suggestedPrice,
    margin: hasMargin
      ? { cents: (price.cents ?? 0) - expectedCost.cents, complete: expectedCost.complete }
      : UNKNOWN,
  };
}
