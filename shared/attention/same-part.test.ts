import { describe, expect, it } from 'vitest';
import type { SingleInput } from '../domain/commands.ts';
import { platesOf } from '../domain/parts/plates.ts';
import { isListed } from '../domain/parts/schema.ts';
import { tasksOf } from '../domain/slicing/tasks.ts';
import { fileId, model } from '../domain/testing/files.ts';
import { LID, order, OrderShop, product } from '../domain/testing/orders.ts';
import { plateFile } from '../domain/testing/parts.ts';
import { OPERATOR, PEOPLE, SUBMITTER } from '../domain/testing/people.ts';
import { printer, ShopFixture } from '../domain/testing/shop-fixture.ts';
import { CLIP, ModelShop } from '../domain/testing/slicing.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { formatItem } from './messages.ts';
import { partItems } from './parts.ts';
import { questionAbout, suggestionItems } from './same-part.ts';

const run = <S extends ShopFixture>(shop: S, commands: readonly SingleInput[] = []) =>
  shop.do({ type: 'batch', commands: [...commands] });
const today = (shop: ShopFixture) =>
  partItems(shop).map((item) => {
    const { title, detail } = formatItem(ENGLISH, item);
    return `${title} ${detail}`;
  });
const listed = (shop: ShopFixture) =>
  [...shop.parts.values()].filter(isListed).map((part) => `${part.name}: ${platesOf(shop, part).length}`);

describe('a corrected model', () => {
  const ordered = () =>
    new ModelShop().addProfile('automatic').do(order('O', [{ fileId: CLIP, quantity: 5 }]));
  const sliced = (shop: ModelShop) => tasksOf(shop).map(({ part }) => [part.name, part.model.fileId]);

  it('is one question on Today, after which the order waits for its slice', () => {
    const shop = ordered();
    shop.sliceAll();
    shop.advance(1).do(model('clip (1).stl'));
    expect(today(shop)).toEqual(['A new version? 1 copy of the old version is waiting.']);
    expect(suggestionItems(shop)).toMatchObject([{ yes: [] }]);
    run(shop, suggestionItems(shop)[0]?.version?.bad);
    expect([suggestionItems(shop), shop.openJobs()]).toEqual([[], []]);
    expect(sliced(shop)).toEqual([['clip', fileId('clip (1).stl')]]);
  });

  it('gives way to a later correction', () => {
    const shop = ordered().advance(1).do(model('clip v2.stl')).advance(1).do(model('clip v3.stl'));
    expect(suggestionItems(shop)).toHaveLength(1);
    run(shop, suggestionItems(shop)[0]?.version?.good);
    expect(sliced(shop)).toEqual([['clip', fileId('clip v3.stl')]]);
    expect(listed(shop).filter((name) => name.startsWith('clip'))).toHaveLength(1);
  });

  it("is never a version of another submitter's, or of the shop's", () => {
    const shop = ordered()
      .do(...PEOPLE)
      .advance(1);
    expect(suggestionItems(shop.as(SUBMITTER).do(model('clip (1).stl')))).toEqual([]);
    expect(suggestionItems(shop.as(OPERATOR).advance(1).do(model('clip (2).stl')))).toMatchObject([
      { parts: ['PT-0003', 'PT-0006'] },
    ]);
  });
});

describe('a corrected plate', () => {
  const twoPrinters = () =>
    new OrderShop()
      .do(printer('XL', { maker: 'Prusa', model: 'XL' }), plateFile('lid-xl', { model: 'XL', quantity: 4 }))
      .do(
        { type: 'part.setPlate', id: 'PT-0001', fileId: fileId('lid-xl') },
        order('O', [{ fileId: LID, quantity: 8 }]),
      )
      .advance(1);

  it("stops the other printer's plate, for which Today asks until it is there", () => {
    const shop = twoPrinters().do(plateFile('lid v2', { quantity: 4 }));
    run(shop, suggestionItems(shop)[0]?.version?.bad);
    expect(today(shop)).toEqual([expect.stringMatching(/^Needs a new plate .*no plate for XL\./)]);
    shop.advance(1).do(plateFile('lid v2 (1)', { model: 'XL', quantity: 4 }));
    run(shop, suggestionItems(shop)[0]?.yes);
    expect([today(shop), listed(shop)]).toEqual([[], ['box: 1', 'lid: 2']]);
  });

  it('leaves that plate alone if the shape is the same', () => {
    const shop = twoPrinters().do(plateFile('lid v2', { quantity: 4 }));
    run(shop, suggestionItems(shop)[0]?.yes);
    expect([today(shop), listed(shop)]).toEqual([[], ['lid: 2', 'box: 1']]);
  });

  it('is asked about whatever its name and layout, if it is dropped on the part', () => {
    const shop = twoPrinters().do(plateFile('untitled', { quantity: 9 }));
    expect(suggestionItems(shop)).toEqual([]);
    run(shop, questionAbout(shop, ['PT-0001', 'PT-0004'])?.version?.bad);
    expect(listed(shop)).toEqual(['box: 1', 'lid: 1']);
  });

  it.each([
    ['yes', 0],
    ['good', 0],
    ['bad', 1],
  ] as const)('that has replaced one unasked leaves the question about the stock: %s', (answer, jobs) => {
    const shop = new OrderShop().do(
      { type: 'part.count', id: 'PT-0001', stock: 4 },
      plateFile('fixed', { quantity: 4 }),
      { type: 'part.setPlate', id: 'PT-0001', fileId: fileId('fixed'), replaces: { fileId: LID } },
    );
    expect(today(shop)).toEqual([expect.stringMatching(/replaced a plate\. 4 earlier parts are in stock/)]);
    const [item] = suggestionItems(shop);
    run(shop, answer === 'yes' ? item?.yes : item?.version?.[answer]);
    shop.do(order('O', [{ part: 'PT-0001', quantity: 4 }]));
    expect([today(shop), shop.openJobs().length]).toEqual([[], jobs]);
  });
});

describe("files with their printer's name", () => {
  it.each([
    ['P1S', 'Bambu Lab P1S', 'A1', 'Bambu Lab A1'],
    ['A1', 'Bambu Lab A1', 'P1S', 'Bambu Lab P1S'],
    ['A1_mini', 'Bambu Lab A1 mini', 'X1C', 'Bambu Lab X1 Carbon'],
    ['XL', 'XL', 'CoreOne', 'COREONE'],
    ['A1mini', 'Bambu Lab A1 mini', 'A1', 'Bambu Lab A1'],
  ])(
    '%s and %s: 31 pairs merge in one batch, without that name',
    (first, firstModel, second, secondModel) => {
      const names = Array.from({ length: 31 }, (_, n) => `Vase ${n + 1}`);
      const shop = new ShopFixture();
      for (const name of names)
        shop.do(
          plateFile(`${name}_${first}.gcode.3mf`, { model: firstModel }),
          plateFile(`${name}_${second}.gcode.3mf`, { model: secondModel }),
        );
      const items = suggestionItems(shop);
      expect(items.filter(({ version }) => version === null)).toHaveLength(31);
      expect(
        listed(
          run(
            shop,
            items.flatMap(({ yes }) => yes),
          ),
        ),
      ).toEqual(names.map((name) => `${name}: 2`));
    },
  );

  it('leaves the tiles of a grid apart', () => {
    const tiles = ['A1', 'A2', 'B1'].map((tile) =>
      plateFile(`tile_${tile}.gcode`, { model: 'Bambu Lab A1' }),
    );
    expect(suggestionItems(new ShopFixture().do(...tiles))).toEqual([]);
  });
});

it.each([[['a', 'b']], [['b', 'c']]])('does not offer to merge the sizes of a product: %j', (sizes) => {
  const shop = new ShopFixture();
  for (const key of ['a', 'b', 'c']) shop.advance(1).do({ ...plateFile(key), name: 'vase.gcode' });
  const ids = sizes.map((key) => `PT-000${'abc'.indexOf(key) + 1}`);
  const offersBoth = () => suggestionItems(shop).some(({ parts }) => ids.every((id) => parts.includes(id)));
  expect(offersBoth()).toBe(true);
  const values = ['Small', 'Large'].map((value, position) => ({ value, parts: [position] }));
  const parts = ids.map((part) => ({ part, quantity: 1 }));
  shop.do(product({ parts, options: [{ name: 'Size', kind: 'parts', values }] }));
  expect(offersBoth()).toBe(false);
});
