import { expect, it } from 'vitest';
import { drain } from '../domain/steps.ts';
import { job, printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { DAY_MS, HOUR_MS } from '../lib/time.ts';
import { Backlog } from './backlog.ts';
import { planAgenda, simulate } from './simulation.ts';
import { Scorer } from './score.ts';

/** A printer for every 100 jobs, so that the number of prints grows with the queue. */
function shopWith(jobs: number): ShopFixture {
  const shop = new ShopFixture();
  for (let n = 0; n < jobs / 100; n++)
    shop.do(printer(`P${n}`), spool(`S${n}`), { type: 'spool.move', id: `S${n}`, printer: `P${n}` });
  for (let n = 0; n < jobs; n++) {
    const dueAt = shop.now + (3 + (n % 5)) * DAY_MS;
    shop.do(job(`J${n}`, { weightMg: 1_000, estimateSeconds: 600 + 200 * (n % 4), copies: 3, dueAt }));
  }
  return shop;
}

const inputOf = (shop: ShopFixture) => ({ shop, statuses: new Map(), now: shop.now });

/** Counts without a spy, which would keep the arguments of every call. */
function stepsFor(shop: ShopFixture): number {
  let steps = 0;
  const methods = [
    [Scorer.prototype, 'basePoints'],
    [Backlog.prototype, 'add'],
  ] as const;
  const originals = methods.map(([owner, name]) => {
    const original = Reflect.get(owner, name) as (...parameters: unknown[]) => unknown;
    Reflect.set(owner, name, function (this: unknown, ...parameters: unknown[]) {
      steps += 1;
      return original.apply(this, parameters);
    });
    return { owner, name, original };
  });
  try {
    drain(simulate(inputOf(shop)));
  } finally {
    for (const { owner, name, original } of originals) Reflect.set(owner, name, original);
  }
  return steps;
}

it('does about twice the work for twice the jobs and printers, and not four times', () => {
  expect(stepsFor(shopWith(1_200)) / stepsFor(shopWith(600))).toBeLessThan(2.5);
});

it("begins as the agenda does, and finds a long job at the queue's end in time", () => {
  const shop = shopWith(900);
  const estimateSeconds = (120 * HOUR_MS) / 1_000;
  shop.do(job('Long', { weightMg: 1_000, estimateSeconds, dueAt: shop.now + 8 * DAY_MS }));
  const { timelines, jobs, late } = drain(simulate(inputOf(shop)));
  expect([...jobs.values()].filter(({ finishAt }) => finishAt === null)).toEqual([]);
  expect(late).toEqual([]);
  const { next } = drain(planAgenda(inputOf(shop)));
  for (const [id, [first]] of timelines) expect(first?.job).toBe(next.get(id)?.job);
});
