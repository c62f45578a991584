import { beforeEach, describe, expect, it } from 'vitest';
import { OFFLINE_REPORT } from '../contract/printer-status.ts';
import { drain } from '../domain/steps.ts';
import { clearPlate, connect, fileJob, reportsOf } from '../domain/testing/connected.ts';
import { automaticShop, dispatch, endAs } from '../domain/testing/dispatch.ts';
import { file, fileId, plate } from '../domain/testing/files.ts';
import { order, product } from '../domain/testing/orders.ts';
import { type ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { DAY_MS, HOUR_MS } from '../lib/time.ts';
import { planAgenda, simulate } from './simulation.ts';
import type { LiveStatus } from './model.ts';

const MONDAY = Date.UTC(2030, 0, 7);
const IDLE: LiveStatus = { ...OFFLINE_REPORT, state: 'idle', stale: false };
let shop: ShopFixture;

/** Days count from Monday. */
const time = (day: number, hour: number) => MONDAY + day * DAY_MS + hour * HOUR_MS;
const input = () => ({ shop, statuses: new Map(['P1', 'P2'].map((id) => [id, IDLE])), now: shop.now });
const plan = () => drain(planAgenda(input()));
const starts = () => plan().starts.map(({ job, decision }) => `${job} ${decision}`);
const timeline = (printer = 'P1') => drain(simulate(input())).timelines.get(printer) ?? [];
const late = () => drain(simulate(input())).late.map(({ job }) => job);
const loads = () =>
  drain(planAgenda(input())).spoolChanges.flatMap((change) => change.loads.map((load) => load.spool));
const goTo = (day: number, hour: number) => shop.advance(time(day, hour) - shop.now);
const confirmAt = (day: number, hour: number) =>
  goTo(day, hour).do({ ...clearPlate(shop, 'P1'), resume: true });

/** It takes 10 g an hour. */
function addFile(name: string, hours: number, { material = 'PLA', heightMm = 10 } = {}) {
  const filaments = [{ tool: 0, material, colourHex: '#000000', weightMg: hours * 10_000, lengthMm: null }];
  const scan = { heightMm, repeats: 1 };
  shop.do(file(name, { plates: [plate({ estimateSeconds: hours * 3_600, filaments, scan })] }));
  return fileId(name);
}
const addJob = (id: string, hours: number, fields: object = {}, part: Parameters<typeof addFile>[2] = {}) =>
  shop.do(fileJob(id, { fileId: addFile(id, hours, part), ...fields }));

beforeEach(() => {
  shop = automaticShop('P1').do(
    { type: 'printer.retire', id: 'P2' },
    { type: 'settings.edit', staffedHours: [{ days: [1, 2, 3, 4, 5], from: '08:00', to: '18:00' }] },
    spool('PETG', {}, { material: 'PETG' }),
  );
  confirmAt(0, 9);
});

describe('due dates', () => {
  it('starts a job on Friday that is due early on Monday, although a longer one would fill the weekend', () => {
    confirmAt(4, 17);
    addJob('Long', 30);
    addJob('Due', 3, { dueAt: time(7, 9) });
    expect(starts()).toEqual(['Due due']);
  });

  it('lets a job wait that has time after the night', () => {
    confirmAt(0, 17);
    addJob('Long', 14);
    addJob('Due', 3, { dueAt: time(3, 18) });
    expect(starts()).toEqual(['Long overnight']);
  });

  it('begins early with copies that need a night each', () => {
    addJob('Short', 1, { copies: 60 });
    addJob('Nights', 11, { copies: 4, dueAt: time(4, 9) }, { material: 'PETG' });
    expect(late()).toEqual([]);
  });

  it('puts a job that can be on time before one that cannot, and that before work without a date', () => {
    addJob('Undated', 1);
    addJob('Missed', 8, { copies: 3, dueAt: time(0, 16) });
    addJob('Possible', 6, { dueAt: time(0, 17) });
    expect(timeline().map(({ job }) => job)).toEqual(['Possible', 'Missed', 'Missed', 'Missed', 'Undated']);
  });

  describe('when there is time for one large job or three small ones', () => {
    beforeEach(() => {
      addJob('Large', 4, { copies: 2, dueAt: time(0, 18) });
      for (const id of ['A', 'B', 'C']) addJob(id, 2, { dueAt: time(0, 18) });
    });

    it('lets only the large one be late', () => expect(late()).toEqual(['Large']));

    it('follows a priority', () => {
      shop.do({ type: 'job.edit', id: 'Large', priority: 1 });
      expect(late()).not.toContain('Large');
    });

    it('follows a move in the queue', () => {
      shop.advance(1_000).do({ type: 'job.cancel', id: 'Large' });
      addJob('Moved', 4, { copies: 2, dueAt: time(0, 18) }).do({
        type: 'job.move',
        id: 'Moved',
        before: 'A',
      });
      expect(starts()).toEqual(['Moved due']);
    });
  });
});

describe('orders', () => {
  const ordersOf = () => timeline().map(({ job }) => shop.job(job ?? '').order);
  const lines = (name: string, ...hours: number[]) =>
    hours.map((count) => ({ fileId: addFile(`${name}${count}`, count), quantity: 1 }));

  it('finishes an order that has begun before it starts the next', () => {
    shop.do(order('A', lines('a', 1, 3)), order('B', lines('b', 1.5, 2)));
    expect(ordersOf()).toEqual(['A', 'A', 'B', 'B']);
  });

  it('says so, unless a person has moved another job ahead', () => {
    shop.do(fileJob('Older'), order('A', lines('a', 1, 2)));
    endAs(shop.do(dispatch(shop, 'J-0001')), 'done');
    confirmAt(0, 10);
    expect(starts()).toEqual(['J-0002 order']);
    addJob('Moved', 1).do({ type: 'job.move', id: 'Moved', before: 'Older' });
    expect(starts()).toEqual(['Moved next']);
  });

  it('does not hurry the rest of an order that one part makes late', () => {
    shop.do(
      order('A', lines('a', 2, 20), { dueAt: time(0, 12) }),
      order('B', lines('b', 3), { dueAt: time(0, 13) }),
    );
    expect(ordersOf()).toEqual(['B', 'A', 'A']);
  });
});

describe('stock', () => {
  const STOCK = 'J-0001';
  beforeEach(() => {
    shop.do(product({ minimumStock: 2, parts: [{ fileId: addFile('stock', 3), quantity: 1 }] }));
  });

  it('uses an idle printer', () => expect(starts()).toEqual([`${STOCK} stock`]));

  it('never gets ahead by waiting, not even of the lowest priority', () => {
    confirmAt(9, 9);
    addJob('Real', 1, { priority: -9 });
    expect(starts()).toEqual(['Real next']);
  });

  it('leaves a printer to work that needs a spool change, unless it ends before people return', () => {
    addJob('Real', 1, {}, { material: 'PETG' });
    expect([starts(), loads(), plan().jobs.get(STOCK)]).toEqual([[], ['PETG'], { code: 'stock' }]);
    confirmAt(0, 22);
    expect(starts()).toEqual([`${STOCK} stock`]);
    confirmAt(1, 6);
    expect(starts()).toEqual([]);
  });

  it('gives up the only spool that work on another printer can use', () => {
    shop.do({ type: 'printer.restore', id: 'P2' }, { type: 'spool.retire', id: 'S2' });
    addJob('Real', 1, { printer: 'P2' });
    expect([starts(), loads()]).toEqual([[], ['S1']]);
  });

  it('is ordinary work once a person raises its priority', () => {
    addJob('Real', 1).do({ type: 'job.edit', id: STOCK, priority: 1 });
    expect(starts()).toEqual([`${STOCK} priority`]);
  });
});

describe('a self-clearing printer', () => {
  const set = (fields: object) => shop.do({ type: 'printer.edit', id: 'P1', ...fields });
  const startHours = () => timeline().map(({ startAt }) => Math.round((startAt - MONDAY) / HOUR_MS));
  const observe = (seen: string[], ejecting: string[]) =>
    shop.do({
      type: 'printer.observe',
      seen,
      lost: [],
      ejecting,
      at: shop.now,
      observedBy: { workstation: 'a', uptimeMs: 0 },
    });
  function begin(job: string) {
    shop.do(dispatch(shop, job));
    for (const state of ['starting', 'printing'] as const) shop.do(reportsOf(shop, 'P1').advance(state));
  }
  function ejectAt(day: number, hour: number, more: object = {}) {
    goTo(day, hour);
    observe([], [shop.printer('P1').print ?? '']).do(reportsOf(shop, 'P1').end('done', more));
  }
  const minutes = () => timeline().map(({ startAt, endAt }) => (endAt - startAt) / 60_000);

  beforeEach(() => {
    set({ selfClearing: true, clears: 'plate', ejectSnippet: 'EJECT', maxEjectHeightMm: 50, slots: 1 });
  });

  it('is expected to go on at night, until its cycle limit', () => {
    confirmAt(0, 17);
    addJob('A', 2, { copies: 5 });
    begin('A');
    expect(startHours()).toEqual([17, 19, 21, 23, 25]);
    set({ maxCycles: 2 });
    expect(startHours()).toEqual([17, 19, 21, 32, 34]);
  });

  it.each([
    ['G4 P1200000', 80],
    ['g4 s300\nM400 S60 ; G4 S600', 66],
    ['TEMPERATURE_WAIT SENSOR=heater_bed MAXIMUM=35\nG4 P60000', 81],
    ['M190 R25\nM190 R25', 80],
  ])('is expected to take the time that its snippet waits: %s', (ejectSnippet, expected) => {
    set({ ejectSnippet, clears: 'plate' });
    addJob('A', 1, { copies: 2 });
    begin('A');
    expect(minutes()).toEqual([expected, expected]);
  });

  it('is expected to take as long as its last ejections, until the snippet changes', () => {
    addJob('A', 1, { copies: 3 });
    begin('A');
    ejectAt(0, 10, { ejectSeconds: 600 });
    expect(minutes()).toEqual([70, 70]);
    begin('A');
    ejectAt(0, 11, { ejectSeconds: 1_200 });
    expect(minutes()).toEqual([75]);
    set({ ejectSnippet: 'G1 Y0', clears: 'plate' });
    expect(minutes()).toEqual([60]);
  });

  it('learns the time of a marked file apart from that of the snippet', () => {
    addJob('A', 1, { copies: 2 });
    shop.do({ type: 'file.edit', id: fileId('A'), ejects: true });
    begin('A');
    ejectAt(0, 10, { ejectSeconds: 600 });
    addJob('B', 1);
    expect(minutes().sort()).toEqual([60, 70]);
  });

  it('is expected to stop when its stack is empty', () => {
    set({ stackSize: 4 }).do({ type: 'printer.refill', id: 'P1', plates: 1 });
    confirmAt(0, 17);
    addJob('A', 2, { copies: 4 });
    expect(startHours()).toEqual([17, 19, 32, 34]);
  });

  it('is expected to wait for the morning with a spool change', () => {
    confirmAt(0, 19);
    addJob('A', 2);
    addJob('B', 2, {}, { material: 'PETG' });
    expect(startHours()).toEqual([19, 32]);
  });

  it('keeps a part that it cannot eject for last', () => {
    confirmAt(0, 22);
    addJob('Tall', 2, {}, { heightMm: 80 });
    addJob('Low', 2, { copies: 2 });
    expect(starts()).toEqual(['Low overnight']);
    expect(timeline().map(({ job }) => job)).toEqual(['Low', 'Low', 'Tall']);
  });

  it('leaves the long print to a printer that can do only one', () => {
    shop.do({ type: 'printer.restore', id: 'P2' }, connect('P2'), {
      type: 'printer.edit',
      id: 'P2',
      autoDispatch: true,
    });
    shop.do({ type: 'spool.move', id: 'S2', printer: 'P2', slot: 1 });
    confirmAt(0, 19).do(clearPlate(shop, 'P2'));
    addJob('Long', 13);
    addJob('Short', 2, { copies: 6 });
    expect(Object.fromEntries(plan().starts.map(({ printer, job }) => [printer, job]))).toEqual({
      P1: 'Short',
      P2: 'Long',
    });
  });

  it('asks for a fuller spool of the same filament before the night', () => {
    shop.do({ type: 'spool.weigh', id: 'S1', remainingMg: 30_000 });
    addJob('A', 2, { copies: 10 });
    expect(loads()).toEqual([]);
    goTo(0, 17);
    expect(loads()).toEqual(['S2']);
  });

  describe('with little work for its spool and a night of work for another', () => {
    function ejectOnMonday(hour: number) {
      addJob('A', 2, { copies: 2 });
      begin('A');
      addJob('B', 2, { copies: 8 }, { material: 'PETG' });
      ejectAt(0, hour);
    }

    it('waits for the change before people leave, and at most until closing time', () => {
      ejectOnMonday(17.5);
      expect([starts(), loads()]).toEqual([[], ['PETG']]);
      expect(plan().printers.get('P1')).toEqual({ code: 'spoolChange', until: time(0, 18) });
      while (shop.now < time(0, 18)) {
        shop.advance(30_000);
        observe(['P1'], []);
      }
      expect(plan().starts).toMatchObject([{ job: 'A' }]);
    });

    it('goes on as soon as the spool is changed', () => {
      ejectOnMonday(17.5);
      shop.do({ type: 'spool.move', id: 'PETG', printer: 'P1', slot: 1, replace: true });
      expect(plan().starts).toMatchObject([{ job: 'B' }]);
    });

    it('goes on if a person confirms the plate instead', () => {
      ejectOnMonday(17.5);
      shop.do(clearPlate(shop, 'P1'));
      expect(plan().starts).toMatchObject([{ job: 'A' }]);
    });

    it.each([11, 20])('does not wait at %i o’clock', (hour) => {
      ejectOnMonday(hour);
      expect(plan().starts).toMatchObject([{ job: 'A' }]);
    });
  });
});
