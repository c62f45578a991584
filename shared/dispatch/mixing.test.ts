import { expect, it } from 'vitest';
import { OFFLINE_REPORT } from '../contract/printer-status.ts';
import type { CommandInput } from '../domain/commands.ts';
import { tasksOf } from '../domain/slicing/tasks.ts';
import { drain } from '../domain/steps.ts';
import { clearPlate, connect, reportsOf } from '../domain/testing/connected.ts';
import { LID, order, product } from '../domain/testing/orders.ts';
import { mixedFile, MixedShop } from '../domain/testing/mixed.ts';
import { ofTask } from '../domain/testing/slicing.ts';
import { HOUR_MS, MINUTE_MS } from '../lib/time.ts';
import type { PlanInput } from './model.ts';
import { firstRound, planAgenda, simulate } from './simulation.ts';

const NAMES = ['Ann', 'Bob', 'Cy', 'Di'];
const at = (time: string) => Date.parse(`2031-03-03T${time}Z`);

/** One automatic printer, and four models that take an hour each. People are there from 8 to 18. */
function newShop(time = '09:00'): MixedShop {
  const shop = new MixedShop().addProfile('automatic');
  const staffedHours = [{ days: [1, 2, 3, 4, 5], from: '08:00', to: '18:00' }];
  shop.advance(at(time) - shop.now).do({ type: 'settings.edit', timeZone: 'UTC', staffedHours });
  shop.do({ type: 'spool.move', id: 'S1', printer: 'P1', slot: 1 }, connect('P1'));
  shop.do({ type: 'printer.edit', id: 'P1', autoDispatch: true }).do(clearPlate(shop, 'P1'));
  shop.orderModels(NAMES).sliceAll();
  return shop;
}

function inputOf(shop: MixedShop, remainingSeconds: number | null = null): PlanInput {
  const state = shop.printer('P1').print ? 'printing' : 'idle';
  return {
    shop,
    now: shop.now,
    statuses: new Map([['P1', { ...OFFLINE_REPORT, state, remainingSeconds, stale: false }]]),
  };
}

const roundOf = (shop: MixedShop) => drain(firstRound(inputOf(shop)));
const hoursOf = (shop: MixedShop) =>
  drain(simulate(inputOf(shop)))
    .timelines.get('P1')
    ?.map(({ startAt, endAt }) => (endAt - startAt) / HOUR_MS);

function request(shop: MixedShop): MixedShop {
  return shop.do(...roundOf(shop).mixes.map((mix) => ({ type: 'mix.request', ...mix }) as const));
}

it('keeps an idle printer for one plate of all that waits, and then starts it once', () => {
  const shop = newShop();
  expect(roundOf(shop)).toMatchObject({ starts: [], mixes: [{ members: { length: 4 } }] });
  expect(hoursOf(shop)).toEqual([4]);
  request(shop).orderModels(['Late']);
  const [task] = tasksOf(shop);
  if (task === undefined) throw new Error('nothing is to be sliced');
  const claim = { ...ofTask(task), isMix: true } as const;
  expect(roundOf(shop)).toMatchObject({ starts: [], mixes: [] });
  const file = mixedFile(
    'mixed',
    NAMES.map((id) => ({ name: shop.nameOf(id) })),
    40,
    3 * 3_600,
  );
  shop
    .do({ type: 'slice.claim', ...claim, percent: 0, replaces: null }, { type: 'mix.finish', ...claim, file })
    .sliceAll();
  expect(hoursOf(shop)).toEqual([3, 1]);
  const { jobs } = drain(simulate(inputOf(shop)));
  expect(new Set(NAMES.map((id) => jobs.get(shop.jobOf(id))?.finishAt)).size).toBe(1);
  for (const { job, ...start } of roundOf(shop).starts) shop.do({ type: 'job.dispatch', id: job, ...start });
  expect(shop.states([...NAMES, 'Late'])).toEqual(['printing', 'printing', 'printing', 'printing', 'queued']);

  shop.do({ type: 'job.hold', id: shop.jobOf('Di'), held: true });
  expect(shop.printer('P1').print).toBeNull();
});

it('prints one if the plate takes over two minutes, or no slicer can be reached', () => {
  const shop = request(newShop());
  expect(drain(firstRound({ ...inputOf(shop), isOnline: () => false })).starts).toHaveLength(1);
  const startsAfter = (ms: number) => roundOf(shop.advance(ms).do(clearPlate(shop, 'P1'))).starts;
  expect(startsAfter(MINUTE_MS)).toHaveLength(0);
  expect(startsAfter(MINUTE_MS)).toHaveLength(1);
});

it.each<[string, CommandInput]>([
  ['its order is cancelled', { type: 'order.cancel', id: 'tag' }],
  ['its line is removed', { type: 'order.edit', id: 'tag', lines: [{ sku: 'OTHER', quantity: 1 }] }],
])('waits for a tag that is still being made, until %s', (_, command) => {
  const shop = newShop().do(
    { type: 'part.addTemplate', id: 'T', name: 'Tag', source: 'name = "Alex";' },
    product({
      parts: [{ part: 'T', quantity: 1 }],
      options: [{ name: 'Name', kind: 'text', parameter: 'name' }],
    }),
    order('tag', [{ sku: 'LID', quantity: 1, values: [{ option: 'Name', value: 'Emma' }] }]),
  );
  expect(roundOf(shop)).toMatchObject({ starts: [], mixes: [] });
  expect(roundOf(shop.do(command)).mixes).toMatchObject([{ members: { length: 4 } }]);
});

it('finishes a plate by closing time, and leaves the rest for the night', () => {
  expect(hoursOf(newShop('15:30'))).toEqual([2, 2]);
});

it("asks for a busy printer's next plate shortly before its start", () => {
  const shop = newShop().do(
    { type: 'job.create', id: 'lid', fileId: LID },
    { type: 'job.start', id: 'lid', printer: 'P1' },
  );
  shop.do(reportsOf(shop, 'P1').advance('starting')).do(reportsOf(shop, 'P1').advance('printing'));
  expect(drain(planAgenda(inputOf(shop, 1_800))).mixes).toEqual([]);
  expect(drain(planAgenda(inputOf(shop.advance(55 * MINUTE_MS), 300))).mixes).toMatchObject([
    { members: { length: 4 } },
  ]);
});

it('holds every member if a person stops the plate for good', () => {
  const shop = newShop().returnPlate(NAMES);
  shop
    .do({ type: 'job.start', id: shop.jobOf('Bob'), printer: 'P1' })
    .do(reportsOf(shop, 'P1').advance('starting'));
  shop.do({ type: 'print.fail', id: shop.lastPrint().id, retry: false });
  expect(shop.openJobs().map(({ held }) => held)).toEqual([true, true, true, true]);
});

it('rejects the object that the printer has skipped, and makes the others ready', () => {
  const shop = newShop().returnPlate(NAMES);
  shop
    .do({ type: 'job.start', id: shop.jobOf('Bob'), printer: 'P1' })
    .do(reportsOf(shop, 'P1').advance('starting'));
  const reading = { usage: [], duration: null, skippedParts: 1, skipped: [shop.nameOf('Cy')] };
  shop.advance(HOUR_MS).do(reportsOf(shop, 'P1').end('done', { reading })).clear();
  expect(shop.states(NAMES)).toEqual(['ready', 'ready', 'queued', 'ready']);
});
