import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { Picture } from '#shared/contract/print-files.ts';
import type { Watch } from '#shared/contract/printer-status.ts';
import type { DetectorProblem } from '#shared/domain/detector/schema.ts';
import { reportsOf } from '#shared/domain/testing/connected.ts';
import { DetectorError } from './printguard.ts';
import { printingShop, printingStatus } from './testing/printing-shop.ts';
import { WatchLoop } from './watch-loop.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pass = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1_000);
const delay = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const textOf = ({ bytes }: Picture) => Buffer.from(bytes).toString();

/** A picture is a text, such as `P1 lit 7`. */
function setUp(count = 1) {
  const { shop, ids, statuses } = printingShop(count);
  const world = {
    cameras: new Map<string, 'dark' | 'frozen' | 'hanging'>(),
    answer: 0.1 as number | DetectorProblem,
    scoreMs: 0,
    hasMajority: true,
    diskMs: 0,
    scoring: 0,
    mostScoring: 0,
  };
  const scored: string[] = [];
  const commands: string[] = [];
  const photos: string[] = [];
  const watches = new Map<string, Watch | null>();
  let frames = 0;
  const start = () => {
    const loop = new WatchLoop({
      shop: () => shop,
      heldStatuses: () => [...statuses.values()],
      async capture(printer, waitMs) {
        const camera = world.cameras.get(printer) ?? 'lit';
        if (camera === 'hanging') return delay(waitMs).then(() => null);
        const text = `${printer} ${camera} ${camera === 'frozen' ? 0 : ++frames}`;
        return { type: 'image/jpeg', bytes: Buffer.from(text) };
      },
      isDark: (picture) => Promise.resolve(textOf(picture).includes('dark')),
      async score(picture) {
        world.mostScoring = Math.max(world.mostScoring, ++world.scoring);
        if (world.scoreMs > 0) await delay(world.scoreMs);
        world.scoring -= 1;
        if (typeof world.answer !== 'number') throw new DetectorError(world.answer);
        scored.push(textOf(picture));
        return world.answer;
      },
      keepPhoto: (_, picture) => delay(world.diskMs).then(() => photos.push(textOf(picture))),
      submit(command) {
        if (!world.hasMajority) return Promise.reject(new Error('no majority'));
        commands.push(command.type);
        return Promise.resolve(shop.try(command));
      },
      publish: (printer, watch) => watches.set(printer, watch),
      onError: (error) => expect.unreachable(String(error)),
    });
    onTestFinished(() => loop.stop());
    return loop;
  };
  const checksOf = (id: string) => scored.filter((text) => text.startsWith(`${id} `)).length;
  const state = (id = 'P1') => watches.get(id)?.state ?? null;
  const alarm = () => shop.print('P-0001').alarm;
  return {
    shop,
    ids,
    statuses,
    world,
    scored,
    commands,
    photos,
    watches,
    loop: start(),
    start,
    checksOf,
    state,
    alarm,
  };
}

it('checks a print twice a minute, and writes to the log only once', async () => {
  const { shop, commands, checksOf, state } = setUp();
  await pass(300);
  expect([checksOf('P1'), state(), commands]).toEqual([10, 'watching', ['print.watch']]);
  expect(shop.print('P-0001').watched).toBe(true);
});

it('leaves a printer alone that is paused or has no camera, and does not call it watched', async () => {
  const { statuses, checksOf, state } = setUp(2);
  statuses.set('P2', printingStatus('P2', { camera: false }));
  await pass(2);
  statuses.set('P1', printingStatus('P1', { state: 'paused' }));
  await pass(120);
  expect([checksOf('P1'), state('P1'), checksOf('P2'), state('P2')]).toEqual([1, 'waiting', 0, null]);
});

it('raises one alarm with the picture that decided it, and stays quiet after a failover', async () => {
  const { shop, world, photos, loop, start, checksOf, state, alarm } = setUp();
  world.answer = 0.9;
  await pass(30);
  expect(alarm()).toBeNull();
  await pass(60);
  expect(alarm()).toMatchObject({ seenBy: 'detector', photoAt: 1, verdict: null });
  shop.do({ type: 'print.dismissAlarm', id: 'P-0001' });
  loop.stop();
  start();
  await pass(120);
  expect([photos, checksOf('P1'), state()]).toEqual([['P1 lit 2'], 2, null]);
});

it("does not add a print's suspicious picture to the next print's", async () => {
  const { shop, world } = setUp();
  world.answer = 0.9;
  await pass(2);
  shop.do(reportsOf(shop, 'P1').run(false, { outcome: 'done' })).advance(600_000);
  shop.do(reportsOf(shop, 'P1').run(true));
  await pass(20);
  expect(shop.print('P-0002')).toMatchObject({ watched: true, alarm: null });
});

it('shows an alarm without a majority, and records it later', async () => {
  const { world, state, alarm } = setUp();
  Object.assign(world, { answer: 0.9, hasMajority: false });
  await pass(40);
  expect([state(), alarm()]).toEqual(['alarm', null]);
  world.hasMajority = true;
  await pass(1);
  expect(alarm()).toMatchObject({ photoAt: 1 });
});

it('watches a print that began without a majority, and records its alarm once the print is recorded', async () => {
  const { shop, statuses, world, photos, state } = setUp();
  shop.do(reportsOf(shop, 'P1').run(false, { outcome: 'done' })).advance(600_000);
  Object.assign(world, { answer: 0.9, hasMajority: false });
  statuses.set('P1', printingStatus('P1', { state: 'idle', outcome: 'done' }));
  await pass(60);
  expect(state()).toBeNull();
  statuses.set('P1', printingStatus('P1'));
  await pass(40);
  expect(state()).toBe('alarm');
  world.hasMajority = true;
  shop.do(reportsOf(shop, 'P1').run(true));
  await pass(2);
  expect([shop.print('P-0002').alarm?.photoAt, photos]).toEqual([1, ['P1 lit 2']]);
});

it("does not give a reprint's alarm to the finished print that the records still name", async () => {
  const { shop, statuses, world, state, alarm } = setUp();
  shop.do(reportsOf(shop, 'P1').run(true, { runId: '7' }));
  await pass(2);
  Object.assign(world, { answer: 0.9, hasMajority: false });
  statuses.set('P1', printingStatus('P1', { runId: '8' }));
  await pass(70);
  world.hasMajority = true;
  await pass(2);
  expect([state(), alarm()]).toEqual(['alarm', null]);
});

it('shows an alarm while its picture waits for a disk that hangs', async () => {
  const { world, state } = setUp();
  Object.assign(world, { answer: 0.9, diskMs: 600_000 });
  await pass(40);
  expect(state()).toBe('alarm');
});

it.each([
  ['dark', 'dark'],
  ['frozen', 'frozen'],
  ['hanging', 'noPicture'],
] as const)('reports a camera that stays %s, until it works again', async (camera, problem) => {
  const { world, state, checksOf } = setUp(2);
  await pass(2);
  world.cameras.set('P1', camera);
  await pass(60);
  expect(state()).toBe('watching');
  await pass(65);
  expect([state(), state('P2'), checksOf('P2')]).toEqual([problem, 'watching', 5]);
  world.cameras.clear();
  await pass(30);
  expect(state()).toBe(problem);
  await pass(35);
  expect(state()).toBe('watching');
});

it('raises no alarm for one suspicious picture that a frozen camera repeats', async () => {
  const { world, alarm } = setUp();
  world.cameras.set('P1', 'frozen');
  world.answer = 0.9;
  await pass(120);
  expect(alarm()).toBeNull();
});

it('reports a detector that hangs for every printer, but not one that restarts', async () => {
  const { ids, world, watches, state } = setUp(20);
  await pass(30);
  world.answer = 'unreachable';
  await pass(20);
  expect(new Set(ids.map(state))).toEqual(new Set(['watching']));
  world.answer = 0.1;
  await pass(40);
  Object.assign(world, { answer: 'timeout', scoreMs: 20_000 });
  await pass(70);
  expect(new Set(ids.map(state))).toEqual(new Set(['detector']));
  expect(watches.get('P1')?.detectorProblem).toBe('timeout');
  Object.assign(world, { answer: 0.1, scoreMs: 0 });
  await pass(90);
  expect(new Set(ids.map(state))).toEqual(new Set(['watching']));
});

it('checks every printer less often if the detector is slow, and says how often', async () => {
  const { ids, world, watches, checksOf } = setUp(20);
  world.scoreMs = 6_000;
  await pass(602);
  expect(new Set(ids.map(checksOf))).toEqual(new Set([10]));
  expect(new Set(ids.map((id) => watches.get(id)?.everySeconds))).toEqual(new Set([60]));
  expect(world.mostScoring).toBe(2);
});

it('offers a picture again that a busy detector has turned away', async () => {
  const { world, scored } = setUp();
  world.answer = 'busy';
  await pass(4);
  world.answer = 0.1;
  await pass(2);
  expect(scored).toEqual(['P1 lit 1']);
});

it('sends no waiting picture and keeps no timer once it is stopped', async () => {
  const { world, loop, scored, state } = setUp(4);
  world.scoreMs = 5_000;
  await pass(2);
  loop.stop();
  await pass(60);
  expect([scored.length, state(), vi.getTimerCount()]).toEqual([2, null, 0]);
});
