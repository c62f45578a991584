/** Counts, sorts and searches orders. */
import { type JobOutlooks, orderOutlook } from '#shared/dispatch/order-outlook.ts';
import { normaliseQuery, splitTerms } from '#shared/domain/jobs/search.ts';
import type { Shop } from '#shared/domain/model.ts';
import { type Order, ORDER_STATES, type OrderState } from '#shared/domain/orders/schema.ts';
import { orderMatches } from '#shared/domain/orders/search.ts';
import { priceOf } from '#shared/domain/orders/price.ts';
import { type Amount, type OrderProgress, progressOf } from '#shared/domain/orders/progress.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { weakMemo } from '../../lib/collections.ts';
import { type SortOrder, sortRows } from '../../lib/sorting.ts';
import type { OrderCosts } from './use-costs.ts';

export const ORDER_FILTERS = ['all', ...ORDER_STATES] as const;
export type OrderColumn = 'order' | 'state' | 'parts' | 'due' | 'finish' | 'cost' | 'price' | 'margin';
export type OrderFilter = Readonly<{ state: (typeof ORDER_FILTERS)[number]; search: string }>;

const byState = weakMemo((orders: Shop['orders']) => Map.groupBy([...orders.values()], ({ state }) => state));

export const countOrders = (orders: Shop['orders'], state: OrderState) =>
  byState(orders).get(state)?.length ?? 0;

/** Returns a function that counts each order's parts once for this state of the jobs. */
export const progressIn = weakMemo((jobs: Shop['jobs']) =>
  weakMemo((order: Order) => progressOf({ jobs }, order)),
);

/** An order that was cancelled before anything was shipped has brought in nothing, whatever its price. */
export const incomeOf = (order: Order): Amount =>
  order.state === 'cancelled' && order.shipments.length === 0 ? { cents: 0, complete: true } : priceOf(order);

const RANKS: Readonly<Record<OrderState, number>> = {
  ready: 0,
  open: 1,
  quote: 2,
  delivered: 3,
  cancelled: 3,
};
const NEVER = Number.MAX_SAFE_INTEGER;

function placeOf({ state, dueAt, deliveredAt, cancelledAt, createdAt }: Order): number {
  if (state === 'quote') return -createdAt;
  if (state === 'delivered') return -(deliveredAt ?? 0);
  return state === 'cancelled' ? -(cancelledAt ?? 0) : (dueAt ?? NEVER);
}

/** Ready orders, then open ones, each by due date. The others follow, the latest to end first. */
export const sortedOrders = weakMemo((orders: Shop['orders']): readonly Order[] =>
  [...orders.values()].sort(
    (a, b) => RANKS[a.state] - RANKS[b.state] || placeOf(a) - placeOf(b) || a.createdAt - b.createdAt,
  ),
);

export const matchesFilter = (order: Order, { state, search }: OrderFilter) =>
  (state === 'all' || order.state === state) && orderMatches(order, splitTerms(normaliseQuery(search)));

/** The orders that contain every word, sorted. */
export const findOrders = (orders: Shop['orders'], filter: OrderFilter): readonly Order[] =>
  sortedOrders(orders).filter((order) => matchesFilter(order, filter));

/**
 * Sorts by a column. Orders without a value come last in either direction.
 * @param orders as `findOrders` returns them, which is the order of the `state` column and breaks ties in the others
 * @param forecast null until it has been computed
 */
export function sortOrders(
  orders: readonly Order[],
  { column, descending }: SortOrder<OrderColumn>,
  shop: Shop,
  forecast: JobOutlooks | null,
  costs: OrderCosts = new Map(),
): readonly Order[] {
  if (column === 'state') return descending ? orders.toReversed() : orders;
  const progress = progressIn(shop.jobs);
  const values: Record<typeof column, (order: Order) => string | number | null> = {
    order: ({ customer }) => customer,
    parts: (order) => progress(order).good,
    due: ({ dueAt }) => dueAt,
    finish: (order) => orderOutlook(shop, order, forecast)?.finishAt ?? null,
    cost: ({ id }) => costs.get(id)?.expectedCost.cents ?? null,
    price: (order) => incomeOf(order).cents,
    margin: ({ id }) => costs.get(id)?.margin.cents ?? null,
  };
  return sortRows(orders, values[column], descending);
}

export const runningPrintsOf = ({ openJobs }: OrderProgress) => sumBy(openJobs, 'running');
