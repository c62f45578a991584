import { expect, it } from 'vitest';
import { bySource } from '#shared/domain/state/keys.ts';
import { DEFAULT_STORE_SETTINGS } from '#shared/domain/stores/schema.ts';
import { makeRecord } from '#shared/domain/testing/records.ts';
import { migrate } from './migrate.ts';
import { load, snapshotRecords } from './testing/snapshot-records.ts';

it('drops the rules version from the header and the bootstrap record', async () => {
  const [line = ''] = snapshotRecords({});
  const [, header] = JSON.parse(line) as [string, { bootstrap: object }];
  const old = JSON.stringify(['state', { ...header, v: 1, bootstrap: { ...header.bootstrap, v: 1 } }]);
  expect([...(await load(migrate([old]))).freeze().records]).toEqual([line]);
});

it("renames a store's lists of orders, also while they are null", async () => {
  const store = {
    kind: 'woocommerce',
    url: 'https://shop.example',
    secretName: 'store.key',
    settings: DEFAULT_STORE_SETTINGS,
    connectedAt: 5,
    cursor: 6,
    problem: null,
    notices: [],
  };
  const stores = [
    { ...store, id: 'A', earlier: ['1', '2'], chosen: ['3'] },
    { ...store, id: 'B', earlier: null, chosen: null },
  ];
  const { shop } = await load(migrate(snapshotRecords({ stores })));
  expect([...shop.stores.values()]).toEqual([
    { ...store, id: 'A', preexistingOrderRefs: ['1', '2'], orderRefsToImport: ['3'] },
    { ...store, id: 'B', preexistingOrderRefs: null, orderRefsToImport: null },
  ]);
});

it('remembers which live and archived orders have been written back to their store', async () => {
  const source = {
    store: 'S',
    number: '1',
    status: 'paid',
    modifiedAt: 1,
    paidAt: 1,
    customer: '',
    lines: [],
  };
  const ordersWith = (flag: string) =>
    Array.from({ length: 300 }, (_, n) => ({
      ...makeRecord('orders', { id: `O-${n}`, customer: 'Ada', note: '"told":', lines: [], createdAt: 1 }),
      source: n % 3 === 0 ? null : { ...source, ref: String(n), [flag]: n % 3 === 1 },
    }));
  const old = ordersWith('told');
  const { shop } = await load(
    migrate(snapshotRecords({ orders: old.slice(0, 3) }, { orders: old.slice(3) })),
  );
  const migrated = old.map(({ id }) => shop.orders.get(id) ?? shop.archive.orders.get(id));
  expect(migrated).toEqual(ordersWith('readyWrittenBack'));
  expect([...shop.archive.orders.find(bySource('S', '4'))]).toEqual(['O-4']);
});
