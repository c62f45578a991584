import { expect, it } from 'vitest';
import { makeRecord } from '#shared/domain/testing/records.ts';
import { migrate } from './migrate.ts';
import { load, snapshotRecords } from './testing/snapshot-records.ts';

it('assumes that a self-clearing printer clears its whole plate', async () => {
  const printers = [true, false].map((selfClearing, n) => {
    const fields = { id: `P${n}`, maker: 'Voron', model: '2.4', selfClearing, createdAt: 1 };
    const { clears: _clears, ...old } = makeRecord('printers', fields);
    return old;
  });
  const { shop } = await load(migrate(snapshotRecords({ printers })));
  expect([...shop.printers.values()].map(({ clears }) => clears)).toEqual(['assumed', null]);
});
