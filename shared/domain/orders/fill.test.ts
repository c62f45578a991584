import { beforeEach, describe, expect, it } from 'vitest';
import { personalisedItems } from '../../attention/personalised.ts';
import type { CommandInput } from '../commands.ts';
import { isListed } from '../parts/schema.ts';
import { fileId, model, file, plate } from '../testing/files.ts';
import { LID, order, product } from '../testing/orders.ts';
import { plateFile } from '../testing/parts.ts';
import { PEOPLE, SUBMITTER } from '../testing/people.ts';
import { ModelShop } from '../testing/slicing.ts';
import { linesNamedIn } from './named-line.ts';

const named = (value: string, sku = 'LID') => ({
  sku,
  quantity: 1,
  priceCents: 900,
  values: [{ option: 'Personalization', value }],
});
const fill = (name: string | null, line = 1, id = 'O') =>
  ({ type: 'order.fill', id, line, fileId: name && fileId(name) }) as const;

let shop: ModelShop;
beforeEach(() => {
  shop = new ModelShop().do(product(), { type: 'part.count', id: 'PT-0001', stock: 5 });
  shop.do(order('O', [named('Emma')], { externalId: 'etsy:3012345678' }));
});

const listed = () => [...shop.parts.values()].filter(isListed).map(({ name }) => name);
const FILES = ['Emma', 'Emmy', 'Ida', 'lid'];
/** The files that open jobs print, by the names under which they were sent. */
const queue = () => shop.openJobs().map((job) => FILES.find((name) => fileId(name) === job.fileId));
const ownPart = (id = 'O') => shop.order(id).items.findLast(({ wanted }) => wanted > 0)?.part ?? '';

describe('a personalised line', () => {
  it('waits with its text, and takes neither the plain part nor its stock', () => {
    expect([shop.order('O').state, shop.stock(), queue()]).toEqual(['open', 5, []]);
    expect(personalisedItems(shop, null)).toMatchObject([
      { texts: ['Emma'], part: { name: 'Lid' }, line: 1, state: { code: 'byHand' } },
    ]);
  });

  it('is filled by a file, which keeps its price and stays out of the library and of names', () => {
    const before = listed();
    shop.do(plateFile('Emma'), fill('Emma'));
    expect([queue(), listed(), personalisedItems(shop, null)]).toEqual([['Emma'], before, []]);
    expect(
      JSON.stringify([shop.parts.get(ownPart()), shop.openJobs(), [...shop.files.values()]]),
    ).not.toContain('Emma');
    shop.start('J-0001').do({ type: 'job.finish', id: 'J-0001' }).clear();
    expect(shop.order('O')).toMatchObject({
      state: 'ready',
      price: { cents: 900 },
      lines: [{ line: { id: 1 } }],
    });
  });

  it('is filled by a model, which is sliced in the material of the product', () => {
    shop
      .addProfile('automatic', 'MK4S', 'PETG')
      .addProfile('automatic')
      .do(model('Emma.stl'), fill('Emma.stl'));
    expect(shop.sliceAll()).toEqual(['MK4S 1']);
    expect(shop.openJobs()).toMatchObject([{ order: 'O', materials: [{ material: 'PLA' }] }]);
  });

  it('is filled although no product has its SKU, and stays so once one has', () => {
    shop.do(order('U', [named('Ida', 'SIGN')]), plateFile('Ida'), fill('Ida', 1, 'U'));
    shop.do(product({ id: 'S', sku: 'SIGN' }), {
      type: 'order.edit',
      id: 'U',
      lines: [{ id: 1, quantity: 2 }],
    });
    expect(shop.order('U')).toMatchObject({ unknownSkus: [], wanted: 2, price: { cents: 1_800 } });
    expect(queue()).toEqual(['Ida']);
  });

  it('shares nothing with a line that has the same text and file, and stocks no spares', () => {
    shop.do(
      order('B', [named('Emma')]),
      plateFile('Emma', { quantity: 3 }),
      fill('Emma'),
      fill('Emma', 1, 'B'),
    );
    shop.start('J-0001').do({ type: 'job.finish', id: 'J-0001' }).clear();
    expect([shop.order('O').state, shop.order('B').state, queue()]).toEqual(['ready', 'open', ['Emma']]);
    shop.do({ type: 'order.cancel', id: 'O' });
    expect([shop.stock(ownPart()), shop.order('B').good]).toEqual([0, 0]);
  });

  it('cannot lend its part to an order, a product, stock or another part', () => {
    const part = shop.do(plateFile('Emma'), fill('Emma')).order('O').items[0]?.part ?? '';
    const commands: CommandInput[] = [
      order('B', [{ fileId: fileId('Emma'), quantity: 1 }]),
      product({ id: 'B', sku: 'B', parts: [{ part, quantity: 1 }] }),
      { type: 'part.count', id: part, stock: 1 },
      { type: 'part.merge', id: 'PT-0001', parts: [part] },
      { type: 'part.setPlate', id: 'PT-0001', fileId: fileId('Emma') },
    ];
    for (const command of commands) expect(shop.refusal(command)).toMatchObject({ code: 'notShared' });
  });

  it('is printed again from a corrected file, but not from the same one', () => {
    shop.do(plateFile('Ema'), fill('Ema')).start('J-0001').do({ type: 'job.finish', id: 'J-0001' }).clear();
    expect(shop.do(plateFile('Ema'), fill('Ema')).order('O').state).toBe('ready');
    expect(shop.do(plateFile('Emma'), fill('Emma')).order('O')).toMatchObject({
      state: 'open',
      good: 0,
      wanted: 1,
    });
    expect([queue(), listed().filter((name) => name.startsWith('Em'))]).toEqual([['Emma'], []]);
    shop.do(plateFile('Emmy'), fill('Emmy'));
    expect(queue()).toEqual(['Emmy']);
  });

  it('waits again when its text is changed', () => {
    shop.do(plateFile('Emma'), fill('Emma'), {
      type: 'order.edit',
      id: 'O',
      lines: [{ id: 1, ...named('Emmy') }],
    });
    expect([queue(), personalisedItems(shop, null).map(({ texts }) => texts)]).toEqual([[], [['Emmy']]]);
  });

  it("leaves a product's own file in the library", () => {
    shop.do({ ...fill(null), fileId: LID });
    expect([queue(), listed().includes('lid'), shop.stock()]).toEqual([['lid'], true, 5]);
  });

  it('refuses another material, several plates, a plain line and a stranger', () => {
    shop.do(
      ...PEOPLE,
      plateFile('petg', { material: 'PETG' }),
      file('two', { plates: [plate(), plate({ index: 2 })] }),
    );
    shop.do(order('B', [{ sku: 'LID', quantity: 1 }]));
    expect(
      [fill('petg'), fill('two'), fill('petg', 1, 'B')].map((command) => shop.refusal(command)),
    ).toMatchObject([{ code: 'orderedIn' }, { code: 'severalPlates' }, { code: 'notPersonalised' }]);
    expect(shop.as(SUBMITTER).refusal(fill('petg'))).toMatchObject({ code: 'notYours' });
  });
});

describe("an order's number in a file's name", () => {
  beforeEach(() => {
    shop.do(
      order('O-0007', [named('Anna'), named('Anna-Lena'), named('Jo')], { externalId: 'woocommerce:a:20' }),
    );
  });

  it.each([
    ['3012345678_0.20mm_PLA.gcode', ['O/1']],
    ['keychain #3012345678.bgcode', ['O/1']],
    ['30123456789.gcode', []],
    ['Emma.gcode', []],
    ['o_0007 jo.gcode', ['O-0007/3']],
    ['20 Anna.gcode', ['O-0007/1']],
    ['20_anna_lena.gcode', ['O-0007/2']],
    ['order 20.gcode', ['O-0007/1', 'O-0007/2', 'O-0007/3']],
    ['clip 20.gcode', []],
    ['Jo_0.20_1h20m.gcode', []],
  ])('%s means %j', (name, lines) => {
    const found = linesNamedIn(shop, shop.orders.values(), name);
    expect(found.map((match) => `${match.order.id}/${match.line.id}`)).toEqual(lines);
  });

  it('fills the line from a watched folder, and leaves a file that does not fit to a person', () => {
    shop.do({ type: 'folder.watch', workstation: 'a', path: '/plates', includeExisting: false });
    const save = (name: string, material = 'PLA') =>
      shop.do(plateFile(name, { material }), {
        type: 'folder.import',
        workstation: 'a',
        fileId: fileId(name),
        name,
        plates: [{ plateIndex: 1 }],
      });
    save('3012345678');
    save('order 20');
    save('20 Jo', 'PETG');
    expect(shop.openJobs()).toMatchObject([{ order: 'O' }]);
    expect(['order 20', '20 Jo'].map((name) => shop.files.get(fileId(name))?.unqueuedPlates)).toEqual([
      [1],
      [1],
    ]);
    expect(listed()).toEqual(expect.arrayContaining(['order 20', '20 Jo']));
  });
});

describe('the discarded spares of a personalised plate', () => {
  it('are rejected before the part that the order has, and do not come back', () => {
    shop.do(plateFile('Emma', { quantity: 4 }), fill('Emma'));
    shop.printPlates('J-0001').do({ type: 'job.reject', id: 'J-0001', parts: 3, reason: 'Warped' });
    expect([shop.order('O').allocated, shop.undo().parts.get(ownPart())?.scrapped]).toEqual([1, []]);
    expect(shop.do({ type: 'job.reject', id: 'J-0001', reason: 'Warped' }).order('O').allocated).toBe(0);
  });
});

it('is not Ready with a scrapped part when the clearing of its replacement is undone', () => {
  const resize = (quantity: number): CommandInput => ({
    type: 'order.edit',
    id: 'O',
    lines: [{ id: 1, quantity }],
  });
  shop.do(resize(2), plateFile('Emma'), fill('Emma')).printPlates('J-0001', 2);
  shop.do(resize(1), { type: 'order.reject', id: 'O', parts: 1, reason: 'Warped' }).printPlates('J-0001');
  expect([shop.order('O').state, shop.undo().order('O').state]).toEqual(['ready', 'open']);
});
