import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { type Health, NO_SHOP } from '../contract/health.ts';
import { NO_CONNECTION_STATUS, OFFLINE_REPORT, type PrinterStatus } from '../contract/printer-status.ts';
import { ROLE_PERMISSIONS } from '../domain/access/permissions.ts';
import type { CommandInput } from '../domain/commands.ts';
import { clearPlate, fileJob, reportsOf, tray } from '../domain/testing/connected.ts';
import { automaticShop, dispatch, endAs } from '../domain/testing/dispatch.ts';
import { BOX, LID, order, OrderShop, product } from '../domain/testing/orders.ts';
import { job, printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { ITEM_SCHEMAS } from './item.ts';
import { type AttentionInput, attentionItems } from './items.ts';
import { formatHeadline, formatItem } from './messages.ts';
import { attentionPlan } from './testing/plan.ts';

const RUNAWAY = { kind: 'temperature', code: '', text: 'Heater extruder not heating' } as const;
const RUNOUT = { kind: 'runout', code: '', text: '' } as const;
const UNREACHABLE = { state: 'offline', problem: { code: 'unreachable', detail: '' } } as const;
const ALWAYS_STAFFED: CommandInput = { type: 'settings.edit', staffedHours: [] };

function list(
  shop: ShopFixture,
  reports: Record<string, Partial<PrinterStatus>> = {},
  more: Partial<AttentionInput> = {},
) {
  const statuses = new Map<string, PrinterStatus>();
  for (const id of shop.printers.keys())
    statuses.set(id, {
      ...OFFLINE_REPORT,
      ...NO_CONNECTION_STATUS,
      printer: id,
      owner: null,
      updatedAt: 0,
      stale: false,
      state: 'idle',
      ...reports[id],
    });
  const steps = attentionPlan({ shop, statuses, now: shop.now });
  let step = steps.next();
  while (!step.done) step = steps.next();
  const items = attentionItems({ shop, statuses, health: null, now: shop.now, plan: step.value, ...more });
  expect(z.array(z.discriminatedUnion('kind', ITEM_SCHEMAS)).parse(items)).toEqual(items);
  return items;
}

const ids = (...input: Parameters<typeof list>) => list(...input).map(({ id }) => id);

const idleShop = () => automaticShop('P1').do(ALWAYS_STAFFED);

function printingShop(): ShopFixture {
  const shop = idleShop().do(fileJob('A', { customer: 'Zed Ltd' }));
  return shop.do(dispatch(shop, 'A'));
}

describe('printers', () => {
  it('lists nothing while all is well', () => {
    expect(ids(printingShop(), { P1: { state: 'printing' } })).toEqual([]);
  });

  it('keeps one item through an error, the hold and the failed print, then asks about the print', () => {
    const shop = printingShop();
    const halted = { P1: { state: 'error', faults: [RUNAWAY] } } satisfies Parameters<typeof list>[1];
    expect(list(shop, halted)).toMatchObject([{ id: 'fault/P1', action: 'openPrinter' }]);
    endAs(shop, 'failed').do({
      type: 'printer.fault',
      printer: 'P1',
      fault: RUNAWAY,
      run: null,
      source: 'onset',
    });
    for (const reports of [halted, {}])
      expect(list(shop, reports).filter(({ kind }) => kind !== 'usage')).toMatchObject([
        { id: 'fault/P1', action: 'release', print: { job: 'A' } },
        { id: 'start/P2', job: { id: 'A' } },
      ]);
    expect(formatItem(ENGLISH, list(shop)[0]!)).toEqual({
      title: 'Temperature fault',
      detail: RUNAWAY.text,
      file: 'Würfel 2',
    });
    shop.do({ type: 'printer.release', id: 'P1' });
    expect(list(shop)[0]).toMatchObject({ id: 'failed/P1', severity: 'trouble' });
  });

  it('asks why a print was stopped, although that holds nothing', () => {
    expect(ids(endAs(printingShop(), 'cancelled'))).toContain('failed/P1');
  });

  it('makes a task of a held job only while it leaves a printer idle, and says why it is held', () => {
    const shop = automaticShop('P1', 'P2').do(ALWAYS_STAFFED, fileJob('A', { copies: 6 }));
    for (const id of ['P1', 'P2']) {
      shop.do(dispatch(shop, 'A', id)).do(reportsOf(shop, id).advance('starting'));
      shop.do(reportsOf(shop, id).end('failed', { fault: 'Move out of range' })).do(clearPlate(shop, id));
    }
    const held = () => list(shop).filter(({ kind }) => kind === 'held');
    expect(held()).toMatchObject(
      ['P1', 'P2'].map((id) => ({ subject: { type: 'printer', id }, severity: 'task', action: 'release' })),
    );
    expect(formatItem(ENGLISH, held()[0]!).detail).toMatch(/failed on 2 printers.*Move out of range/);
    shop.do(fileJob('B'), { type: 'job.hold', id: 'B', held: true });
    // The count is that of the filter on Jobs.
    expect(held()).toMatchObject([
      { id: 'held/P1', jobs: [{ id: 'A' }] },
      { id: 'held/P2' },
      { severity: 'notice', jobs: [{ id: 'A' }, { id: 'B' }] },
    ]);
    shop.do(fileJob('C', { copies: 2 }));
    expect(held()).toMatchObject([{ id: 'held', severity: 'notice' }]);
  });

  it.each<[string, Partial<PrinterStatus>]>([
    ['runout/P1', { state: 'paused', faults: [RUNOUT] }],
    ['paused/P1', { state: 'paused' }],
    ['question/P1', { state: 'busy', busyWith: { kind: 'question', text: '' } }],
    ['offline/P1', UNREACHABLE],
    ['offline/P1', { state: 'off' }],
  ])('lists %s during a print', (id, report) => {
    expect(list(printingShop(), { P1: report })).toMatchObject([{ id, severity: 'trouble' }]);
  });

  it('words a lost connection without the system’s error code', () => {
    const problem = { code: 'unreachable', detail: 'ECONNREFUSED' } as const;
    const [item] = list(printingShop(), { P1: { state: 'offline', problem } });
    expect(formatItem(ENGLISH, item!).detail).toBe(ENGLISH.t('live.problems.unreachable'));
  });

  it('raises no alarm for idle printers that are switched off, but does for a wrong key', () => {
    expect(list(idleShop(), { P1: UNREACHABLE, P2: UNREACHABLE })).toMatchObject([
      { id: 'unreachable', severity: 'notice', printers: [{ id: 'P1' }, { id: 'P2' }] },
    ]);
    expect(ids(idleShop(), { P1: { state: 'off' }, P2: { state: 'offline' } })).toEqual([]);
    const wrongKey = { state: 'offline', problem: { code: 'wrongKey', detail: '' } } as const;
    expect(list(idleShop(), { P1: wrongKey })).toMatchObject([{ id: 'offline/P1', severity: 'trouble' }]);
  });

  it('offers to retire a printer that was added twice, which ends the trouble', () => {
    const shop = idleShop();
    const double = { P2: { state: 'offline', problem: { code: 'duplicate', detail: 'P1' } } } as const;
    const [item, ...others] = list(shop, double);
    expect(others).toEqual([]);
    expect([item?.action, formatItem(ENGLISH, item!).title]).toEqual(['retire', 'Added twice']);
    expect(ids(shop.do({ type: 'printer.retire', id: 'P2' }), double)).toEqual([]);
  });

  it('lists only the faults of a printer in maintenance, and only a heater as trouble', () => {
    const shop = idleShop().do({ type: 'printer.maintain', id: 'P1', on: true });
    expect(ids(shop, { P1: UNREACHABLE })).toEqual([]);
    const overheated = { P1: { state: 'error' as const, faults: [RUNAWAY] } };
    expect(list(shop, overheated)).toMatchObject([{ id: 'fault/P1', severity: 'trouble' }]);
    const fault = { kind: 'firmware', code: '', text: 'Lost the board' } as const;
    shop.do({ type: 'printer.fault', printer: 'P1', fault, run: null, source: 'onset' });
    expect(list(shop)).toMatchObject([{ id: 'fault/P1', severity: 'task', action: 'release' }]);
    expect(list(shop, overheated)).toMatchObject([{ severity: 'trouble', fault: RUNAWAY }]);
  });

  it('lists a failed start and an unknown outcome', () => {
    const refused = printingShop();
    expect(ids(refused.do(reportsOf(refused, 'P1').release()))[0]).toBe('notStarted/P1');
    const unseen = printingShop();
    unseen.do(reportsOf(unseen, 'P1').advance('starting'));
    unseen.do(reportsOf(unseen, 'P1').advance('unknown'));
    expect(ids(unseen, { P1: UNREACHABLE })).toEqual(['unknownOutcome/P1']);
  });

  it('says what is on a plate and what the planner starts next', () => {
    const shop = endAs(printingShop(), 'done').do(fileJob('B', { printer: 'P1' }));
    expect(list(shop)).toMatchObject([{ id: 'plate/P1', print: { customer: 'Zed Ltd' }, next: { id: 'B' } }]);
  });

  it('says that the parts on a plate are not good, after someone has answered for the failure', () => {
    const shop = printingShop();
    const id = shop.printer('P1').print ?? '';
    endAs(shop, 'failed').do({ type: 'print.fail', id });
    const plate = list(shop).find(({ kind }) => kind === 'plate');
    expect(formatItem(ENGLISH, plate!).detail).toMatch(/^Failed · Zed Ltd/);
  });

  it('names for each plate the job that confirming it starts', () => {
    const shop = automaticShop('P1', 'P2').do(ALWAYS_STAFFED);
    shop.do({ type: 'printer.restarted', printer: 'P1' }, { type: 'printer.restarted', printer: 'P2' });
    shop.do(fileJob('Urgent', { priority: 2 }), fileJob('Later'));
    expect(list(shop)).toMatchObject([
      { id: 'plate/P1', unconfirmed: 'restarted', next: { id: 'Urgent' } },
      { id: 'plate/P2', next: { id: 'Later' } },
    ]);
  });

  it('puts a spool change before the plate, which says so', () => {
    const shop = endAs(printingShop(), 'done').do(fileJob('B', { printer: 'P1' }), {
      type: 'spool.move',
      id: 'S1',
    });
    expect(list(shop)).toMatchObject([{ id: 'spoolChange/P1' }, { id: 'plate/P1', spoolFirst: true }]);
  });

  it('asks about a print that is recorded by hand once it should have ended', () => {
    const shop = new ShopFixture().do(ALWAYS_STAFFED, printer('M'), spool('S'));
    shop.do(job('J', { spool: 'S', estimateSeconds: 600 }), { type: 'job.start', id: 'J', printer: 'M' });
    expect(ids(shop)).toEqual([]);
    expect(ids(shop.advance(600_000))).toEqual(['overdue/M']);
  });

  it('asks for a start by hand, or first for the spool', () => {
    const shop = idleShop().do(fileJob('A', { printer: 'P2' }));
    expect(ids(shop)).toEqual(['start/P2']);
    shop.do({ type: 'spool.move', id: 'S2' });
    expect(list(shop)).toMatchObject([{ id: 'spoolChange/P2', loads: [{ spool: 'S2' }] }]);
  });

  it('gathers the slots of a printer in one item', () => {
    const shop = idleShop().do(spool('ABS', {}, { material: 'ABS' }));
    const trays = [tray(1, { material: 'PETG', loaded: true }), tray(2, { material: 'ABS', loaded: true })];
    shop.do(reportsOf(shop, 'P2').machine({ toolMapping: 'mapped', trays }));
    expect(list(shop)).toMatchObject([
      { id: 'slots/P2', severity: 'task', slots: [{ reason: 'differs' }, { reason: 'unlinked' }] },
    ]);
  });
});

describe('the queue', () => {
  it('does not let late jobs bury a run-out', () => {
    const shop = printingShop();
    for (let n = 0; n < 60; n++) shop.do(job(`L${n}`, { dueAt: shop.now, weightMg: 1_000, printer: 'P1' }));
    const items = list(shop, { P1: { state: 'paused', faults: [RUNOUT] } });
    expect(items.map((item) => formatHeadline(ENGLISH, item))).toEqual([
      'P1: Out of filament',
      '60 late jobs',
    ]);
  });

  it('lists jobs that fit no printer or lack filament', () => {
    const shop = idleShop().do(job('Big', { printerModel: 'Nothing like it', material: 'ABS' }));
    shop.do(
      { type: 'printer.edit', id: 'P1', materials: ['PLA'] },
      { type: 'printer.edit', id: 'P2', materials: ['PLA'] },
    );
    expect(ids(shop)).toEqual(['unfit', 'stock']);
    expect(list(shop).map((item) => formatItem(ENGLISH, item).detail)[1]).toMatch(/^ABS \(100\sg\)$/);
  });

  it('asks for staffed hours once a job is due, and only those who can set them', () => {
    const shop = new ShopFixture().do(printer('P1'), spool('S1'));
    expect(ids(shop)).toEqual([]);
    shop.do(job('J', { dueAt: Date.UTC(2100, 0) }), { type: 'printer.maintain', id: 'P1', on: true });
    expect(ids(shop)).toEqual(['staffedHours']);
    expect(ids(shop, {}, { allows: (permission) => ROLE_PERMISSIONS.operator.includes(permission) })).toEqual(
      [],
    );
    expect(ids(shop.do({ type: 'settings.edit', quietHours: [] }))).toEqual(['staffedHours']);
    expect(ids(shop.do(ALWAYS_STAFFED))).toEqual([]);
  });
});

it("lists the shop's own trouble", () => {
  const member = (name: string, reachable: boolean) => ({
    id: name,
    name,
    self: reachable,
    voter: true,
    leader: false,
    reachable,
    http: null,
    peerAddress: null,
    lag: null,
    diskStalled: false,
    pinned: false,
    leaving: false,
  });
  const health: Health = {
    ...NO_SHOP,
    mode: 'readOnly',
    members: [member('Desk', true), member('Server', false)],
    waitingFor: { count: 1, names: ['Server'] },
    warnings: [
      { code: 'channelFailing', id: 'c', name: 'Phone' },
      { code: 'member', id: 'Shed', name: 'Shed', warning: { code: 'diskFull' } },
    ],
  };
  expect(list(idleShop(), {}, { health }).map((item) => formatHeadline(ENGLISH, item))).toEqual([
    'Changes cannot be saved',
    'Server: Computer offline',
    'Shed: Disk full',
    'Notifications failing',
  ]);

  const headlines = (change: Partial<Health>) =>
    list(idleShop(), {}, { health: { ...health, ...change } }).map((item) => formatHeadline(ENGLISH, item));
  const updating: Partial<Health> = {
    members: [member('Desk', true), { ...member('Server', false), otherVersion: 'older' }],
    warnings: [{ code: 'peerOutdated', names: ['Server'] }],
  };
  expect(headlines({ ...updating, mode: 'degraded', waitingFor: null })).toEqual(['Server: Update needed']);
  expect(headlines({ ...updating, waitingFor: { count: 1, names: ['Server'], update: true } })).toEqual([
    'Changes cannot be saved',
  ]);
});

describe('orders', () => {
  const orderShop = () => new OrderShop().do(ALWAYS_STAFFED, { type: 'spool.move', id: 'S1', printer: 'P1' });
  const ofOrders = (shop: ShopFixture) => list(shop).filter(({ subject }) => subject.type !== 'printer');
  const words = (shop: ShopFixture) =>
    ofOrders(shop).map((item) => `${formatHeadline(ENGLISH, item)} | ${formatItem(ENGLISH, item).detail}`);
  const lids = (sku: string) => ({ sku, quantity: 1, name: 'Jar lid' });

  it('does not name the customer for a plate whose parts go to stock', () => {
    const shop = orderShop().do(
      spool('pink', { filament: { product: { material: 'PLA', colour: 'Pink' } } }),
      order('A', [{ fileId: LID, quantity: 4, colour: 'Black' }], { customer: 'Zed Ltd' }),
    );
    shop.start('J-0001', { spool: 'pink' }).do({ type: 'job.finish', id: 'J-0001' });
    const detail = () =>
      formatItem(
        ENGLISH,
        list(shop).find(({ kind }) => kind === 'plate')!,
      ).detail;
    expect(detail()).toMatch(/^Other filament: for stock/);
    shop.do({ type: 'print.accept', id: 'P-0001' });
    expect(detail()).toMatch(/^4 for Zed Ltd/);
  });

  it('lists the orders that wait for an answer in one item, until a product has their SKU', () => {
    const shop = orderShop().do(
      order('A', [lids('LID'), lids('LID')]),
      order('B', [lids('lid')], { customer: 'Zed' }),
      order('C', [lids('LID'), lids('OTHER')]),
      { type: 'order.cancel', id: 'C' },
    );
    expect(words(shop)).toEqual(['2 orders need an answer | Jar lid']);
    expect(words(shop.do(product()))).toEqual([]);
  });

  it('lists parts that no job will print, and then the order that is ready', () => {
    const shop = orderShop().do(order('A', [{ fileId: LID, quantity: 3 }]), {
      type: 'job.cancel',
      id: 'J-0001',
    });
    expect(words(shop)).toEqual(['Ada: 3 parts missing | No job will print them.']);
    expect(words(shop.do({ type: 'order.requeue', id: 'A' }))).toEqual([]);
    expect(words(shop.printPlates('J-0002'))).toEqual(['1 order to ship | Ada']);
    expect(words(shop.do({ type: 'order.deliver', id: 'A' }))).toEqual([]);
  });

  it('lists a late order once, apart from other late jobs', () => {
    const shop = orderShop();
    const due = { dueAt: shop.now + 60_000 };
    const lines = [LID, BOX].map((fileId) => ({ fileId, quantity: 1 }));
    shop.do(order('A', lines, due), job('Own', { ...due, estimateSeconds: 600 }));
    expect(ofOrders(shop)).toMatchObject([{ id: 'lateOrder/A' }, { id: 'late', jobs: [{ id: 'Own' }] }]);
  });
});
