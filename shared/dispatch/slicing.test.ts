/** A start waits for the plate of the right size for as long as that can be made. */
import { beforeEach, expect, it } from 'vitest';
import { partItems } from '../attention/parts.ts';
import { OFFLINE_REPORT } from '../contract/printer-status.ts';
import { tasksOf } from '../domain/slicing/tasks.ts';
import { drain } from '../domain/steps.ts';
import { connect, reportsOf } from '../domain/testing/connected.ts';
import { order } from '../domain/testing/orders.ts';
import { printer, spool } from '../domain/testing/shop-fixture.ts';
import { CLIP, CLIP_PART, ModelShop, ofTask } from '../domain/testing/slicing.ts';
import type { LiveStatus } from './model.ts';
import { planAgenda } from './simulation.ts';
import { slicerReport } from '../domain/testing/files.ts';

const IDLE: LiveStatus = { ...OFFLINE_REPORT, state: 'idle', stale: false };
const SLICING = { code: 'slicing' };
let shop: ModelShop;

const clips = (id: string, quantity: number) => order(id, [{ fileId: CLIP, quantity, material: 'PLA' }]);
const input = (isOnline = true) => ({
  shop,
  now: shop.now,
  statuses: new Map([...shop.printers.keys()].map((id) => [id, IDLE])),
  isOnline: () => isOnline,
});
const plan = (isOnline?: boolean) => drain(planAgenda(input(isOnline)));
const jobId = () => shop.openJobs()[0]?.id ?? '';

/** Carries out the plan, and returns the parts of each print. */
const dispatchAll = (isOnline?: boolean) =>
  plan(isOnline).starts.map(({ job, ...start }) => {
    shop.do({ type: 'job.dispatch', id: job, ...start });
    return shop.prints.get(shop.job(job).print)?.parts;
  });

function fail(code: 'timeout' | 'unavailable') {
  for (const task of tasksOf(shop).map((wanted) => ofTask(wanted)))
    shop.do(
      { type: 'slice.claim', ...task, percent: 0, replaces: null },
      { type: 'slice.fail', ...task, problem: { code, detail: '' } },
    );
}

// Three free printers, and a full plate of 9 from an earlier order.
beforeEach(() => {
  shop = new ModelShop().addProfile('automatic').do({ type: 'printer.maintain', id: 'P1', on: true });
  for (const id of ['A', 'B', 'C']) {
    shop.do(printer(id, { autoDispatch: true }), spool(id), { type: 'spool.move', id, printer: id });
    shop.do(connect(id), { type: 'printer.clear', id }).do(reportsOf(shop, id).consent());
  }
  shop.do(clips('earlier', 20)).sliceAll();
  shop.do({ type: 'order.cancel', id: 'earlier' });
});

it('says so on Today, the job and its printer, and then starts the new plate', () => {
  shop.do(clips('O', 1));
  const { starts, jobs, printers } = plan();
  expect([starts, jobs.get(jobId()), printers.get('A')]).toEqual([[], SLICING, SLICING]);
  expect(partItems(shop)).toMatchObject([{ kind: 'toSlice', severity: 'notice', state: SLICING }]);
  shop.sliceAll();
  expect([partItems(shop), dispatchAll()]).toEqual([[], [1]]);
});

it('starts the full plates of an order at once, and waits only with its rest', () => {
  shop.do(clips('O', 20));
  expect([dispatchAll(), dispatchAll()]).toEqual([[9, 9], []]);
  shop.sliceAll();
  expect(dispatchAll()).toEqual([2]);
});

it.each<[string, () => unknown]>([
  ['fails', () => fail('timeout')],
  ['lacks its files', () => fail('unavailable')],
  ['is cancelled', () => shop.do({ type: 'part.cancelSlicing', id: CLIP_PART })],
  ['has only an old slicer', () => shop.do(slicerReport('2.5.0'))],
  ['has no slicer', () => shop.do(slicerReport(null))],
])('prints the larger plate if the slice %s', (_, prevent) => {
  shop.do(clips('O', 1));
  prevent();
  expect(dispatchAll()).toEqual([9]);
});

it('prints the larger plate if the computer with the slicer is off', () => {
  shop.do(clips('O', 1));
  expect(dispatchAll(false)).toEqual([9]);
});
