import { expect, it } from 'vitest';
import type { Fields } from '../old-shop.ts';
import { migrated, oldFile, on } from '../testing/migrated.ts';
import { TO_FORMAT_12 } from './migration.ts';

const NO_COST = { millicents: 0, gaps: 0 };
const design = (name: string) => ({ name, ...on(name), material: null, colour: null, weightMg: null });
const part = (id: string, name: string, fields: object = {}) => ({ id, ...design(name), ...fields });
const job = (id: string, name: string, fields: object = {}) => ({ id, file: name, ...on(name), ...fields });
const DONE = { status: 'Done', completedAt: 1 };

function order(id: string, state: string, name: string, progress: object = {}) {
  const counters = { fromStock: 0, printed: 0, spare: 0, printCost: NO_COST, jobs: [] };
  const items = [{ ...design(name), part: null, ...counters, ...progress }];
  return { id, state, lines: [design(name)], items };
}

const listOf = (record: Fields | undefined, field: string) => record?.[field] as Fields[];

it('archives all but the latest 100 closed orders', () => {
  const closed = Array.from({ length: 400 }, (_, n) => ({
    ...order(`O${n}`, 'delivered', 'x'),
    deliveredAt: n,
  }));
  const shop = migrated(TO_FORMAT_12, { orders: [order('open', 'open', 'x'), ...closed.toReversed()] });
  expect(shop.archived('orders').map(({ id }) => id)).toEqual(closed.slice(0, 300).map(({ id }) => id));
  expect(shop.rows('orders')).toHaveLength(101);
  expect(shop.get('orders', 'O0')).toMatchObject({ items: [{ part: 'PT-0001' }] });
});

it('makes one part of a plate that was sold in two colours, under the name that a person gave it', () => {
  const shop = migrated(TO_FORMAT_12, {
    files: [oldFile('hook')],
    parts: [
      part('PT-0001', 'hook', { colour: 'Red', stock: 2, printed: 2 }),
      part('PT-0002', 'hook', { name: 'Coat hook', colour: 'Blue', material: 'PETG', stock: 3, printed: 4 }),
    ],
    products: [{ id: 'PD', parts: ['PT-0001', 'PT-0002'].map((id) => ({ part: id, quantity: 1 })) }],
    jobs: [job('J', 'hook', { part: 'PT-0001', parts: 3 })],
  });
  expect(shop.rows('parts').map(({ mergedInto }) => mergedInto)).toEqual(['PT-0002', null, 'PT-0001']);
  expect(shop.get('parts', 'PT-0002')).toMatchObject({
    name: 'Coat hook',
    printed: 6,
    plates: [{ ...on('hook'), quantity: 1, quantityFrom: 'guess' }],
    stock: [
      { material: 'PLA', colours: [{ colour: 'Red' }], quantity: 2 },
      { material: 'PETG', colours: [{ colour: 'Blue' }], quantity: 3 },
    ],
  });
  expect(shop.get('products', 'PD')?.['parts']).toMatchObject([
    { part: 'PT-0002', colour: 'Red' },
    { part: 'PT-0002', colour: 'Blue', material: 'PETG' },
  ]);
  expect(shop.get('jobs', 'J')).toMatchObject({ part: 'PT-0002', name: 'Coat hook', stockKey: 'PLA/red' });
  expect(shop.rows('counters')).toEqual([{ id: 'parts', next: 4 }]);
});

it('merges the other files of jobs, even of an archived one, each with its own quantity', () => {
  const shop = migrated(
    TO_FORMAT_12,
    {
      files: [oldFile('a'), oldFile('b', 6), oldFile('c')],
      jobs: [job('open', 'b', { partsPerPlate: 6, alternateFiles: [on('c')] })],
    },
    { jobs: [job('old', 'a', { ...DONE, partsPerPlate: 2, alternateFiles: [on('b'), on('deleted')] })] },
  );
  const archived = shop.get('jobs', 'old');
  expect(archived).toMatchObject({
    part: shop.get('jobs', 'open')?.['part'],
    name: 'a',
    namedPlate: on('a'),
  });
  expect(archived).not.toHaveProperty('alternateFiles');
  const plates = listOf(shop.get('parts', archived?.['part']), 'plates');
  expect(plates.map(({ quantity }) => quantity)).toEqual([2, 6, 6]);
});

it.each<[string, number | null, Record<string, object[]>, number, string]>([
  ['its objects', 12, {}, 12, 'file'],
  ['a guess', null, { jobs: [job('J', 'x', { parts: 3 })] }, 1, 'guess'],
  ['what a job typed', 2, { jobs: [job('J', 'x', { ...DONE, partsPerPlate: 1 })] }, 1, 'person'],
  [
    'what a product relied on',
    2,
    { parts: [part('P', 'x')], jobs: [job('J', 'x', { ...DONE, partsPerPlate: 500 })] },
    2,
    'person',
  ],
  [
    'the lowest of open jobs',
    null,
    { jobs: [4, 3, 5].map((n) => job(`J${n}`, 'x', { partsPerPlate: n })) },
    3,
    'person',
  ],
])('takes as the quantity of a plate %s', (_, objects, tables, quantity, quantityFrom) => {
  const parts = migrated(TO_FORMAT_12, { files: [oldFile('x', objects)], ...tables }).rows('parts');
  expect(parts.flatMap((owner) => listOf(owner, 'plates'))).toMatchObject([{ quantity, quantityFrom }]);
});

it('keeps the stock and the orders of a deleted file', () => {
  const shop = migrated(TO_FORMAT_12, {
    parts: [part('P', 'gone', { colour: 'Red', stock: 7 })],
    orders: [order('O', 'delivered', 'lost', { printed: 2, spare: 1 })],
    jobs: [job('J', 'unknown', DONE)],
  });
  expect(shop.get('parts', 'P')).toMatchObject({
    name: 'gone',
    plates: [],
    stock: [{ colours: [{ colour: 'Red' }], quantity: 7 }],
  });
  const [item] = listOf(shop.get('orders', 'O'), 'items');
  expect(item).toMatchObject({ name: 'lost', held: [{ quantity: 2 }] });
  expect(shop.get('parts', item?.['part'])).toMatchObject({ plates: [], stock: [], printed: 3 });
  expect(shop.get('jobs', 'J')).toMatchObject({ part: null, name: 'unknown' });
});

it('stocks the spares of an order that is still in the shop, and names its line after the part', () => {
  const name = 'nut_PLA_48m.gcode';
  const shop = migrated(TO_FORMAT_12, {
    files: [oldFile(name, 4)],
    orders: [order('O', 'ready', name, { printed: 2, spare: 2, weightMg: 5 })],
  });
  const [line] = listOf(shop.get('orders', 'O'), 'lines');
  expect(line?.['name']).toBe('nut');
  expect(shop.get('parts', line?.['part'])).toMatchObject({
    plates: [{ weightMg: 5 }],
    stock: [{ quantity: 2 }],
  });
});

it.each([
  ['http://cam/snapshot.cgi?user=ada&password=x', 'http://cam/snapshot.cgi?***', ['user=ada&password=x']],
  ['http://cam/user=ada', 'http://cam/user=***', ['ada']],
  ['http://cam/snapshot.jpg', 'http://cam/snapshot.jpg', []],
])('keeps what follows the start of the query of %s in a secret', (cameraUrl, shown, sealed) => {
  const seal = (prefix: string, value: string) => ({ id: `${prefix}1`, value });
  const shop = migrated(TO_FORMAT_12, { printers: [{ id: 'P', connection: { cameraUrl } }] }, {}, { seal });
  const secrets = shop.rows('secrets');
  expect(secrets.map(({ value }) => value)).toEqual(sealed);
  expect(shop.get('printers', 'P')?.['connection']).toEqual({
    cameraUrl: shown,
    cameraQuerySecretName: secrets[0]?.['id'],
    shown: null,
  });
});

it('names the run of an ending that was not committed, and leaves other contents alone', () => {
  const endingsOf = (endings: unknown) => ({ 'print-endings.json': { endings } });
  const endings = [
    { fileName: 'a', run: '7\na.gcode' },
    { fileName: 'b', run: null },
    { run: 'outside' },
    null,
  ];
  expect(TO_FORMAT_12.files?.(endingsOf(endings))).toEqual(
    endingsOf([
      { fileName: 'a', shown: { runId: '7', file: 'a.gcode' } },
      { fileName: 'b', shown: null },
      { run: 'outside' },
      null,
    ]),
  );
  expect(TO_FORMAT_12.files?.(endingsOf('damaged'))).toEqual(endingsOf('damaged'));
});
