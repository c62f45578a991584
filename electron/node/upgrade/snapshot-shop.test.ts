import { expect, it } from 'vitest';
import { CommandSchema } from '#shared/domain/commands.ts';
import { byExternalId } from '#shared/domain/state/keys.ts';
import { makeRecord } from '#shared/domain/testing/records.ts';
import { printer } from '#shared/domain/testing/shop-fixture.ts';
import type { Fields, OldShop } from '#shared/migrations/old-shop.ts';
import { StateError } from '../../cluster/replica/errors.ts';
import { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import { bodiesOf, logOf } from '../../cluster/replica/testing/logs.ts';
import { SnapshotShop } from './snapshot-shop.ts';
import { load, snapshotRecords } from './testing/snapshot-records.ts';

const order = (id: string, fields: object = {}) => ({
  ...makeRecord('orders', { id, customer: 'Ada', lines: [], createdAt: 1 }),
  ...fields,
});
const orders = (length: number) => Array.from({ length }, (_, n) => order(`O-${n}`));
const activity = (...changes: object[]) => ({ id: '1', action: 'order.edit', changes });

async function migrated(records: readonly string[], step: (shop: OldShop) => void) {
  const snapshot = await SnapshotShop.read(records);
  step(snapshot.shop);
  return (await load(await snapshot.toRecords())).shop;
}

it('keeps every record, with sessions and idempotency keys, if no step changes it', async () => {
  const machine = new StateMachine();
  for (const entry of logOf(bodiesOf([CommandSchema.parse(printer('P'))]))) machine.apply(entry);
  const records = [...machine.freeze().records];
  expect([...(await (await SnapshotShop.read(records)).toRecords())]).toEqual(records);
});

it('gives a new field its default in live rows, archives and the activity of a new record', async () => {
  const { note, source, ...old } = order('O-1');
  const created = { table: 'orders', id: 'O-1', before: null, after: old };
  const edited = { table: 'orders', id: 'O-1', before: { priority: 0 }, after: { priority: 1 } };
  const records = snapshotRecords(
    { orders: [old] },
    { orders: [old], activity: [activity(created, edited)] },
  );
  const shop = await migrated(records, () => undefined);
  expect([shop.orders.get('O-1'), shop.archive.orders.get('O-1')]).toEqual([order('O-1'), order('O-1')]);
  // `source` is derived, and so is never logged.
  expect(shop.archive.activity.at(0)?.changes).toEqual([{ ...created, after: { ...old, note } }, edited]);
});

it('refuses a row with a field that no step has renamed', async () => {
  const records = snapshotRecords({ orders: [order('O-1', { remark: '' })] });
  await expect(migrated(records, () => undefined)).rejects.toThrow(StateError);
});

it('changes only the archived records that contain the text, in the order of the steps', async () => {
  const archived = orders(600).with(300, order('O-300', { note: 'old' }));
  const shop = await migrated(snapshotRecords({}, { orders: archived }), (old) => {
    old.change('orders', (stored) => ({ ...stored, note: 'new' }), { containing: '"note":"old"' });
    old.change('orders', (stored) => ({ ...stored, externalId: '#1' }), { containing: '"note":"new"' });
  });
  expect(archived.map(({ id }) => shop.archive.orders.get(id))).toEqual(
    archived.with(300, order('O-300', { note: 'new', externalId: '#1' })),
  );
  expect([...shop.archive.orders.find(byExternalId('#1'))]).toEqual(['O-300']);
});

it("changes one table's values in the activity log", async () => {
  const edit = (table: string, field: string) => ({
    table,
    id: '1',
    before: { [field]: 'a' },
    after: { [field]: 'b' },
  });
  const rename = ({ remark, ...rest }: Fields) => ({ ...rest, note: remark });
  const records = snapshotRecords(
    {},
    { activity: [activity(edit('orders', 'remark'), edit('jobs', 'remark'))] },
  );
  const shop = await migrated(records, (old) => old.changeLogged('orders', rename));
  expect(shop.archive.activity.at(0)?.changes).toEqual([edit('orders', 'note'), edit('jobs', 'remark')]);
});

it('fills a table from an archive, as the earlier steps have left it', async () => {
  const shop = await migrated(snapshotRecords({}, { orders: orders(300) }), (old) => {
    old.change('orders', (stored) => ({ ...stored, priority: 1 }));
    const urgent = [...old.archived('orders')].filter(({ priority }) => priority === 1);
    old.rows('counters').push({ id: 'orders', next: urgent.length });
  });
  expect(shop.counters.get('orders')?.next).toBe(300);
});

it('gives an archived record the defaults of each release in turn, but only if a step changes it', async () => {
  const archived = ['old', ''].map((note, n) => ({ id: `O-${n}`, note }));
  const snapshot = await SnapshotShop.read(
    snapshotRecords({}, { orders: archived.map((given) => order(given.id, given)) }),
  );
  const { shop } = snapshot;
  shop.fill({ stored: { orders: { remark: 'none' } }, logged: {} });
  shop.change('orders', ({ remark, ...rest }) => ({ ...rest, customer: remark }), {
    containing: '"remark":',
  });
  shop.fill({ stored: { orders: { rush: 3 } }, logged: {} });
  shop.change('orders', ({ rush, ...rest }) => ({ ...rest, priority: rush }), { containing: '"note":"old"' });
  const { archive } = (await load(await snapshot.toRecords())).shop;
  expect(archived.map(({ id }) => archive.orders.get(id))).toEqual([
    order('O-0', { note: 'old', customer: 'none', priority: 3 }),
    order('O-1'),
  ]);
});

it('changes a row that a step has archived once for each step', async () => {
  const raise = (record: Fields) => ({ ...record, priority: Number(record['priority']) + 1 });
  const shop = await migrated(snapshotRecords({ orders: orders(2) }), (old) => {
    old.change('orders', raise);
    old.archive('orders', old.rows('orders').slice(0, 1));
    old.change('orders', raise);
  });
  expect([shop.archive.orders.get('O-0')?.priority, [...shop.orders.keys()]]).toEqual([2, ['O-1']]);
});
