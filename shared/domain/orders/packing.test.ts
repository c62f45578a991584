import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { clearPlate } from '../testing/connected.ts';
import { BOX, LID, order, OrderShop, product } from '../testing/orders.ts';
import { printer, spool } from '../testing/shop-fixture.ts';
import { destinationsOf } from '../inventory/destinations.ts';
import { pickList } from './pick-list.ts';

it('adds up lines for the same thing, and the bought parts of all', () => {
  const shop = new OrderShop().do(
    { type: 'part.create', id: 'magnet', name: 'Magnet', bought: { stock: 20 } },
    product({ boughtParts: [{ part: 'magnet', quantity: 4 }] }),
    { type: 'part.count', id: 'PT-0001', stock: 9 },
    { type: 'part.count', id: 'PT-0001', stock: 9, colour: 'Red' },
    { type: 'part.count', id: 'PT-0002', stock: 9 },
    order('A', [{ sku: 'LID', quantity: 2, colour: 'Black' }]),
    order('B', [
      { sku: 'LID', quantity: 3, colour: 'Black' },
      { sku: 'LID', quantity: 1, colour: 'Red' },
      { fileId: BOX, quantity: 1 },
    ]),
  );
  const { rows, boughtParts } = pickList(shop, [...shop.orders.values()]);
  expect(
    rows.map(({ line, units, items, orders }) => [
      line.name,
      units,
      items[0]?.parts[0]?.quantity,
      orders.length,
    ]),
  ).toEqual([
    ['box', 1, 1, 1],
    ['Lid', 5, 5, 2],
    ['Lid', 1, 1, 1],
  ]);
  expect(boughtParts).toEqual([{ part: 'magnet', name: 'Magnet', quantity: 24, short: 4 }]);
});

it('adds up lines that spell the same choice differently', () => {
  const values = [
    { value: 'Red', aliases: ['Rot'] },
    { value: 'Cherry', colour: 'Red' },
  ];
  const shop = new OrderShop().do(
    product({ options: [{ name: 'Colour', kind: 'colour', values }] }),
    { type: 'part.count', id: 'PT-0001', stock: 9, colour: 'Red' },
    order('A', [{ sku: 'LID', quantity: 1, colour: 'Red' }]),
    ...['Rot', 'Cherry'].map((value) =>
      order(value, [{ sku: 'LID', quantity: 2, values: [{ option: 'Colour', value }] }]),
    ),
  );
  expect(pickList(shop, [...shop.orders.values()]).rows.map(({ units }) => units)).toEqual([5]);
});

it("keeps lines with other values apart, and each buyer's text", () => {
  const options = [
    { name: 'Wrap', kind: 'nothing' },
    { name: 'Name', kind: 'text' },
  ];
  const shop = new OrderShop().do(product({ options }));
  const chosen = [
    ['Wrap', 'Yes'],
    ['Wrap', 'Yes'],
    ['Wrap', 'No'],
    ['Name', 'Emma'],
    ['Name', 'Emma'],
  ] as const;
  for (const [n, [option, value]] of chosen.entries())
    shop.do(order(`O${n}`, [{ sku: 'LID', name: 'Lid', quantity: 1, values: [{ option, value }] }]));
  // Each line is made ready, whatever it would wait for.
  const allocated = [{ material: 'PLA', colours: [], quantity: 1 }];
  const ready = [...shop.orders.values()].map((stored) => ({
    ...stored,
    lines: stored.lines.map((line) => ({ ...line, product: 'PD' })),
    items: stored.items.map((item) => ({ ...item, allocated })),
  }));
  const { rows } = pickList(shop, ready);
  expect(rows.map(({ line, units }) => `${units} ${line.values[0]?.value}`)).toEqual([
    '2 Yes',
    '1 No',
    '1 Emma',
    '1 Emma',
  ]);
});

it('says beforehand what clearing a plate gives each order and the stock', async () => {
  const wish = fc.record({
    quantity: fc.integer({ min: 1, max: 14 }),
    colour: fc.constantFrom(null, 'Black', 'Red'),
  });
  const property = fc.property(
    fc.array(wish, { minLength: 2, maxLength: 5 }),
    fc.boolean(),
    fc.boolean(),
    (wishes, isBusy, anyColour) => {
      const shop = new OrderShop().do(
        { type: 'settings.edit', anyColour },
        { type: 'part.setPlate', id: 'PT-0001', fileId: LID, quantity: 10 },
        printer('P2'),
        spool('S2'),
        ...wishes.map((fields, n) => order(`O${n}`, [{ fileId: LID, ...fields }])),
      );
      shop.start('J-0001');
      if (isBusy) shop.try({ type: 'job.start', id: 'J-0002', printer: 'P2', spool: 'S2', anyway: true });
      shop.do({ type: 'job.finish', id: 'J-0001' });
      const said = destinationsOf(shop, shop.print('P-0001'));
      shop.do(clearPlate(shop, 'P1'));
      const got = wishes.map((_, n) => [`O${n}`, shop.order(`O${n}`).good]).filter(([, good]) => good !== 0);
      expect(Object.fromEntries(said?.orders.map((entry) => [entry.order, entry.parts]) ?? [])).toEqual(
        Object.fromEntries(got),
      );
      expect(said?.toStock).toBe(shop.stock());
    },
  );
  await fc.assert(property, { numRuns: 60 });
});
