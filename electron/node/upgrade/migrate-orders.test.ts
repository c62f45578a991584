import { expect, it } from 'vitest';
import { costOfOrder } from '#shared/domain/costing/summary.ts';
import { makeRecord } from '#shared/domain/testing/records.ts';
import { migrate } from './migrate.ts';
import { load, snapshotRecords } from './testing/snapshot-records.ts';

const BLACK = { material: 'PLA', colours: [{ colour: 'Black', hex: null }] };
const CHOICE = { part: 'clip', fileId: null, plateIndex: null, material: null, colour: null };
const cost = (cents: number) => ({ millicents: cents * 1_000, gaps: 0 });

const ITEM = {
  ...CHOICE,
  line: 1,
  name: 'Clip',
  perUnit: 1,
  wanted: 10,
  jobs: ['J'],
  held: [{ ...BLACK, quantity: 5 }],
};
const COUNTERS = { fromStock: 2, printed: 3, spare: 1, coming: 8, printCost: cost(400), stockCost: cost(50) };

function oldOrder(id: string, counters: object) {
  const item = { ...ITEM, ...COUNTERS, ...counters };
  return { ...makeRecord('orders', { id, customer: 'Ada', lines: [], createdAt: 1 }), items: [item] };
}

it('keeps what live and archived orders hold and have cost', async () => {
  const live = [oldOrder('A', {}), oldOrder('B', { coming: 1, toSlice: true })];
  const { shop } = await load(migrate(snapshotRecords({ orders: live }, { orders: [oldOrder('C', {})] })));
  const orders = ['A', 'B', 'C'].flatMap((id) => shop.orders.get(id) ?? shop.archive.orders.get(id) ?? []);
  expect(orders.map((order) => costOfOrder(shop, order).cents)).toEqual([350, 350, 350]);
  expect(orders.map(({ items }) => items[0]?.toSlice)).toEqual([undefined, 4, undefined]);
  expect(orders[2]?.items).toEqual([{ ...ITEM, fixedCost: { ...cost(350), parts: 5 } }]);
});

it('marks ended prints as collected and booked, so that they are not counted again', async () => {
  const job = makeRecord('jobs', {
    id: 'J',
    file: 'clip',
    weightMg: 1,
    rank: 1,
    createdAt: 1,
    order: 'A',
    part: 'clip',
  });
  const print = (id: string, fields: object) => {
    const { collectedAt, booked, ...old } = makeRecord('prints', {
      id,
      job: 'J',
      printer: 'P',
      spool: '',
      startedAt: 1,
    });
    return { ...old, parts: 4, madeOf: BLACK, ...fields };
  };
  const done = {
    outcome: 'done',
    endedAt: 9,
    bookedCost: cost(400),
    rejects: [{ parts: 1, reason: 'Warped' }],
  };
  const live = [print('running', {}), print('done', done), print('other', { ...done, substitute: true })];
  const { shop } = await load(
    migrate(snapshotRecords({ prints: live }, { jobs: [job], prints: [print('old', done)] })),
  );
  const booked = { part: 'clip', job: 'J', parts: { ...BLACK, quantity: 3 }, gone: 0 };
  expect(
    [...shop.prints.values(), shop.archive.prints.get('old')].toSorted((a, b) =>
      (a?.id ?? '').localeCompare(b?.id ?? ''),
    ),
  ).toMatchObject([
    { id: 'done', collectedAt: 9, booked },
    { id: 'old', collectedAt: 9, booked },
    { id: 'other', collectedAt: 9, booked: { ...booked, job: null } },
    { id: 'running', collectedAt: null, booked: null },
  ]);
});
