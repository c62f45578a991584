/** Works out what orders have cost, from a read snapshot and in time slices. */
import type { OrderCost } from '#shared/contract/orders.ts';
import { Costs } from '#shared/domain/costing/costs.ts';
import { summariseOrder } from '#shared/domain/costing/summary.ts';
import type { State } from '#shared/domain/model.ts';
import { withMeanPrices } from '#shared/domain/prints/job-cost.ts';
import { liveOrArchived } from '#shared/domain/state/archives.ts';
import type { Steps } from '#shared/domain/steps.ts';
import type { Id } from '#shared/domain/text.ts';
import type { Workstation } from '../workstation-interface.ts';
import { runInSlices } from './time-slices.ts';

function* costsOf(shop: State, ids: readonly Id[]): Steps<OrderCost[]> {
  const costs = new Costs(shop);
  const found: OrderCost[] = [];
  for (const id of ids) {
    const order = liveOrArchived(shop, 'orders', id);
    if (order === undefined) continue;
    const { cost, expectedCost, margin, arePrintsPriced, unpriced } = summariseOrder(shop, order, costs);
    found.push({ id, cost, expectedCost, margin, arePrintsPriced, unpriced });
    yield;
  }
  return found;
}

/** @param signal aborts the work and rejects the promise */
export async function readOrderCosts(
  { shop }: Pick<Workstation, 'shop'>,
  ids: readonly Id[],
  signal: AbortSignal,
): Promise<OrderCost[]> {
  const snapshot = shop.readSnapshot();
  try {
    return await runInSlices(costsOf(withMeanPrices(snapshot), ids), signal);
  } finally {
    snapshot.end();
  }
}
