import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fuzzRuns } from '../../testing/depth.ts';
import type { InternalCommand, SingleInput } from '../commands.ts';
import { commandLogs } from '../testing/commands.ts';
import { CONNECTED_SETUP, connectedLogs, fileJob, reportsOf } from '../testing/connected.ts';
import { BOX, LID, order, OrderShop } from '../testing/orders.ts';
import { fileId } from '../testing/files.ts';
import { MixedShop } from '../testing/mixed.ts';
import { plateFile } from '../testing/parts.ts';
import { OPERATOR, PEOPLE, sentBy, SUBMITTER, token } from '../testing/people.ts';
import { CLIP, ModelShop } from '../testing/slicing.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { ChannelSettings, EVENT_TYPES, MAX_BACKLOG, NewEvent } from './schema.ts';

const save = (settings: object = {}, secret = 'first'): InternalCommand => ({
  type: 'channel.save',
  id: 'c',
  settings: ChannelSettings.parse({ name: 'Chat', events: EVENT_TYPES, ...settings }),
  destination: {
    kind: 'webhook',
    host: 'chat',
    secret: { id: secret, keyId: '0'.repeat(64), ciphertext: 'AAAA' },
  },
});
const delivered = (position: number): InternalCommand => ({
  type: 'channel.report',
  id: 'c',
  secretName: 'first',
  position,
  problem: null,
});
const eventsOf = (shop: ShopFixture) => Array.from(shop.outbox.values(), ({ event }) => event);
const typesOf = (shop: ShopFixture) => eventsOf(shop).map(({ type }) => type);
const start = { type: 'job.start', id: 'A', printer: 'P', spool: 'S' } as const;
const stocked = () => new ShopFixture().do(printer('P'), spool('S'), save());

it("announces a print that failed after its last layer as finished, with the printer's reason", () => {
  const shop = new ShopFixture().do(...CONNECTED_SETUP, fileJob('A'));
  shop
    .do({ type: 'job.start', id: 'A', printer: 'P1' })
    .do(reportsOf(shop, 'P1').advance('starting'), save());
  const reading = { usage: [], duration: null, skippedParts: 0, isWhole: true };
  shop.do(reportsOf(shop, 'P1').end('failed', { fault: 'Must home axis first', reading }));
  expect(typesOf(shop)).not.toContain('print.failed');
  expect(eventsOf(shop).find(({ type }) => type === 'print.finished')?.data).toMatchObject({
    obstacle: 'stopped',
    detail: 'Must home axis first',
  });
});

it.each([
  ['an unanswered', [], true],
  ['a dismissed', [{ type: 'print.dismissAlarm', id: 'P-0001' }], undefined],
] as const)(
  'says whether a print and its job have finished in doubt, after %s alarm',
  (_, answers, alarm) => {
    const shop = new ShopFixture().do(...CONNECTED_SETUP, fileJob('A'));
    const report = () => reportsOf(shop, 'P1');
    shop.do({ type: 'job.start', id: 'A', printer: 'P1' }).do(report().advance('starting'));
    shop.do(report().advance('printing'), save({ events: ['print.finished', 'job.finished'] }));
    shop.do({ type: 'print.alarm', print: 'P-0001', seenBy: 'detector', photoAt: null }, ...answers);
    shop.do(report().end('done'));
    expect(eventsOf(shop).map(({ data }) => data.alarm)).toEqual([alarm, alarm]);
  },
);

it('follows a job, and ignores refusals and undo', () => {
  const shop = stocked().do(job('A', { weightMg: 950_000 }), start, { type: 'job.finish', id: 'A' });
  shop.try(job('A'));
  shop.do({ type: 'activity.undo', id: String(shop.archive.activity.length) });
  shop.do({ type: 'activity.undo', id: String(shop.archive.activity.length) });
  expect(typesOf(shop)).toEqual([
    'job.created',
    'print.started',
    'print.finished',
    'spool.low',
    'job.finished',
  ]);
  expect(new Set(eventsOf(shop).map(({ id }) => id)).size).toBe(5);
});

it("says where an order's job was done, once its plate is cleared", () => {
  const shop = new OrderShop().do(
    save({ events: ['job.finished'] }),
    order('O', [{ fileId: BOX, quantity: 1 }]),
  );
  expect(eventsOf(shop.start('J-0001').do({ type: 'job.finish', id: 'J-0001' }))).toEqual([]);
  expect(eventsOf(shop.clear())).toMatchObject([{ data: { job: { id: 'J-0001' }, printer: { id: 'P1' } } }]);
});

it('says once that an order is ready', () => {
  const shop = new OrderShop().do(
    save({ events: ['order.ready'] }),
    order('O', [{ fileId: BOX, quantity: 2 }]),
  );
  expect(eventsOf(shop.printPlates('J-0001'))).toEqual([]);
  shop
    .printPlates('J-0001')
    .do({ type: 'order.edit', id: 'O', note: 'x' }, { type: 'order.deliver', id: 'O' });
  expect(eventsOf(shop.undo())).toMatchObject([{ data: { order: { id: 'O', customer: 'Ada' } } }]);
});

it.each([{ type: 'job.fail' }, { type: 'job.finish', badParts: 1 }] as const)(
  'says why a print failed in $type',
  (ending) => {
    const shop = stocked().do(job('A'), start, { ...ending, id: 'A', reason: 'Warped' });
    expect(eventsOf(shop).at(-1)).toMatchObject({ type: 'print.failed', data: { detail: 'Warped' } });
  },
);

it('announces a connected print only once the printer has begun', () => {
  const shop = new ShopFixture().do(...CONNECTED_SETUP, fileJob('A'), save());
  const send = { type: 'job.start', id: 'A', printer: 'P1', cleared: true } as const;
  shop.do(send).do(reportsOf(shop, 'P1').release());
  shop.do(send).do(reportsOf(shop, 'P1').advance('starting'));
  expect(typesOf(shop)).toEqual([]);
  shop.do(reportsOf(shop, 'P1').advance('printing')).do(reportsOf(shop, 'P1').end('cancelled'));
  expect(typesOf(shop)).toEqual(['print.started', 'print.cancelled', 'print.review']);
});

it('drops the oldest events of a full backlog, and counts them', () => {
  const commands = Array.from({ length: MAX_BACKLOG }, (_, n) => job(`J${n}`) as SingleInput);
  const shop = stocked().do(job('A'), { type: 'batch', commands }, job('B'), delivered(0));
  expect(shop.outbox.size).toBe(MAX_BACKLOG);
  expect(shop.channels.get('c')).toMatchObject({ head: 2, dropped: 2 });
  expect(eventsOf(shop)[0]).toHaveProperty('data.job.id', 'J1');
});

it('ignores a repeated report, and one about an earlier destination', () => {
  const shop = stocked().do(job('A'), job('B'), delivered(0), delivered(0), save({}, 'second'));
  expect(shop.try(delivered(1)).ok).toBe(false);
  expect([...shop.outbox.keys(), ...shop.secrets.keys()]).toEqual(['c/1', 'second']);
});

it('keeps nothing for a channel that is off, uninterested or removed', () => {
  const shop = stocked().do(
    job('A'),
    save({ enabled: false }),
    job('B'),
    save({ events: ['spool.low'] }),
    job('C'),
  );
  expect(shop.outbox.size).toBe(0);
  shop.do(save(), job('D'), { type: 'channel.remove', id: 'c' });
  expect([shop.outbox.size, shop.secrets.size]).toEqual([0, 0]);
});

it('announces the end of every print once, in any log', async () => {
  await fc.assert(
    fc.property(fc.oneof(commandLogs, connectedLogs), (log) => {
      const shop = new ShopFixture().do(save());
      for (const command of log) if (command.type !== 'activity.undo') shop.try(command);
      const events = eventsOf(shop);
      for (const event of events) NewEvent.parse(event);
      expect(new Set(events.map(({ id }) => id)).size).toBe(events.length);
      for (const { id, outcome, attempt } of shop.prints.values()) {
        const later = events.filter(({ type, data }) => type !== 'print.started' && data.print?.id === id);
        // A review follows the ending, or stands in for one that is unknown.
        const endings = later.filter(({ type }, index) => type !== 'print.review' || index === 0);
        const isSilent = outcome === 'running' || (outcome === 'cancelled' && attempt?.began === false);
        expect(endings).toHaveLength(isSilent ? 0 : 1);
      }
    }),
    { numRuns: fuzzRuns(100) },
  );
});

const MEASURED = {
  usage: [{ tool: 0, slot: 1, spool: 'S1', usedMg: 5_000, source: 'measured' }],
  duration: null,
  skippedParts: 0,
};

function watched(channel = save()) {
  const shop = new ShopFixture().do(...CONNECTED_SETUP, channel);
  return shop.do(reportsOf(shop, 'P1').run(false, { file: 'before.gcode' }));
}

it.each([
  ['done', MEASURED, ['print.finished']],
  ['failed', MEASURED, ['print.failed']],
  ['cancelled', null, ['print.cancelled', 'print.review']],
  [null, MEASURED, ['print.review']],
])('announces an outside print that ends as %s', (outcome, reading, types) => {
  const shop = watched();
  shop.do(reportsOf(shop, 'P1').run(true, { file: 'parts/own.gcode' }));
  shop.do(reportsOf(shop, 'P1').run(false, { file: 'parts/own.gcode', outcome, reading }));
  expect(typesOf(shop)).toEqual(['print.started', ...types]);
  expect(eventsOf(shop).at(-1)?.data).toMatchObject({ print: { name: 'own.gcode' } });
});

it.each([
  ['webhook', 20],
  ['ntfy', 5],
] as const)('tells a %s channel of %d out of 20 prints that ended unobserved', (kind, count) => {
  const secret = { id: 'first', keyId: '0'.repeat(64), ciphertext: 'AAAA' };
  const shop = watched({ ...save(), destination: { kind, host: 'chat', secret } } as InternalCommand);
  const find = (run: number) =>
    shop.do(reportsOf(shop, 'P1').run(false, { runId: String(run), outcome: 'done', reading: MEASURED }));
  for (let run = 0; run < 20; run++) find(run);
  expect(typesOf(shop)).toEqual(Array(count).fill('print.finished'));
  expect(eventsOf(shop).at(-1)?.data.muted).toBe(kind === 'ntfy' || undefined);
  shop.advance(3_600_000);
  expect(typesOf(find(20))).toHaveLength(count + 1);
});

it('asks once about a print for which a report names another spool', () => {
  const shop = watched().do({ ...token('Voron', 'spoolman'), printer: 'P1' }, spool('S3'));
  shop.do(reportsOf(shop, 'P1').run(true, { reading: null })).as({ kind: 'token', id: 'T-0001' });
  for (const mg of [4_000, 1_000]) shop.do({ type: 'spoolman.use', id: 'S3', mg });
  shop.as().do(reportsOf(shop, 'P1').run(false, { outcome: 'done', reading: MEASURED }));
  expect(typesOf(shop)).toEqual(['print.started', 'print.finished', 'print.review']);
  expect(eventsOf(shop).at(-1)?.data.questions).toEqual(['reportedSpool']);
});

it('asks once for the approval of a submitter’s model or sliced file, and not for an operator’s model', () => {
  const shop = new ModelShop().do(plateFile('lid'));
  sentBy(SUBMITTER, shop).do(
    ...PEOPLE,
    { type: 'settings.edit', approvalRequired: true },
    save({ events: ['job.pending'] }),
  );
  const model = [{ fileId: CLIP, quantity: 1, material: 'PLA' }];
  shop.as(OPERATOR).do(order('own', model));
  shop.as(SUBMITTER).do(order('model', model), order('sliced', [{ fileId: fileId('lid'), quantity: 1 }]));
  expect(eventsOf(shop)).toMatchObject([
    { type: 'job.pending', data: { order: { id: 'model' } } },
    { type: 'job.pending', data: { job: { id: 'J-0001' } } },
  ]);
});

it('names all the customers of a plate that their orders share', () => {
  const customersIn = (shop: OrderShop, id: string) =>
    eventsOf(shop.do(save()).printPlates(id))
      .filter(({ type }) => type === 'print.finished')
      .map(({ data }) => data.customers);
  const mixed = new MixedShop().orderModels(['Ann', 'Bob']).returnPlate(['Ann', 'Bob']);
  expect(customersIn(mixed, mixed.jobOf('Bob'))).toEqual([['Ann', 'Bob']]);
  const lids = (...customers: string[]) =>
    new OrderShop().do(
      ...customers.map((customer) => order(customer, [{ fileId: LID, quantity: 2 }], { customer })),
    );
  expect(customersIn(lids('Ann', 'Bob', 'Cy'), 'J-0001')).toEqual([['Ann', 'Bob']]);
  expect(customersIn(lids('Ann'), 'J-0001')).toEqual([undefined]);
});
