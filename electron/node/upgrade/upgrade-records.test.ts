import { expect, it } from 'vitest';
import { bySource } from '#shared/domain/state/keys.ts';
import { load, migrate, oldRecord, snapshotRecords } from './testing/snapshot-records.ts';

it("drops format 12's rules version from the header and the bootstrap record", async () => {
  const [line = ''] = snapshotRecords({});
  const [, header] = JSON.parse(line) as [string, { bootstrap: object }];
  const old = JSON.stringify(['state', { ...header, v: 1, bootstrap: { ...header.bootstrap, v: 1 } }]);
  const [upgraded = ''] = (await load(await migrate([old]))).freeze().records;
  // The digest covers the settings record that format 14 adds.
  const [, { digest }] = JSON.parse(upgraded) as [string, { digest: string }];
  expect(upgraded).toBe(JSON.stringify(['state', { ...header, digest }]));
});

it("remembers which of format 12's live and archived orders have been written back to their store", async () => {
  const source = {
    store: 'S',
    number: '1',
    status: 'paid',
    modifiedAt: 1,
    paidAt: 1,
    customer: '',
    lines: [],
  };
  const sourceOf = (n: number, flag: string) =>
    n % 3 === 0 ? null : { ...source, ref: String(n), [flag]: n % 3 === 1 };
  const old = Array.from({ length: 300 }, (_, n) =>
    oldRecord('orders', {
      id: `O-${n}`,
      customer: 'Ada',
      note: '"told":',
      lines: [],
      source: sourceOf(n, 'told'),
      createdAt: 1,
    }),
  );
  const { shop } = await load(
    await migrate(snapshotRecords({ orders: old.slice(0, 3) }, { orders: old.slice(3) })),
  );
  const orders = old.map(({ id }) => shop.orders.get(id) ?? shop.archive.orders.get(id));
  expect(orders.map((order) => order?.source)).toEqual(old.map((_, n) => sourceOf(n, 'readyWrittenBack')));
  expect([...shop.archive.orders.find(bySource('S', '4'))]).toEqual(['O-4']);
});
