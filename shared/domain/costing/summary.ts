/** An order's cost and margin. They depend on archived prints, so only a workstation can work them out. */
import { distinct, sumBy } from '../../lib/arrays.ts';
import { wantedBy } from '../catalogue/colours.ts';
import { viewJob } from '../jobs/figures.ts';
import { isCompleteMaterial, materialsOf } from '../jobs/plates.ts';
import type { Shop, State } from '../model.ts';
import { hasForeignCurrency } from '../orders/charges.ts';
import {
  type Amount,
  type LineProgress,
  openJobsOf,
  type OrderProgress,
  progressOf,
} from '../orders/progress.ts';
import { neededParts, type Order, type OrderItem } from '../orders/schema.ts';
import { defaultPlate, findPart } from '../parts/plates.ts';
import { visibleFilaments } from '../parts/stock.ts';
import { costOfPlates, estimateCost } from '../prints/job-cost.ts';
import { MILLICENTS_PER_CENT } from '../prints/prices.ts';
import { settingsOf } from '../settings/schema.ts';
import { Costs } from './costs.ts';
import type { Entry } from './entries.ts';
import { costEntriesOf } from './order-cost.ts';
import { asProven } from '../parts/profiles.ts';

export type LineSummary = LineProgress &
  Readonly<{
    /** For one unit: its expected cost with the shop's markup, rounded up. Null if none of the cost is known. */
    suggestedCents: number | null;
  }>;

export type OrderSummary = Omit<OrderProgress, 'lines'> &
  Readonly<{
    lines: readonly LineSummary[];
    /** The cost so far: good parts and failed prints, bought parts, labour, fees, packaging and postage. */
    cost: Amount;
    /** What `cost` will be once the remaining parts have been printed at today's prices. */
    expectedCost: Amount;
    /** Whether every price that the printed parts need is known. */
    arePrintsPriced: boolean;
    /** The kinds of amount in `cost` that lack a price. */
    unpriced: readonly Entry['kind'][];
    /** The lines' suggested prices. If not `complete`, it is a lower bound. */
    suggestedPrice: Amount;
    /** `price` less `expectedCost`. Null unless the whole price and some of the cost are known. If not `complete`, it is an upper bound. */
    margin: Amount;
  }>;

function addAmounts(amounts: readonly Amount[]): Amount {
  const cents = Math.round(sumBy(amounts, (amount) => amount.cents ?? 0));
  const complete = amounts.every((amount) => amount.complete);
  return { cents: complete || cents > 0 ? cents : null, complete };
}

const UNKNOWN: Amount = { cents: null, complete: false };

const toAmount = ({ millicents, isComplete: complete }: Entry): Amount => ({
  cents: millicents / MILLICENTS_PER_CENT,
  complete,
});

/**
 * What `count` of an item's parts will cost once their sliced plate is approved. Unknown if no plate waits
 * for approval.
 */
function costOnceApproved(shop: Shop, item: OrderItem, count: number): Amount {
  const part = item.toSlice ? findPart(shop, item.part) : undefined;
  if (!part?.model) return UNKNOWN;
  const approved = { ...part, model: { ...part.model, reviewed: true }, plates: part.plates.map(asProven) };
  const library = { files: shop.files, parts: { get: () => approved } };
  const found = defaultPlate(library, item);
  const stated = materialsOf(found?.filaments ?? []);
  if (found === undefined || !stated.every(isCompleteMaterial)) return UNKNOWN;
  const wanted = wantedBy(library, item, settingsOf(shop).anyColour);
  const visible = visibleFilaments(stated);
  const materials = stated.map((entry) => {
    const { colour, colourRequired } = wanted[visible.indexOf(entry)] ?? entry;
    return { ...entry, colour, colourRequired };
  });
  const { estimateSeconds } = found.plate;
  return costOfPlates(shop, { materials, estimateSeconds, copies: count / found.quantity }).totalCost;
}

/**
 * What the parts that an item still lacks will cost: for 3 parts from a plate of 12, a quarter of the plate.
 * Personalised parts cost whole plates, since their spares are discarded.
 */
function costToCome(shop: Shop, order: Order, item: OrderItem): Amount[] {
  // A quote has no jobs, so only its estimate knows what it would cost.
  if (order.state === 'quote') return [UNKNOWN];
  const needed = neededParts(order, item);
  if (needed <= 0) return [];
  const [job] = openJobsOf(shop, item);
  if (job === undefined) return [costOnceApproved(shop, item, needed)];
  const share = needed / viewJob(shop, job).partsPerPlate;
  const plates = findPart(shop, item.part)?.personal ? Math.ceil(share) : share;
  const copies = Math.ceil(share);
  const { cents, complete } = estimateCost(shop, {
    ...job,
    copies,
    done: 0,
    running: 0,
    coveredParts: 0,
  }).totalCost;
  return [{ cents: ((cents ?? 0) * plates) / copies, complete }];
}

const isPrinting = ({ kind }: Entry) => ['filament', 'machine', 'energy', 'writeOffs'].includes(kind);
const isOfParcel = ({ kind }: Entry) => kind === 'fees' || kind === 'postage' || kind === 'packaging';

/**
 * An order's progress, cost and margin. It takes time in proportion to the order's open jobs times the shop's spools.
 * @param costs pass the same one for all orders of a page
 */
export function summariseOrder(shop: State, order: Order, costs = new Costs(shop)): OrderSummary {
  const progress = progressOf(shop, order);
  const entries = costEntriesOf(costs, order);
  const ofLines = Map.groupBy(
    entries.filter((entry) => !isOfParcel(entry)),
    ({ chargedTo }) => chargedTo?.line,
  );
  const toCome = new Map(order.items.map((item) => [item, costToCome(shop, order, item)]));
  const expected = [...[...toCome.values()].flat(), ...progress.unknownSkus.map(() => UNKNOWN)];
  const percent = 100 + settingsOf(shop).markupPercent;
  const lines = progress.lines.map((row): LineSummary => {
    const { cents } = addAmounts([
      ...(ofLines.get(row.line.id) ?? []).map(toAmount),
      ...row.items.flatMap((item) => toCome.get(item) ?? []),
    ]);
    return {
      ...row,
      suggestedCents: cents ? Math.ceil((cents * percent) / (100 * row.line.quantity)) : null,
    };
  });
  const isKnown = (wanted: (entry: Entry) => boolean) =>
    [...entries.filter(wanted).map(toAmount), ...expected].every(({ complete }) => complete);
  const areLinesPriced = isKnown((entry) => !isOfParcel(entry));
  const expectedCost = addAmounts([...entries.map(toAmount), ...expected]);
  const { price } = progress;
  const isSold = order.state !== 'cancelled' || order.shipments.length > 0;
  const hasMargin =
    price.complete && expectedCost.cents !== null && isSold && !hasForeignCurrency(settingsOf(shop), order);
  return {
    ...progress,
    lines,
    cost: addAmounts(entries.map(toAmount)),
    expectedCost,
    arePrintsPriced: isKnown(isPrinting),
    unpriced: distinct(entries.filter((entry) => !entry.isComplete).map(({ kind }) => kind)),
    suggestedPrice: addAmounts(
      lines.map(({ line, suggestedCents }) => ({
        cents: suggestedCents && suggestedCents * line.quantity,
        complete: suggestedCents !== null && areLinesPriced,
      })),
    ),
    margin: hasMargin
      ? { cents: (price.cents ?? 0) - expectedCost.cents, complete: expectedCost.complete }
      : UNKNOWN,
  };
}
