import { beforeEach, describe, expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import type { PlateFilament } from '../files/schema.ts';
import { fileIdsOf } from '../jobs/plates.ts';
import { file, fileId, plate } from '../testing/files.ts';
import { BOX, LID, order, OrderShop, product } from '../testing/orders.ts';
import { part, partOfFiles, plateFile } from '../testing/parts.ts';
import { OPERATOR, PEOPLE, sentBy, SUBMITTER } from '../testing/people.ts';
import { spool } from '../testing/shop-fixture.ts';

let shop: OrderShop;
beforeEach(() => void (shop = new OrderShop()));

const fileOf = (name: string, ...filaments: Partial<PlateFilament>[]) =>
  file(name, {
    plates: [
      plate({
        filaments: filaments.map((filament, tool) => ({
          ...plate().filaments[0]!,
          tool,
          lengthMm: null,
          ...filament,
        })),
      }),
    ],
  });
const count = (id: string, stock: number, colour: string): CommandInput => ({
  type: 'part.count',
  id,
  stock,
  colour,
});
const printed = () => shop.openJobs().map((job) => `${job.file} ${job.material} ${job.colour}`);

describe('when a part loses its last plate in a material', () => {
  beforeEach(() => void shop.do(...part('clip', {}, { model: 'K1C', material: 'PETG' })));

  it.each<CommandInput>([
    order('O', [{ part: 'clip', quantity: 2 }]),
    order('O', [{ part: 'clip', quantity: 2, material: 'PLA' }]),
    order('O', [{ fileId: fileId('clip-K1C'), quantity: 2, material: 'PLA' }]),
    product({ minimumStock: 2, parts: [{ part: 'clip', quantity: 1, material: 'PLA' }] }),
    { type: 'job.create', part: 'clip' },
  ])('the work in that material goes with the plate: %j', (command) => {
    shop.do(command, partOfFiles('other', 'clip-MK4S'));
    expect(shop.openJobs()).toMatchObject([{ part: 'other', file: 'clip-MK4S', material: 'PLA' }]);
    shop.undo();
    expect(shop.openJobs()).toMatchObject([{ part: 'clip', file: 'clip-MK4S', material: 'PLA' }]);
  });
});

describe("when a black plate gives way to one that was sliced in red, an order's", () => {
  const RED = fileId('red');
  beforeEach(() => void shop.do(fileOf('red', { colourHex: '#ff0000' }), partOfFiles('box', 'box', 'red')));

  describe.each<CommandInput>([
    { type: 'part.setPlate', id: 'box', fileId: RED, replaces: { fileId: BOX } },
    { type: 'file.delete', id: BOX },
    partOfFiles('other', 'box'),
  ])('after $type', (change) => {
    it.each([null, '#000000'])('colour %s stays black, in its job and from stock', (colour) => {
      shop.do(order('O', [{ part: 'box', quantity: 2, colour }]), change, count('box', 2, 'Red'));
      expect(printed()).toEqual(['red PLA #000000']);
      expect(shop.do(count('box', 2, 'Black')).order('O').state).toBe('ready');
    });
  });
});

describe('a product in Black and Galaxy Black', () => {
  beforeEach(() => void shop.do(product({ colours: ['Black', 'Galaxy Black'] })));

  it('has each colour counted by itself', () => {
    shop.do(count('PT-0001', 3, 'Galaxy Black'), count('PT-0001', 5, 'Black'));
    expect(shop.stockByColour()).toEqual({ 'PLA/black galaxy': 3, 'PLA/black': 5 });
  });

  it('does not sell one as the other', () => {
    shop.do(count('PT-0001', 3, 'Galaxy Black'), order('O', [{ sku: 'LID', quantity: 2, colour: 'black' }]));
    expect(shop.order('O').state).toBe('open');
    expect(shop.do(count('PT-0001', 2, 'Jet Black')).order('O').state).toBe('ready');
  });
});

it('does not count black parts as the kind of black that is in stock', () => {
  shop.do(count('PT-0001', 3, 'Galaxy Black'), count('PT-0001', 5, 'Black'));
  expect(shop.stockByColour()).toEqual({ 'PLA/black galaxy': 3, 'PLA/black': 2 });
});

describe('a plate that does not state its weight', () => {
  const entry = { fileId: fileId('bare'), quantity: 2 };
  beforeEach(() => void shop.do(fileOf('bare', { weightMg: null })));

  it.each([
    order('O', [{ ...entry, weightMg: 5_000 }]),
    product({ minimumStock: 1, parts: [{ ...entry, weightMg: 5_000 }] }),
  ])('takes it from $type', (command) => {
    expect(shop.do(command).openJobs()).toMatchObject([{ weightMg: 5_000, copies: 2 }]);
    expect(shop.undo().openJobs()).toEqual([]);
  });

  it('takes it from a stored line', () => {
    shop.do(order('O', [{ ...entry, weightMg: 5_000 }]));
    const { id: line, part } = shop.orders.get('O')?.lines[0] ?? {};
    shop.do({ type: 'part.setPlate', id: part ?? '', fileId: entry.fileId, weightMg: null });
    shop.do({ type: 'order.edit', id: 'O', lines: [{ id: line, quantity: 2, weightMg: 7_000 }] });
    expect(shop.parts.get(part)?.plates).toMatchObject([{ weightMg: 7_000 }]);
  });

  it('does not stand for a part that has a complete one', () => {
    shop.do(partOfFiles('box', 'bare', 'box'), order('O', [{ part: 'box', quantity: 1 }]));
    expect(printed()).toEqual(['box PLA #000000']);
  });
});

it.each([{ material: 'PLA' }, { material: 'PLA+', colour: 'Blue' }])(
  'accepts %j for a plate whose first filament is for supports',
  (choice) => {
    shop.do(fileOf('hook', { material: 'PVA', weightMg: 5_000 }, {}));
    shop.do(order('O', [{ fileId: fileId('hook'), quantity: 1, ...choice }]));
    expect(shop.openJobs()[0]?.materials).toMatchObject([
      { material: 'PVA' },
      { material: 'PLA', colour: choice.colour ?? '#000000' },
    ]);
  },
);

it('takes the material from another plate if the first does not state it', () => {
  shop.do(fileOf('bare', { material: null }), partOfFiles('box', 'bare', 'box'));
  shop.do(order('O', [{ part: 'box', quantity: 1 }]));
  expect(printed()).toEqual(['box PLA #000000']);
});

it("gives a job for a part the plate in its spool's material", () => {
  shop.do(...part('clip', {}, { name: 'tough', material: 'PETG' }), spool('G', {}, { material: 'PETG' }));
  shop.do({ type: 'job.create', id: 'J', part: 'clip', spool: 'G' });
  expect(shop.job('J')).toMatchObject({ file: 'tough', material: 'PETG' });
});

it.each([
  ['box', 'logo', ['box']],
  ['logo', 'box', ['logo']],
  ['box', 'supported', ['box', 'supported']],
])('prints an order for the colours of %s only from plates that have them (%s)', (first, second, usable) => {
  shop.do(
    fileOf('logo', {}, { colourHex: '#ff0000' }),
    fileOf('supported', {}, { material: 'PVA', weightMg: 1 }),
  );
  shop.do(partOfFiles('box', first, second), order('O', [{ part: 'box', quantity: 1 }]));
  expect(fileIdsOf(shop, shop.job('J-0001'))).toEqual(usable.map(fileId));
});

it('lets the first product of a part name it', () => {
  const named = (sku: string, name: string) =>
    product({ id: sku, sku, parts: [{ fileId: LID, quantity: 1, name }] });
  shop.do(named('A', 'Cover'), named('B', 'Cap'));
  expect(shop.parts.get('PT-0001')?.name).toBe('Cover');
  expect(shop.undo('6').products.get('B')?.retired).toBe(true);
  expect(shop.undo('5').products.get('A')?.retired).toBe(true);
});

it('lets a job say that what its file calls one object is twelve parts, but not overrule a count', () => {
  shop.do({ type: 'job.create', id: 'J', fileId: BOX, parts: 50, partsPerPlate: 12 });
  expect(shop.job('J').copies).toBe(5);
  for (const id of [BOX, LID])
    expect(shop.refusal({ type: 'job.create', fileId: id, partsPerPlate: 2 })).toMatchObject({
      code: 'plateQuantity',
    });
});

it('keeps a job within the limit on plates when its quantity falls', () => {
  shop.do(order('O', [{ fileId: LID, quantity: 40_000 }]));
  shop.do({ type: 'part.setPlate', id: 'PT-0001', fileId: LID, quantity: 1 });
  expect(shop.job('J-0001').copies).toBe(10_000);
});

describe('in a shop that requires approval, a part to which a submitter has added a plate', () => {
  const OWN = fileId('own');
  beforeEach(
    () =>
      void sentBy(
        SUBMITTER,
        shop.do(...PEOPLE, { type: 'settings.edit', approvalRequired: true }, plateFile('own')),
      ),
  );

  it.each<CommandInput>([
    { type: 'part.setPlate', id: 'PT-0002', fileId: OWN, replaces: { fileId: BOX } },
    { type: 'part.merge', id: 'PT-0003', parts: ['PT-0002'] },
    partOfFiles('mine', 'own', 'box'),
  ])("by $type is not printed for an operator until a job's plates are approved", (command) => {
    shop.as(SUBMITTER).do(command).as(OPERATOR);
    shop.do({ type: 'job.create', id: 'J', fileId: BOX }, order('O', [{ fileId: BOX, quantity: 1 }]));
    expect(shop.openJobs().map(({ approval }) => approval)).toEqual(['pending', 'pending']);
    const approval = shop.do({ type: 'job.approve', id: 'J' }).lastActivity();
    expect(shop.do({ type: 'job.create', id: 'K', fileId: BOX }).job('K').approval).toBeNull();
    expect(shop.undo(approval).job('J').approval).toBe('pending');
  });

  it('passes that on to the part that gets its plates', () => {
    shop
      .as(SUBMITTER)
      .do(partOfFiles('mine', 'own', 'box'))
      .as(OPERATOR);
    shop.do(
      { type: 'part.merge', id: 'PT-0001', parts: ['mine'] },
      { type: 'job.create', id: 'J', fileId: BOX },
    );
    expect(shop.job('J').approval).toBe('pending');
  });
});

const BLACK = '#000000';
const WHITE = '#ffffff';
const RED = '#ff0000';
const BLUE = '#0000ff';
const lettered = (name: string, colourHex: string) =>
  fileOf(name, { colourHex }, { colourHex: WHITE, weightMg: 5_000 });
const clips = (overrides: object = {}) =>
  product({ sku: 'CLIP', parts: [{ part: 'clip', quantity: 1 }], ...overrides });
const revise = (from: string, to: string): CommandInput => ({
  type: 'part.setPlate',
  id: 'clip',
  fileId: fileId(to),
  replaces: { fileId: fileId(from) },
});
const queued = () =>
  shop.openJobs().map(({ file, materials }) => [file, ...materials.map(({ colour }) => colour)].join(' '));

describe('what was left to the plate', () => {
  beforeEach(() => {
    shop.do(fileOf('black', {}), fileOf('red', { colourHex: RED }), fileOf('petg', { material: 'PETG' }));
    shop.do(
      partOfFiles('clip', 'black', 'petg', 'red'),
      fileOf('black2', {}),
      fileOf('blue', { colourHex: BLUE }),
    );
  });

  it.each<[string, CommandInput]>([
    ['a revision', revise('black', 'black2')],
    ['a revision in another colour', revise('black', 'blue')],
    ['a deletion', { type: 'file.delete', id: fileId('black') }],
    ['a split', partOfFiles('other', 'black')],
  ])('stays the same for orders and products after %s', (_, change) => {
    shop.do({ type: 'part.count', id: 'clip', stock: 9, material: 'PETG' }, count('clip', 9, RED));
    shop.do(
      clips(),
      order('O', [{ part: 'clip', quantity: 3 }]),
      change,
      order('N', [{ sku: 'CLIP', quantity: 2 }]),
    );
    expect(shop.openJobs().map(({ material, colour, parts }) => [material, colour, parts])).toEqual([
      ['PLA', BLACK, 3],
      ['PLA', BLACK, 2],
    ]);
  });

  it('comes from the revision of the first plate in a new order', () => {
    shop.do(revise('black', 'blue'), order('O', [{ part: 'clip', quantity: 1 }]));
    expect(printed()).toEqual([`blue PLA ${BLUE}`]);
  });

  it('is still open to a line if the product is sold in several colours', () => {
    const parts = ['clip', 'PT-0001'].map((id) => ({ part: id, quantity: 1 }));
    shop.do(clips({ parts, colours: ['Green'] }), revise('black', 'blue'));
    shop.do(order('O', [{ sku: 'CLIP', quantity: 1, colour: 'Green' }]));
    expect(queued()).toEqual(['blue Green', 'lid Green']);
  });

  it('changes if a line is edited to a plate in another filament', () => {
    shop.do(order('O', [{ fileId: fileId('black'), quantity: 2 }]));
    shop.do({ type: 'order.edit', id: 'O', lines: [{ id: 1, fileId: fileId('petg'), quantity: 2 }] });
    expect(printed()).toEqual([`petg PETG ${BLACK}`]);
  });
});

it("keeps a line's colour when only its part is edited", () => {
  shop.do(order('O', [{ part: 'PT-0001', quantity: 2, colour: 'Red' }]));
  shop.do({ type: 'order.edit', id: 'O', lines: [{ id: 1, part: 'PT-0002', quantity: 2 }] });
  expect(printed()).toEqual(['box PLA Red']);
});

describe('a part with lettering in a second colour', () => {
  beforeEach(() => void shop.do(lettered('red', RED), partOfFiles('clip', 'red')));

  it.each([{ sku: 'CLIP' }, { part: 'clip' }])("has the line's colour for its body: %j", (line) => {
    shop.do(clips({ colours: ['Red', 'Blue'] }), { type: 'part.count', id: 'clip', stock: 2 });
    shop.do(order('O', [{ ...line, quantity: 2, colour: 'Blue' }]));
    expect(queued()).toEqual([`red Blue ${WHITE}`]);
  });

  it('keeps the colour that was ordered when it is revised in another', () => {
    shop.do(order('O', [{ part: 'clip', quantity: 2 }]), lettered('blue', BLUE), revise('red', 'blue'));
    expect(queued()).toEqual([`blue ${RED} ${WHITE}`]);
  });

  it('cannot be deleted from an order in favour of a plain plate', () => {
    shop.do({ type: 'part.setPlate', id: 'clip', fileId: BOX }, order('O', [{ part: 'clip', quantity: 1 }]));
    expect(shop.refusal({ type: 'file.delete', id: fileId('red') })).toMatchObject({ code: 'fileInUse' });
  });
});

describe('a part that is sold in Black and in Galaxy Black', () => {
  const inBoth = product({ colours: ['Black', 'Galaxy Black'] });
  const inColour = (sku: string, colour: string) =>
    product({ id: sku, sku, parts: [{ fileId: LID, quantity: 1, colour }] });
  const black = order('O', [{ fileId: LID, quantity: 4, colour: 'Black' }]);
  beforeEach(() => void shop.do(spool('Galaxy', {}, { colour: 'Galaxy Black' })));

  it.each([
    ['as one product', [inBoth, black]],
    ['as two products', [inColour('A', 'Black'), inColour('B', 'Galaxy Black'), black]],
    ['since the order came', [black, inBoth]],
    [
      'after an edit of the job',
      [inBoth, black, { type: 'job.edit', id: 'J-0001', weightMg: 90_000 } as const],
    ],
  ])('keeps them apart, %s', (_, commands) => {
    const start = { type: 'job.start', id: 'J-0001', printer: 'P1', spool: 'Galaxy' } as const;
    expect(shop.do(...commands).refusal(start)).toMatchObject({ params: { reasons: [{ code: 'colour' }] } });
    shop.printPlates('J-0001', 1, { spool: 'Galaxy' });
    expect([shop.order('O').state, shop.stockByColour()]).toEqual(['open', { 'PLA/black galaxy': 4 }]);
  });

  it('takes either for Black once only that is sold', () => {
    shop.do(inBoth, black, { type: 'product.edit', id: 'PD', colours: ['Black'] });
    expect(shop.printPlates('J-0001', 1, { spool: 'Galaxy', anyway: false }).order('O').state).toBe('ready');
  });
});

it.each([
  [105_000, 'person'],
  [25_000, 'guess'],
])('gives a revision of %i mg the quantity of its 100 g plate, as a %s', (weightMg, quantityFrom) => {
  const unlabelled = (name: string, mg: number) =>
    file(name, {
      plates: [plate({ objectCount: null, filaments: [{ ...plate().filaments[0]!, weightMg: mg }] })],
    });
  shop.do(unlabelled('old', 100_000), unlabelled('new', weightMg), partOfFiles('clip', 'old'));
  shop.do({ type: 'part.setPlate', id: 'clip', fileId: fileId('old'), quantity: 4 }, revise('old', 'new'));
  expect(shop.parts.get('clip')?.plates.at(-1)).toMatchObject({ quantity: 4, quantityFrom });
});
