import { beforeEach, expect, it } from 'vitest';
import { tasksOf } from '#shared/domain/slicing/tasks.ts';
import { model, slicerReport } from '#shared/domain/testing/files.ts';
import { order } from '#shared/domain/testing/orders.ts';
import { plateFile } from '#shared/domain/testing/parts.ts';
import { ofTask } from '#shared/domain/testing/slicing.ts';
import { createFakePrinters } from '../../test/support/fake-printers.ts';
import { Dispatcher } from './dispatcher.ts';
import { Observer } from '../ownership/observer.ts';
import { LoopFixture } from '../testing/loop-fixture.ts';

const printers = createFakePrinters();
let farm: LoopFixture;
let leader: Dispatcher | null;
let observer: Observer;
let isSlicerOn = true;

function elect(halt: 'clock' | null = null) {
  observer = new Observer({
    shop: () => farm.shop,
    submit: (command) => Promise.resolve(farm.shop.try(command)),
    self: 'a',
    leader: () => 'a',
    statuses: printers.statuses(),
    now: () => farm.machine.now,
    isClockPlausible: () => true,
    uptime: () => 3_600_000 + farm.machine.now,
  });
  leader = new Dispatcher({
    shop: () => farm.shop,
    barrier: () => Promise.resolve(),
    submit: (command) => Promise.resolve(farm.shop.try(command)),
    isLeader: () => true,
    statuses: printers.statuses(),
    now: () => farm.machine.now,
    halt: () => halt,
    isOnline: () => isSlicerOn,
    onError: (cause) => {
      throw cause;
    },
  });
}

async function wait(seconds: number) {
  for (let second = 0; second < seconds; second++) {
    farm.shop.advance(1_000);
    await farm.wait(1);
    if (leader) await Promise.all([observer.tick(), leader.tick()]);
  }
}

async function loadSpool() {
  farm.shop.do({ type: 'spool.move', id: 'S', printer: 'P' });
  leader?.invalidate();
  await wait(5);
}

beforeEach(async () => {
  farm = new LoopFixture();
  printers.set('P', { state: 'idle' });
  elect();
  await observer.tick();
  farm.shop.do({ type: 'printer.edit', id: 'P', autoDispatch: true }, { type: 'printer.clear', id: 'P' });
  await observer.tick();
});

it.each([
  ['leader', 45, 1],
  ['leader', 61, 0],
  ['printer', 45, 1],
  ['printer', 61, 0],
])('after losing the %s for %i s, sends %i starts', async (lost, seconds, starts) => {
  await wait(200);
  if (lost === 'leader') leader = null;
  else printers.set('P', { state: 'offline' });
  await wait(seconds);
  elect();
  printers.set('P', { state: 'idle' });
  await wait(20);
  await loadSpool();
  expect(farm.summary.starts).toBe(starts);
});

it('dispatches nothing while its clock is implausible', async () => {
  elect('clock');
  await loadSpool();
  expect(farm.summary.starts).toBe(0);
  elect();
  await wait(5);
  expect(farm.summary.starts).toBe(1);
});

it('starts nothing while the sensor is empty, and starts once filament is loaded', async () => {
  printers.set('P', { emptyTools: [0] });
  await loadSpool();
  expect(farm.summary).toMatchObject({ job: 'Queued', starts: 0 });
  printers.set('P', { emptyTools: [] });
  await wait(5);
  expect(farm.summary.starts).toBe(1);
});

it('sends no start if the sensor empties during the upload', async () => {
  const resume = farm.hold('upload', 'after');
  await loadSpool();
  farm.reported = { emptyTools: [0] };
  resume();
  await wait(5);
  expect(farm.summary).toMatchObject({ job: 'Queued', reason: 'preflight', starts: 0 });
});

it('keeps the confirmation through a slow upload', async () => {
  const resume = farm.hold('upload', 'after');
  await loadSpool();
  await wait(120);
  resume();
  await wait(2);
  expect(farm.summary).toMatchObject({ attempt: 'printing', starts: 1 });
});

it('releases an upload that an outage interrupted', async () => {
  farm.hold('upload', 'after');
  await loadSpool();
  leader = null;
  await wait(61);
  farm.failOver();
  elect();
  await wait(5);
  expect(farm.summary).toMatchObject({ job: 'Queued', reason: 'unobserved', starts: 0 });
});

it.each(['upload', 'starting'] as const)('sends no start if dispatch is paused after %s', async (call) => {
  const resume = farm.hold(call, 'after');
  await loadSpool();
  farm.shop.do({ type: 'dispatch.pause', paused: true });
  resume();
  await wait(5);
  expect(farm.summary).toMatchObject({ job: 'Queued', reason: 'dispatchStopped', starts: 0 });
  expect(farm.connection.failures).toBe(0);
});

function finishSlicing() {
  for (const task of tasksOf(farm.shop)) {
    const quantity = task.copies;
    const file = plateFile(`clip x${quantity}`, { quantity, grams: quantity });
    farm.shop.do(
      { type: 'slice.claim', ...ofTask(task), percent: 0, replaces: null },
      { type: 'slice.finish', ...ofTask(task), file, quantity, isFull: false, warnings: [] },
    );
  }
  leader?.invalidate();
}

it.each([
  ['starts the new plate once it is sliced', true, 1],
  ['starts the large plate once the slicer’s computer is off', false, 100],
])('waits for a plate of the size that is ordered, and %s', async (_, isSliced, parts) => {
  const { shop } = farm;
  const clip = model('clip.stl');
  const proven = plateFile('proven');
  for (const { id } of [...shop.jobs.values()]) shop.do({ type: 'job.cancel', id });
  shop.do(clip, proven, { type: 'file.edit', id: proven.id, profile: 'automatic' });
  shop.do(slicerReport('2.9.2'), order('large', [{ fileId: clip.id, quantity: 100 }]));
  finishSlicing();
  shop.do({ type: 'order.cancel', id: 'large' }, order('small', [{ fileId: clip.id, quantity: 1 }]));
  isSlicerOn = true;
  await loadSpool();
  await wait(90);
  expect(shop.prints.size).toBe(0);
  if (isSliced) finishSlicing();
  else isSlicerOn = false;
  await wait(2);
  expect([...shop.prints.values()][0]).toMatchObject({ parts });
});
