import { beforeEach, expect, it } from 'vitest';
import { ReportScope } from '../contract/reports.ts';
import { drain } from '../domain/steps.ts';
import { mixedFile, MixedShop } from '../domain/testing/mixed.ts';
import { aggregate } from './report.ts';

let shop: MixedShop;

/** Ann's job starts a 30 g plate that costs 3.00 in machine time. Her tag has 10 g, and Bob's 20 g. */
beforeEach(() => {
  shop = new MixedShop().do({ type: 'settings.edit', hourlyRateCents: 300, powerWatts: 0 });
  shop.orderModels(['Ann', 'Bob']);
  const objects = [
    { name: shop.nameOf('Ann'), lengthMm: 1_000 },
    { name: shop.nameOf('Bob'), lengthMm: 2_000 },
  ];
  shop.do(mixedFile('plate', objects)).start(shop.jobOf('Ann'));
  shop.do({ type: 'job.finish', id: shop.jobOf('Ann') });
});

function report(scope: object) {
  const { rows, total } = drain(aggregate(shop, ReportScope.parse(scope), shop.now));
  return { rows: [...rows], total };
}

it('gives each job its share of a mixed plate', () => {
  const { rows, total } = report({ by: 'job' });
  expect(rows).toMatchObject([
    { id: shop.jobOf('Ann'), done: 1, usedMg: 10_000, printSeconds: 1_200, machineCost: { cents: 100 } },
    { id: shop.jobOf('Bob'), done: 1, usedMg: 20_000, printSeconds: 2_400, machineCost: { cents: 200 } },
  ]);
  expect(total).toMatchObject({ done: 1, usedMg: 30_000, machineCost: { cents: 300 } });
});

it("counts only a job's own share as its cost, whichever job started the plate", () => {
  const costOf = (id: string) => report({ by: 'job', job: shop.jobOf(id) }).total.machineCost.cents;
  expect([costOf('Ann'), costOf('Bob')]).toEqual([100, 200]);
});

it('counts a rejected part as a failure of its own customer only', () => {
  const { job, id: print } = shop.lastPrint();
  shop.do({ type: 'job.reject', id: job ?? '', print, objects: [shop.nameOf('Bob')], reason: 'Warped' });
  expect(report({ by: 'customer' }).rows.filter(({ prints }) => prints > 0)).toMatchObject([
    { name: 'Ann', done: 1, failed: 0, wastedMg: 0 },
    { name: 'Bob', done: 0, failed: 1, wastedMg: 20_000 },
  ]);
});

it('counts the plate once for its printer', () => {
  expect(report({ by: 'printer' }).rows.filter(({ prints }) => prints > 0)).toMatchObject([
    { prints: 1, usedMg: 30_000, printSeconds: 3_600 },
  ]);
});
