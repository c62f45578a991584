import { beforeEach, describe, expect, it } from 'vitest';
import { formatDoubt } from '../../contract/personalised-messages.ts';
import { ENGLISH } from '../../i18n/translator.ts';
import { partItems } from '../../attention/parts.ts';
import { personalisedItems } from '../../attention/personalised.ts';
import { model } from '../testing/files.ts';
import { BOX, LID, order, product } from '../testing/orders.ts';
import { ADMIN, OPERATOR, PEOPLE } from '../testing/people.ts';
import { ModelShop } from '../testing/slicing.ts';
import { selectorsOf } from './selectors.ts';
import { renderingsOf, templateTasksOf, trialState } from './tasks.ts';

const source = 'name = "Alex";\nback = "Sample";\nlength = 70; // [40:150]\n/* [Hidden] */\nmargin = 3;\n';
const NAME = { name: 'Name', kind: 'text', parameter: 'name' } as const;
const sizes = [
  { value: 'Large', argument: '90' },
  { value: 'Huge', argument: '900' },
];
const SIZE = { name: 'Size', kind: 'parts', parameter: 'length', values: sizes } as const;

let shop: ModelShop;
beforeEach(() => {
  shop = new ModelShop().addProfile('automatic');
  shop.do(
    { type: 'renderer.report', id: 'node-1', version: '2021.01' },
    { type: 'part.addTemplate', id: 'T', name: 'Tag', source },
    product({ sku: 'TAG', parts: [{ part: 'T', quantity: 1 }], options: [NAME, SIZE] }),
  );
});

function buy(given: Readonly<Record<string, string>>, id = 'O') {
  const values = Object.entries({ Size: 'Large', ...given }).map(([option, value]) => ({ option, value }));
  return shop.do(order(id, [{ sku: 'TAG', quantity: 1, values }]));
}
const values = () =>
  renderingsOf(shop).map(({ recipe }) =>
    Object.fromEntries(recipe.values.map((value) => [value.parameter, value.value])),
  );
const states = () => personalisedItems(shop, null).map(({ state }) => state);

function claim([task] = renderingsOf(shop), holder = 'node-1') {
  if (task === undefined) throw new Error('nothing to render');
  shop.do({ type: 'slice.claim', ...task.key, holder, percent: 0, replaces: null });
  return { ...task.key, holder };
}
const finish = (held = claim()) =>
  ({ type: 'render.finish', ...held, file: model(`${held.part}.stl`) }) as const;

describe('a product with a template', () => {
  it("fills the parameters from a line's values", () => {
    buy({ Name: 'Zoë "Z"' });
    expect([values(), states()]).toEqual([[{ name: 'Zoë "Z"', length: 90 }], [{ code: 'rendering' }]]);
  });

  it('prints once a person has seen the picture, even with a profile that needs no check', () => {
    buy({ Name: 'Emma' }).do(finish()).sliceAll();
    const [item] = partItems(shop);
    expect([item, shop.openJobs()]).toMatchObject([{ action: 'review', texts: ['Emma'] }, []]);
    shop.do({ type: 'part.approve', id: item?.subject.id ?? '' });
    expect(shop.openJobs()).toMatchObject([{ order: 'O' }]);
    expect(JSON.stringify([...shop.jobs.values(), ...shop.parts.values()])).not.toContain('Emma');
  });

  it('draws a replacement again once the files of its archived order have been deleted', () => {
    shop.do({ type: 'product.edit', id: 'PD', checkPictures: false });
    buy({ Name: 'Emma' }).do(finish()).sliceAll();
    shop.printPlates('J-0001').do({ type: 'order.deliver', id: 'O' }).archiveOrders().archiveJobs();
    expect([shop.archivedParts.size, shop.archivedFiles.size]).toEqual([1, 2]);
    shop.do({ type: 'settings.deleteOrderFiles', before: shop.now });
    shop.do({ type: 'order.return', id: 'O', items: [{ item: 0, parts: 1 }], replace: true });
    expect([shop.archivedFiles.size, values()]).toEqual([0, [{ name: 'Emma', length: 90 }]]);
    shop.do(finish()).sliceAll();
    expect(shop.openJobs()).toMatchObject([{ order: 'O', parts: 1 }]);
  });

  it('needs no person once the product says so, even with a profile that does', () => {
    shop.addProfile('review').do({ type: 'product.edit', id: 'PD', checkPictures: false });
    buy({ Name: 'Emma' }).do(finish()).sliceAll();
    expect([partItems(shop), shop.openJobs()]).toMatchObject([[], [{ order: 'O' }]]);
  });

  it.each([
    [{}, 'empty', 'Name'],
    [{ Name: '  ' }, 'empty', 'Name'],
    [{ Name: 'Emma\nMay' }, 'control', 'Name'],
    [{ Name: 'a'.repeat(500) }, 'tooLong', 'Name'],
    [{ Name: 'Emma', Size: 'Huge' }, 'outOfRange', 'Size'],
  ])('makes nothing of %j', (given, fault, option) => {
    buy(given);
    expect([values(), states()]).toEqual([[], [{ code: 'badValue', problem: { fault, option } }]]);
  });

  it.each([
    [null, 'unbound'],
    ['margin', 'noParameter'],
    ['nmae', 'noParameter'],
  ])('waits while the text goes to %s, and goes on once the product is corrected', (parameter, fault) => {
    shop.do({ type: 'product.edit', id: 'PD', options: [{ ...NAME, parameter }, SIZE] });
    buy({ Name: 'Emma' });
    expect(states()).toMatchObject([{ problem: { fault } }]);
    shop.do({ type: 'product.edit', id: 'PD', options: [NAME, SIZE] });
    expect(values()).toEqual([{ name: 'Emma', length: 90 }]);
  });

  it('leaves a second text empty instead of using its sample', () => {
    shop.do({
      type: 'product.edit',
      id: 'PD',
      options: [NAME, { ...NAME, name: 'Back', parameter: 'back' }, SIZE],
    });
    buy({ Name: 'Emma' });
    expect(values()).toEqual([{ name: 'Emma', back: '', length: 90 }]);
  });

  it('prints its plain parts as usual', () => {
    const parts = [
      { part: 'T', quantity: 1 },
      { fileId: LID, quantity: 1 },
    ];
    shop.do({ type: 'product.edit', id: 'PD', parts });
    buy({ Name: 'Emma' });
    expect([shop.openJobs(), states()]).toMatchObject([[{ part: 'PT-0001' }], [{ code: 'rendering' }]]);
  });

  it('makes the lines that were waiting for a file by hand when it replaced their part', () => {
    const edit = (part: Readonly<{ part: string } | { fileId: string }>) =>
      shop.do({ type: 'product.edit', id: 'PD', parts: [{ ...part, quantity: 1 }], options: [NAME, SIZE] });
    edit({ fileId: LID });
    buy({ Name: 'Emma' });
    expect(states()).toEqual([{ code: 'byHand' }]);
    edit({ part: 'T' });
    expect(values()).toEqual([{ name: 'Emma', length: 90 }]);
    shop.do(finish()).sliceAll();
    expect(partItems(shop)).toMatchObject([{ action: 'review', texts: ['Emma'] }]);
  });

  describe('that was made by hand before', () => {
    const edit = (parts: readonly object[], options: readonly object[] = [NAME, SIZE]) =>
      shop.do({
        type: 'product.edit',
        id: 'PD',
        parts: parts.map((part) => ({ ...part, quantity: 1 })),
        options,
      } as never);
    const SAMPLE = { fileId: LID };
    const TEMPLATE = { part: 'T' };

    it('does not print its sample part, unless that is added again', () => {
      edit([SAMPLE]);
      edit([SAMPLE, TEMPLATE]);
      buy({ Name: 'Emma' });
      expect([shop.openJobs(), values()]).toEqual([[], [{ name: 'Emma', length: 90 }]]);
      edit([SAMPLE, TEMPLATE]);
      expect(buy({ Name: 'Ida' }, 'P').openJobs()).toHaveLength(1);
    });

    it.each<[{ option: string; value: string }[], string[]]>([
      [[{ option: 'Personalization', value: 'Jo' }], ['T']],
      [[], ['PT-0001', 'T']],
    ])('knows a sample by its orders, if it had no option for the text: %j', (given, parts) => {
      edit([SAMPLE], []).do(order('A', [{ sku: 'TAG', quantity: 1, values: given }]));
      expect(
        edit([SAMPLE, TEMPLATE])
          .products.get('PD')
          ?.parts.map(({ part }) => part),
      ).toEqual(parts);
    });

    it('prints none of several samples, since nothing says which the template replaces', () => {
      edit([SAMPLE, { fileId: BOX }]);
      edit([SAMPLE, { fileId: BOX }, TEMPLATE]);
      buy({ Name: 'Emma' });
      expect([shop.openJobs(), values()]).toEqual([[], [{ name: 'Emma', length: 90 }]]);
    });
  });

  it('makes the lines that wait with the template that has taken its place', () => {
    buy({ Name: 'Emma' }).do(
      { type: 'part.addTemplate', id: 'U', name: 'Tag', source: `${source}cube(1);` },
      { type: 'product.edit', id: 'PD', parts: [{ part: 'U', quantity: 1 }], options: [NAME, SIZE] },
    );
    expect(renderingsOf(shop)).toMatchObject([{ recipe: { source: `${source}cube(1);` } }]);
  });

  it('fails for one line alone, and is tried again on request or with a new template', () => {
    buy({ Name: 'Emma' });
    buy({ Name: 'Ida' }, 'P');
    const fail = () => shop.do({ type: 'slice.fail', ...claim(), problem: { code: 'timeout', detail: '' } });
    fail();
    expect([values().length, states()]).toMatchObject([1, [{ code: 'failed' }, { code: 'rendering' }]]);
    shop.do({ type: 'order.fill', id: 'O', line: 1, fileId: null });
    expect(values()).toHaveLength(2);
    fail().do({ type: 'part.setTemplate', id: 'T', source: `${source}cube(1);` });
    expect(values()).toHaveLength(2);
  });

  it('takes no model from a workstation without the claim, nor for a cancelled order', () => {
    buy({ Name: 'Emma' });
    const held = claim();
    expect(shop.refusal(finish({ ...held, holder: 'node-2' }))).toMatchObject({ code: 'staleReport' });
    expect(shop.do({ type: 'order.cancel', id: 'O' }).refusal(finish(held))).toMatchObject({
      code: 'staleReport',
    });
    expect(values()).toEqual([]);
  });

  it('says so if no computer has OpenSCAD', () => {
    buy({ Name: 'Emma' }).do({ type: 'renderer.report', id: 'node-1', version: null });
    expect(states()).toEqual([{ code: 'noProgram' }]);
  });

  it('gets its template only from an admin, also in an import', () => {
    shop.do(...PEOPLE);
    const counts = { plates: [], stock: [], createdAt: 0 };
    for (const command of [
      { type: 'part.addTemplate', name: 'A', source },
      { type: 'part.setTemplate', id: 'T', source: 'cube(1);' },
      { type: 'part.import', id: 'I', name: 'I', template: source, ...counts },
    ] as const) {
      expect(shop.as(OPERATOR).refusal(command)).toMatchObject({ code: 'forbidden' });
      shop.as(ADMIN).do(command);
    }
  });
});

const TWICE = 'size was assigned on line 3 but was overwritten in file template.scad, line 4';
const IN_AIR = { code: 'inAir', detail: '' } as const;

function makeSample(found: Readonly<{ warnings?: string[]; doubts?: (typeof IN_AIR)[] }> = {}) {
  const held = claim(templateTasksOf(shop));
  return shop.do({
    type: 'render.finishSample',
    ...held,
    ...found,
    file: model(`${held.source.slice(-6)}.stl`),
  });
}
const tasks = () => templateTasksOf(shop).map(({ order: id, recipe }) => [id, recipe.values[0]?.value]);
const template = () => shop.parts.get('T') ?? expect.unreachable();

describe('a template', () => {
  it('is tried with a short and a long text before its orders, and its samples become no parts', () => {
    buy({ Name: 'Emma' });
    const parts = shop.parts.size;
    expect(tasks()).toEqual([[null, 'Ida']]);
    makeSample();
    expect(tasks()).toEqual([[null, 'Maximiliane']]);
    makeSample();
    expect([tasks(), shop.parts.size]).toEqual([[['O', 'Emma']], parts]);
    expect([template().samples.length, trialState(shop, template(), () => true)]).toEqual([2, null]);
  });

  it('is tried again when its text goes to another parameter, and drops the old samples', () => {
    makeSample();
    makeSample();
    const old = template().samples.map(({ fileId }) => fileId);
    shop.do({ type: 'product.edit', id: 'PD', options: [{ ...NAME, parameter: 'back' }] });
    expect(templateTasksOf(shop)).toMatchObject([
      { recipe: { values: [{ parameter: 'back', value: 'Ida' }] } },
    ]);
    makeSample();
    expect(old.filter((id) => shop.files.has(id))).toEqual([]);
  });

  it('is tried without a product, with the likeliest text and no more letters than that takes', () => {
    shop.do({ type: 'product.retire', id: 'PD' });
    shop.do({ type: 'part.setTemplate', id: 'T', source: 'font_name = "Lobster";\nword = "Sam"; // 8' });
    makeSample();
    expect(tasks()).toEqual([[null, 'Maximili']]);
  });

  it('says why its trial has failed, holds no order for that, and is tried again on request', () => {
    buy({ Name: 'Emma' });
    const problem = { code: 'font', detail: 'Lobster' } as const;
    shop.do({ type: 'slice.fail', ...claim(templateTasksOf(shop)), problem });
    expect([trialState(shop, template(), () => true), tasks()]).toEqual([
      { code: 'failed', problem },
      [['O', 'Emma']],
    ]);
    shop.do({ type: 'part.setTemplate', id: 'T' });
    expect([tasks(), template().template]).toEqual([[[null, 'Ida']], source]);
  });

  it('takes only a ZIP file as its ZIP file, and keeps it when only the source is replaced', () => {
    const { metadata, ...file } = model('tag.zip');
    const { mesh: _, ...unknown } = metadata;
    const parts = shop.parts.size;
    shop.do({ ...file, metadata: { ...unknown, format: 'zip' } });
    expect(shop.refusal({ type: 'part.setTemplate', id: 'T', zip: LID })).toMatchObject({ code: 'notFound' });
    shop.do(
      { type: 'part.setTemplate', id: 'T', zip: file.id },
      { type: 'part.setTemplate', id: 'T', source },
    );
    expect([templateTasksOf(shop)[0]?.recipe.zip, shop.parts.size]).toEqual([file.id, parts]);
  });
});

describe('a model whose picture is not checked', () => {
  beforeEach(() => void shop.do({ type: 'product.edit', id: 'PD', checkPictures: false }));
  const waitsFor = () =>
    partItems(shop).flatMap((item) =>
      item.kind === 'toSlice' ? (item.doubts ?? []).map((doubt) => formatDoubt(ENGLISH, doubt)) : [],
    );

  it('waits if it looks wrong, and prints once a person has accepted it', () => {
    buy({ Name: 'Maximiliane' });
    const done = { ...finish(), doubts: [IN_AIR] };
    shop.do(done).sliceAll();
    expect([waitsFor(), shop.openJobs()]).toEqual([['Some of it would be printed in the air.'], []]);
    shop.do({ type: 'part.approve', id: done.part });
    expect([partItems(shop), shop.openJobs()]).toMatchObject([[], [{ order: 'O' }]]);
  });

  it.each([
    ['that its trial showed', { warnings: [TWICE] }, TWICE, 1],
    [
      'that its trial showed for another letter',
      { warnings: ['No "I" at 0, line 4'] },
      'No "E" at 12, line 4',
      1,
    ],
    ['from another line', { warnings: ['No "I" at 0, line 4'] }, 'No "I" at 0, line 14', 0],
    ['that is new', {}, TWICE, 0],
    ['that came with a wrong sample', { warnings: [TWICE], doubts: [IN_AIR] }, TWICE, 0],
  ])('with a warning %s', (_, found, warning, jobs) => {
    makeSample(found);
    buy({ Name: 'Emma' });
    shop.do({ ...finish(), warnings: [warning] }).sliceAll();
    expect([shop.openJobs().length, waitsFor().length]).toEqual([jobs, 1 - jobs]);
  });
});

describe('a template in two colours', () => {
  const colours = { parameter: 'part', values: ['plate', 'name'] };
  beforeEach(() => void shop.do({ type: 'part.setTemplate', id: 'T', colours }));

  it('offers its selectors, also hidden ones, with the likeliest values first', () => {
    const selecting = `side = 1; // [1:Front, 2:Back]\n/* [Hidden] */\npart = "all";\nn = 3;
      if (part == "all" || part == "text") text("A"); if (part != "base" && n == 3) cube(1);`;
    expect(selectorsOf(selecting)).toEqual([
      { parameter: 'side', values: [1, 2] },
      { parameter: 'part', values: ['base', 'text', 'all'] },
    ]);
  });

  it.each([
    [{ parts: [{ part: 'T', quantity: 1, colour: 'Black/White' }], options: [NAME] }, {}],
    [
      {
        parts: [{ part: 'T', quantity: 1, colour: 'Black' }],
        options: [
          NAME,
          { name: 'Letters', kind: 'colour', filament: 1, values: [{ value: 'Snow', colour: 'White' }] },
        ],
      },
      { Letters: 'Snow' },
    ],
  ])('gets a colour for each body from its product %#', (fields, given) => {
    shop.do({ type: 'product.edit', id: 'PD', ...fields } as never);
    const chosen = Object.entries({ Name: 'Emma', ...given }).map(([option, value]) => ({ option, value }));
    shop.do(order('O', [{ sku: 'TAG', quantity: 1, values: chosen }]));
    expect(shop.orders.get('O')?.items).toMatchObject([{ colours: ['Black', 'White'] }]);
    expect(renderingsOf(shop)).toMatchObject([{ recipe: { colours } }]);
  });
});
