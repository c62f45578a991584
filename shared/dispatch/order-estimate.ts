/** Answers "can we deliver by Friday?" by saving an order in a copy of the shop, and comparing the two forecasts. */
import type { MissingPlates } from '../contract/orders.ts';
import type { Principal } from '../domain/access/permissions.ts';
import { applySteps } from '../domain/apply.ts';
import { type Command, CommandSchema } from '../domain/commands.ts';
import type { Shortage } from '../domain/spools/stock.ts';
import type { Shortfall } from '../domain/jobs/allocation.ts';
import type { ArchiveAppend, Change, Shop, State } from '../domain/model.ts';
import { goodPartsOf, type Order } from '../domain/orders/schema.ts';
import { type OrderSummary, summariseOrder } from '../domain/costing/summary.ts';
import type { CommandResult, Refusal } from '../domain/results.ts';
import { liveOrArchived } from '../domain/state/archives.ts';
import { ShopOverlay } from '../domain/state/overlay.ts';
import type { Steps } from '../domain/steps.ts';
import type { Id } from '../domain/text.ts';
import { sumBy } from '../lib/arrays.ts';
import type { Forecast } from './forecast.ts';
import { simulate } from './simulation.ts';
import { missingPlates } from './missing-plates.ts';
import type { PlanInput } from './model.ts';
import { shortagesCausedBy, purchasesFor, shortagesWith } from './order-filament.ts';
import { type JobOutlooks, type OrderOutlook, orderOutlook } from './order-outlook.ts';
import type { Outlook } from './outlook.ts';

export type OrderChange = Extract<Command, { type: 'order.create' | 'order.edit' }>;

export type EstimateInput = Omit<PlanInput, 'shop'> &
  Readonly<{
    /** The shop's state, which must not change until the estimate is done. */
    shop: State;
    /** Who would save the order. */
    principal?: Principal | undefined;
    /** The forecast for this input, if the caller has it already. */
    baseline?: Forecast['jobs'];
  }>;

/** Another order, or a job that belongs to none, with the outlook that it would have. */
export type Delay = Pick<Outlook, 'finishAt' | 'late' | 'lateMs'> &
  Readonly<{ kind: 'order' | 'job'; id: Id; dueAt: number }>;

export type OrderEstimate = Readonly<{
  ok: true;
  /** The order as it would be saved. `summary` and `outlook` describe it. */
  order: Order;
  summary: OrderSummary;
  outlook: OrderOutlook;
  /** The parts that saving it would take from stock. */
  fromStock: number;
  /**
   * The filament that the shop would lack only because of this order, whether for the order's jobs or for
   * others.
   */
  toBuy: readonly Shortfall[];
  /** The outlook if the filament that the order waits for arrived now. Null if it waits for none. */
  onceSupplied: OrderOutlook | null;
  /**
   * The printer models for which slicing the parts would finish the order sooner, once it has its filament.
   */
  missingPlates: MissingPlates | null;
  /** The orders and jobs that this order would make late, now or once its filament arrives. Earliest due date first. */
  makesLate: readonly Delay[];
}>;

type Refused = Readonly<{ ok: false; refusal: Refusal }>;
export type Estimated = OrderEstimate | Refused;

type Commit = Readonly<{ changes: readonly Change[]; appends: readonly ArchiveAppend[] }>;

/** An estimate that still lacks its cost, with what saving the order would write. */
export type Trial = (Omit<OrderEstimate, 'summary'> & Readonly<{ commits: readonly Commit[] }>) | Refused;

/** The log index for the trial command. The index orders the queue, so this is greater than any real one. */
const NEXT_INDEX = 2 ** 40;

class TrialShop extends ShopOverlay {
  readonly commits: Commit[] = [];

  override commit(changes: readonly Change[], appends: readonly ArchiveAppend[]): void {
    super.commit(changes, appends);
    this.commits.push({ changes, appends });
  }
}

/**
 * Adds the cost to an estimate. The planning thread cannot do that, because parts from stock cost what their
 * prints did, and the thread has no archived prints.
 * @param base the shop that the trial started from, with its archives
 */
export function priceTrial(base: State, trial: Trial): Estimated {
  if (!trial.ok) return trial;
  const { commits, ...estimate } = trial;
  const shop = new ShopOverlay(base);
  for (const { changes, appends } of commits) shop.commit(changes, appends);
  return { ...estimate, summary: summariseOrder(shop, estimate.order) };
}

/**
 * Estimates an order as if it were saved now, or a quote as if it were accepted now. It changes nothing, and
 * yields often so that the caller can run it in time slices.
 */
export function* estimateOrder(input: EstimateInput, change: OrderChange): Generator<undefined, Trial> {
  const shop = new TrialShop(input.shop);
  const answer = yield* run(shop, change, input);
  if (!answer.ok) return answer;
  if (shop.orders.get(answer.id)?.state === 'quote') {
    yield* run(shop, { type: 'order.edit', id: answer.id, expiresAt: null }, input);
    const accepted = yield* run(shop, { type: 'order.accept', id: answer.id }, input);
    if (!accepted.ok) return accepted;
  }
  // The estimate assumes that any slice which waits for a person is approved.
  for (const { part, toSlice } of shop.orders.get(answer.id)?.items ?? [])
    if (toSlice) yield* run(shop, { type: 'part.approve', id: part, orders: [] }, { now: input.now });
  const order = liveOrArchived(shop, 'orders', answer.id);
  if (order === undefined) throw new TypeError('an accepted order is missing');

  const saved = yield* scenarioOf(shop, input);
  const shortages = shortagesWith(shop, order.id, saved.jobs);
  const toBuy = shortagesCausedBy(order.id, input.shop, shortages);
  yield;
  const outlook = outlookIn(saved, order);
  const supplied = outlook.obstacle && (yield* withFilament(shop, order, shortages, input));
  const best = supplied ?? saved;
  return {
    ok: true,
    order,
    commits: shop.commits,
    outlook,
    fromStock: sumBy([...order.items.entries()], ([position, item]) => {
      const old = input.shop.orders.get(order.id)?.items[position];
      return Math.max(0, goodPartsOf(item) - (old ? goodPartsOf(old) : 0));
    }),
    toBuy,
    onceSupplied: supplied && outlookIn(supplied, order),
    missingPlates: yield* missingPlates({ ...input, shop: best.shop }, order, best),
    makesLate: yield* newlyLate(supplied ? [saved, supplied] : [saved], order, input),
  };
}

function* run(
  shop: ShopOverlay,
  command: Command,
  { now, principal }: Pick<EstimateInput, 'now' | 'principal'>,
): Steps<CommandResult> {
  const actor = { operator: '', workstation: '', ...(principal && { principal }) };
  const { answer, changes, appends } = yield* applySteps(shop, command, {
    at: now,
    index: NEXT_INDEX,
    actor,
  });
  shop.commit(changes, appends);
  return answer;
}

/** A shop with its forecast. */
type Scenario = JobOutlooks & Readonly<{ shop: Shop }>;

function* scenarioOf(shop: Shop, input: EstimateInput): Generator<undefined, Scenario & Forecast> {
  return { ...(yield* simulate({ ...input, shop })), shop, now: input.now };
}

function outlookIn(scenario: Scenario, order: Order): OrderOutlook {
  const outlook = orderOutlook(scenario.shop, order, scenario);
  if (outlook === null) throw new TypeError('the forecast lacks an open job');
  return outlook;
}

/** The scenario in which the order's missing filament has been bought. Null if none is missing. */
function* withFilament(
  saved: State,
  order: Order,
  shortages: readonly Shortage[],
  input: EstimateInput,
): Generator<undefined, (Scenario & Forecast) | null> {
  const purchases = purchasesFor(order.id, saved, shortages);
  if (purchases.length === 0) return null;
  const shop = new ShopOverlay(saved);
  for (const purchase of purchases) {
    const { data } = CommandSchema.safeParse(purchase);
    if (data === undefined || !(yield* run(shop, data, { now: input.now })).ok) return null;
  }
  return yield* scenarioOf(shop, input);
}

function* newlyLate(
  scenarios: readonly Scenario[],
  order: Order,
  input: EstimateInput,
): Generator<undefined, Delay[]> {
  const keyOf = ({ kind, id }: Delay) => `${kind}/${id}`;
  const late = new Map(
    scenarios
      .toReversed()
      .flatMap(lateIn)
      .map((delay) => [keyOf(delay), delay]),
  );
  late.delete(`order/${order.id}`);
  // If nothing is late with the order, the forecast without it is not needed.
  if (late.size === 0) return [];
  const { shop, now, baseline } = input;
  const before = baseline ? { shop, now, jobs: baseline } : yield* scenarioOf(shop, input);
  for (const delay of lateIn(before)) late.delete(keyOf(delay));
  return [...late.values()].sort((a, b) => a.dueAt - b.dueAt);
}

function lateIn(scenario: Scenario): Delay[] {
  const { orders, jobs } = scenario.shop;
  const delays: Delay[] = [];
  const add = (kind: Delay['kind'], id: Id, dueAt: number | null, outlook?: Outlook | OrderOutlook) => {
    if (dueAt !== null && outlook?.late)
      delays.push({ kind, id, dueAt, finishAt: outlook.finishAt, late: true, lateMs: outlook.lateMs });
  };
  for (const order of orders.values())
    if (order.state === 'open') add('order', order.id, order.dueAt, outlookIn(scenario, order));
  for (const { id, order, dueAt } of jobs.values())
    if (order === null) add('job', id, dueAt, scenario.jobs.get(id));
  return delays;
}
