import { expect, it } from 'vitest';
import { migrated } from '../testing/migrated.ts';
import { TO_FORMAT_13 } from './migration.ts';

const BLACK = { material: 'PLA', colours: [{ colour: 'Black', hex: null }] };
const CHOICE = { part: 'clip', fileId: null, plateIndex: null, material: null, colour: null };
const cost = (cents: number) => ({ millicents: cents * 1_000, gaps: 0 });

const ITEM = { ...CHOICE, wanted: 10, jobs: ['J'], held: [{ ...BLACK, quantity: 5 }] };
const COUNTERS = { fromStock: 2, printed: 3, spare: 1, coming: 8, printCost: cost(400), stockCost: cost(50) };

const oldOrder = (id: string, counters: object = {}) => ({
  id,
  lines: [],
  items: [{ ...ITEM, ...COUNTERS, ...counters }],
});

it('keeps what live and archived orders hold and have cost', () => {
  const live = [oldOrder('A'), oldOrder('B', { coming: 1, toSlice: true })];
  const shop = migrated(TO_FORMAT_13, { orders: live }, { orders: [oldOrder('C')] });
  const item = { ...ITEM, fixedCost: { ...cost(350), parts: 5 } };
  expect(['A', 'B', 'C'].map((id) => shop.get('orders', id)?.['items'])).toEqual([
    [item],
    [{ ...item, toSlice: 4 }],
    [item],
  ]);
});

it('marks ended prints as collected and booked, so that they are not counted again', () => {
  const job = { id: 'J', file: 'clip', order: 'A', part: 'clip' };
  const print = (id: string, fields: object) => ({
    id,
    job: 'J',
    materials: [],
    parts: 4,
    madeOf: BLACK,
    ...fields,
  });
  const done = {
    outcome: 'done',
    endedAt: 9,
    bookedCost: cost(400),
    rejects: [{ parts: 1, reason: 'Warped' }],
  };
  const live = [print('running', {}), print('done', done), print('other', { ...done, substitute: true })];
  const shop = migrated(TO_FORMAT_13, { prints: live }, { jobs: [job], prints: [print('old', done)] });
  const booked = { part: 'clip', job: 'J', parts: { ...BLACK, quantity: 3 }, gone: 0 };
  const bookingOf = (id: string) => ['collectedAt', 'booked'].map((field) => shop.get('prints', id)?.[field]);
  expect(['done', 'old', 'other', 'running'].map(bookingOf)).toEqual([
    [9, booked],
    [9, booked],
    [9, { ...booked, job: null }],
    [undefined, undefined],
  ]);
});
