import { beforeEach, describe, expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import { fileIdsOf, jobPlatesOf } from '../jobs/plates.ts';
import { fileId, file, plate } from '../testing/files.ts';
import { BOX, colouredFile, LID, order, OrderShop, product } from '../testing/orders.ts';
import { partOfFiles } from '../testing/parts.ts';
import { printer, spool } from '../testing/shop-fixture.ts';
import { parseColours } from './colours.ts';

const BLACK = '#000000';
const RED = '#ff0000';
const WHITE = '#ffffff';

let shop: OrderShop;
beforeEach(() => {
  shop = new OrderShop().do(colouredFile('sign', BLACK, RED), partOfFiles('sign', 'sign'));
});

const count = (id: string, stock: number, colour: string): CommandInput => ({
  type: 'part.count',
  id,
  stock,
  colour,
});
const signs = (id: string, line: object = {}) => order(id, [{ part: 'sign', quantity: 1, ...line }]);
const required = () =>
  shop
    .openJobs()
    .map(({ materials }) => materials.map((material) => (material.colourRequired ? material.colour : null)));
const coloursOf = (id: string) => shop.order(id).items.map(({ colours }) => colours);

it("writes down the plate's material and colours", () => {
  expect(shop.do(signs('O')).order('O').items).toMatchObject([
    { material: 'PLA', colour: BLACK, colours: [BLACK, RED] },
  ]);
});

describe("a line's colours", () => {
  const box = (base: string | null, lid: string | null) =>
    product({
      parts: [
        { fileId: BOX, quantity: 1, colour: base },
        { part: 'sign', quantity: 1, colour: lid },
      ],
    });

  it.each([
    [null, null, 'Blue', [['Blue'], ['Blue', RED]]],
    [null, null, 'Blue/White', [['Blue'], ['Blue', 'White']]],
    ['Grey', null, 'Blue', [['Grey'], ['Blue', RED]]],
    [null, 'Grey/White', 'Blue', [['Blue'], ['Grey', 'White']]],
    ['Grey', 'Grey/White', 'Blue', [['Blue'], ['Blue', 'White']]],
  ])('go to a base in %s and a lid in %s, ordered in %s', (base, lid, colour, expected) => {
    shop.do(box(base, lid), order('O', [{ sku: 'LID', quantity: 1, colour }]));
    expect([coloursOf('O'), required()]).toEqual([expected, expected]);
  });

  it.each([
    [{ colour: 'Blue/White' }, ['Blue', 'White']],
    [{ colour: 'Blue / White' }, ['Blue', 'White']],
    [{ colours: ['Blue', 'White'] }, ['Blue', 'White']],
    [{ colours: [null, 'White'] }, [BLACK, 'White']],
    [{ colour: '/White' }, [BLACK, 'White']],
  ])('can be given as %j', (line, colours) => {
    expect(shop.do(signs('O', line)).order('O').items).toMatchObject([{ colour: colours[0], colours }]);
    expect(required()).toEqual([colours]);
  });

  it.each([
    [[WHITE], 'Blue/Green', [['Blue'], ['Green']]],
    [[WHITE, RED], 'Blue/Green/Pink', [['Blue'], ['Green', 'Pink']]],
    [[BLACK], 'Blue/Green', [['Blue/Green'], ['Blue/Green']]],
  ])('replace those of a black base and a lid in %j one by one: %s', (sliced, colour, expected) => {
    const parts = [BOX, fileId('top')].map((id) => ({ fileId: id, quantity: 1 }));
    shop.do(
      spool('T', {}, { colour: 'Blue/Green' }),
      colouredFile('top', ...sliced),
      product({ parts }),
      order('O', [{ sku: 'LID', quantity: 1, colour }]),
    );
    expect([coloursOf('O'), required()]).toEqual([expected, expected]);
  });

  it('are refused if there are more than filaments', () => {
    expect(shop.refusal(signs('O', { colours: ['Blue', 'Red', 'White'] }))).toMatchObject({
      code: 'tooManyColours',
    });
  });

  it.each([
    ['Blue & White', ['Blue', 'White']],
    ['Blue+White', ['Blue', 'White']],
    ['Sky Blue, White', ['Sky Blue', 'White']],
    ['blue and white', ['blue', 'white']],
    ['Blau und Weiß', ['Blau', 'Weiß']],
    ['Blue, matte', ['Blue, matte', RED]],
    ['Salt & Pepper', ['Salt & Pepper', RED]],
  ])('can be typed as %s', (colour, colours) => {
    shop.do(signs('O', { colour }));
    expect(required()).toEqual([colours]);
  });

  it.each([{ fileId: BOX }, { sku: 'LID' }])('are refused as Blue/Red for one filament: %j', (line) => {
    shop.do(product());
    for (const colour of ['Blue/Red', 'Blue & Red', 'Blau-Rot'])
      expect(shop.refusal(order('O', [{ ...line, quantity: 1, colour }]))).toMatchObject({
        code: 'tooManyColours',
        params: { filaments: 1 },
      });
  });

  it('name a two-tone filament in which the product is sold', () => {
    shop.do(
      product({ colours: ['Blue/Red'] }),
      order('O', [{ sku: 'LID', quantity: 1, colour: 'Blue/Red' }]),
    );
    expect(required()).toEqual([['Blue/Red']]);
  });

  it("name the shop's two-tone filament for a part that shows only one", () => {
    shop.do(spool('T', {}, { colour: 'Blue/Red' }));
    shop.do(order('O', [{ fileId: BOX, quantity: 1, colour: 'Blue/Red' }]));
    expect(required()).toEqual([['Blue/Red']]);
  });

  it.each([
    [{ quantity: 2 }, 1, ['Blue', 'White']],
    [{ colour: 'blue / white' }, 1, ['Blue', 'White']],
    [{ colour: 'White/Blue' }, 2, ['White', 'Blue']],
    [{ colour: 'Blue' }, 2, ['Blue', RED]],
    [{ colour: null }, 2, [BLACK, RED]],
  ])('start the line again only if an edit changes them: %j', (edit, id, colours) => {
    shop.do(signs('O', { colour: 'Blue/White' }));
    shop.do({ type: 'order.edit', id: 'O', lines: [{ id: 1, quantity: 1, ...edit }] });
    expect([shop.order('O').lines[0]?.line.id, required()]).toEqual([id, [colours]]);
  });
});

describe('Blue/Red is not Red/Blue', () => {
  it('on the shelf', () => {
    shop.do(count('sign', 2, 'Red/Blue'), count('sign', 1, 'Blue/Red'));
    expect(shop.stockByColour('sign')).toEqual({ 'PLA/red/blue': 2, 'PLA/blue/red': 1 });
    shop.do(signs('O', { colour: 'Blue/Red', quantity: 2 }));
    expect([shop.order('O').good, shop.stockByColour('sign')]).toEqual([1, { 'PLA/red/blue': 2 }]);
  });

  it.each([
    [['Blue', 'Red'], 'ready', {}],
    [['Red', 'Blue'], 'open', { 'PLA/red/blue': 1 }],
  ])('on the printer, with the spools %j', (spools, state, stock) => {
    shop.do(printer('P2', { slots: 2 }), ...spools.map((colour) => spool(colour, {}, { colour })));
    shop.do(signs('O', { colour: 'Blue/Red' }));
    const mapping = spools.map((id, tool) => ({ tool, spool: id, slot: tool + 1 }));
    shop.do({ type: 'job.start', id: 'J-0001', printer: 'P2', spools: mapping, anyway: true });
    expect([shop.finish('J-0001').order('O').state, shop.stockByColour('sign')]).toEqual([state, stock]);
  });

  it('on a plate that has them the other way round', () => {
    shop.do(
      colouredFile('inverse', RED, BLACK),
      { type: 'part.setPlate', id: 'sign', fileId: fileId('inverse') },
      signs('O'),
    );
    const bodies = jobPlatesOf(shop, shop.job('J-0001')).map(({ materials }) => materials[0]?.colour);
    expect(bodies).toEqual([BLACK, BLACK]);
  });

  it('but purging may make the other filament the heavier one', () => {
    const halves = (name: string, ...weights: number[]) => {
      const filaments = [BLACK, WHITE].map((colourHex, tool) => ({
        ...plate().filaments[0]!,
        tool,
        colourHex,
        weightMg: weights[tool]!,
      }));
      return file(name, { plates: [plate({ filaments })] });
    };
    shop.do(halves('a', 52_000, 48_000), halves('b', 50_000, 55_000), partOfFiles('board', 'a', 'b'));
    shop.do(order('O', [{ part: 'board', quantity: 1, colour: 'Blue/Red' }]));
    expect(fileIdsOf(shop, shop.job('J-0001'))).toEqual(['a', 'b'].map(fileId));
  });
});

it.each([
  [
    ['#0000ff', WHITE],
    [BLACK, RED],
  ],
  [
    [RED, BLACK],
    [BLACK, RED],
  ],
  [[WHITE], [BLACK]],
  [
    [BLACK, WHITE, RED],
    [BLACK, WHITE, RED],
  ],
])('keeps the colours that were ordered when the plate is sliced again in %j', (sliced, colours) => {
  shop.do(signs('O'), colouredFile('again', ...sliced));
  shop.do({
    type: 'part.setPlate',
    id: 'sign',
    fileId: fileId('again'),
    replaces: { fileId: fileId('sign') },
  });
  expect([coloursOf('O'), required()]).toEqual([[colours], [colours]]);
});

it.each([
  [[WHITE], [BLACK]],
  [
    [WHITE, BLACK],
    [BLACK, RED],
  ],
])('keeps them in a new version that was sliced in %j', (sliced, colours) => {
  shop.do(signs('O'), colouredFile('next', ...sliced));
  shop.do({ type: 'part.revise', id: 'sign', plates: [{ fileId: fileId('next') }], oldPartsGood: false });
  expect([coloursOf('O'), required()]).toEqual([[colours], [colours]]);
});

it('makes a line without a colour wait, rather than mix those in which its product is sold', () => {
  shop.do(product({ colours: ['Red', 'Blue'] }), count('PT-0001', 5, 'Red'), count('PT-0001', 2, 'Blue'));
  shop.do(order('O', [{ sku: 'LID', quantity: 7 }]));
  expect([shop.order('O').state, shop.stock(), required()]).toEqual(['open', 7, []]);
  shop.do({ type: 'order.edit', id: 'O', lines: [{ id: 1, quantity: 7, colour: 'Red' }] });
  expect([shop.order('O').good, required()]).toEqual([5, [['Red']]]);
});

it('follows its lettered plate to another part, rather than being printed plain', () => {
  shop.do({ type: 'part.setPlate', id: 'sign', fileId: BOX }, signs('O'), partOfFiles('other', 'sign'));
  expect([shop.order('O').items[0]?.part, required()]).toEqual(['other', [[BLACK, RED]]]);
});

it("leaves an order as it was when the shop's setting changes, but not a minimum stock", () => {
  const setting = (anyColour: boolean): CommandInput => ({ type: 'settings.edit', anyColour });
  shop.do(order('A', [{ fileId: BOX, quantity: 1 }]), product({ minimumStock: 1 }), setting(true));
  expect(required()).toEqual([[BLACK], [null]]);
  shop.do(order('B', [{ fileId: BOX, quantity: 1 }]), setting(false));
  expect(required()).toEqual([[BLACK], [BLACK], [null]]);
});

describe('an item in any colour', () => {
  const lids = (id: string, quantity: number) => order(id, [{ fileId: LID, quantity }]);
  const heldBy = (id: string) =>
    shop.order(id).items[0]?.allocated.map(({ colours, quantity }) => `${quantity} ${colours[0]?.colour}`);
  beforeEach(() => void shop.do({ type: 'settings.edit', anyColour: true }));

  it('takes only an entry that covers all of it', () => {
    shop.do(count('PT-0001', 5, 'Red'), count('PT-0001', 2, 'Blue'), lids('O', 7));
    expect(heldBy('O')).toEqual([]);
    expect(shop.do(count('PT-0001', 8, 'Blue')).order('O').state).toBe('ready');
    expect(heldBy('O')).toEqual(['7 Blue']);
  });

  it('counts only on a plate that covers all of it', () => {
    shop.do(lids('A', 1), lids('B', 4), lids('C', 3)).start('J-0001');
    expect(['J-0002', 'J-0003'].map((id) => shop.job(id).coveredParts)).toEqual([0, 3]);
  });

  it('takes the rest in the colour of its own first plate', () => {
    shop.do(count('PT-0001', 3, 'Red'), count('PT-0001', 2, 'Black'), lids('O', 6));
    shop.printPlates('J-0001');
    expect(heldBy('O')).toEqual(['6 Black']);
  });

  it('gets more in the colour that it holds', () => {
    shop.do(count('PT-0001', 2, 'Red'), lids('O', 2), count('PT-0001', 9, 'Blue'));
    shop.do({ type: 'order.edit', id: 'O', lines: [{ id: 1, quantity: 3 }] });
    expect([heldBy('O'), required()]).toEqual([['2 Red'], [['Red']]]);
  });

  it("replaces a part from another order's plate in that plate's colour", () => {
    shop.do(lids('A', 2), lids('B', 2)).printPlates('J-0001');
    shop.do({ type: 'order.reject', id: 'B', parts: 1, reason: 'Warped' });
    expect(required()).toEqual([['Black']]);
  });
});

it.each([
  ['Blau-Rot', ['Blau', 'Rot']],
  ['Schwarz-Weiß', ['Schwarz', 'Weiß']],
  ['Blue-Grey', ['Blue-Grey']],
  ['Gelb-Grün', ['Gelb-Grün']],
  ['Navy-Blue', ['Navy-Blue']],
  ['Rose-Gold', ['Rose-Gold']],
])('reads a hyphen between two colours, unless they name a shade: %s', (text, colours) =>
  expect(parseColours(text)).toEqual(colours),
);
