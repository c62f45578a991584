/** One seed of the business simulation: some weeks of a shop's orders, parts and money. */
import { RECENT_JOBS, RECENT_ORDERS } from '#shared/domain/state/archive-append.ts';
import { job } from '#shared/domain/testing/shop-fixture.ts';
import { DAY_MS, MINUTE_MS } from '#shared/lib/time.ts';
import { Random } from '../../../cluster/raft/testing/random.ts';
import type { RunOptions } from '../../../cluster/raft/testing/run-options.ts';
import { Business } from './business.ts';
import { COMPLAINT_ACTIONS } from './complaints.ts';
import type { Action } from './deed.ts';
import { LIBRARY_ACTIONS } from './library.ts';
import { ORDER_ACTIONS, personalise, requeue } from './ordering.ts';
import { PRICE_ACTIONS, setPrice } from './prices.ts';
import { clear, finish, PRINT_ACTIONS, start } from './printing.ts';
import { deliver, SHIPPING_ACTIONS } from './shipping.ts';
import { STORE_ACTIONS } from './store.ts';
import { isOwed, PRICE_NAMES } from './world.ts';
import { MIXED_ACTIONS, release, sliceTogether } from './mixed.ts';

export const BUSINESS_STEPS = 400;
const REPORT_STEPS = 25;
const MAX_CATCH_UP_STEPS = 5_000;

const ACTIONS = [
  ORDER_ACTIONS,
  STORE_ACTIONS,
  PRINT_ACTIONS,
  MIXED_ACTIONS,
  SHIPPING_ACTIONS,
  COMPLAINT_ACTIONS,
  LIBRARY_ACTIONS,
  PRICE_ACTIONS,
].flat();

/** So many jobs and orders come and go that the finished ones are archived. */
function rush({ shop, counts }: Business): void {
  const jobs = Array.from({ length: RECENT_JOBS }, (_, n) => `rush-${n}`);
  for (const id of jobs) shop.do(job(id), { type: 'job.cancel', id });
  for (const id of jobs.slice(0, RECENT_ORDERS))
    shop.do(
      { type: 'order.create', id, customer: 'Cy', lines: [{ sku: 'NONE', quantity: 1 }] },
      { type: 'order.cancel', id },
    );
  for (const name of ['jobs', 'prints', 'orders'] as const)
    counts.set(`archived ${name}`, shop.archive[name].length);
}

/** Once customers leave it in peace, the shop must get every order out by doing what the screen says. */
function catchUp(business: Business, random: Random, from: number): void {
  for (let step = from; business.world.orders.some(isOwed); step += 1) {
    business.now += 30 * MINUTE_MS;
    if (
      step > from + MAX_CATCH_UP_STEPS ||
      ![deliver, personalise, release, clear, finish, start, sliceTogether, requeue].some((action) =>
        business.act(action, random, step),
      )
    )
      throw new Error(`stuck: nothing is queued for ${business.world.orders.find(isOwed)?.id}`);
  }
}

/**
 * @returns how often each event happened
 * @throws Error at the first violation
 */
export function runBusiness(seed: number, { steps, without, trace }: RunOptions): Record<string, number> {
  const plan = new Random(seed);
  const business = new Business(plan, trace);
  for (const name of PRICE_NAMES)
    if (plan.chance(0.6)) business.act((scene) => setPrice(scene, name), plan, 0);
  business.counts.clear();
  const actions: (readonly [number, Action])[] = [...ACTIONS, [plan.pick([2, 6]), business.undoEarlier]];
  const weights = Object.fromEntries(
    actions.map(([weight], position) => [position, weight * plan.pick([1, 1, 1, 2])]),
  );
  const rushAt = plan.between(steps >> 1, steps - (steps >> 3));
  for (let step = 0; step < steps; step += 1) {
    // Each step has its own numbers, so that leaving one out changes little else.
    const random = new Random(plan.int(2 ** 31));
    business.now += random.chance(0.05) ? DAY_MS : random.between(2, 40) * MINUTE_MS;
    if (without?.has(step)) continue;
    if (step === rushAt) rush(business);
    const [, action] = actions[Number(random.weighted(weights))] ?? [];
    if (action && action !== business.undoEarlier && random.chance(0.12))
      business.actByMistake(action, random, step);
    else if (action) business.act(action, random, step);
    if (step % REPORT_STEPS === 0) business.readReport(random);
  }
  catchUp(business, plan, steps);
  business.readReport(plan);
  return Object.fromEntries(business.counts);
}
