import { describe, expect, it } from 'vitest';
import { colourText } from '../parts/schema.ts';
import { file, fileId, plate } from '../testing/files.ts';
import { BOX, LID, order, OrderShop, product } from '../testing/orders.ts';
import { spool } from '../testing/shop-fixture.ts';
import { configure, optionContext } from './configure.ts';
import { openQuestions } from '../orders/questions.ts';
import type { Product } from './schema.ts';

const filament = (tool: number, colourHex: string, weightMg: number) => ({
  tool,
  material: 'PLA',
  colourHex,
  weightMg,
  lengthMm: 100,
});
const CAT = file('cat', {
  plates: [plate({ filaments: [filament(0, '#ffffff', 9_000), filament(1, '#000000', 1_000)] })],
});

/** Reads `Size=Large` or just `Large`. */
const valuesOf = (texts: readonly string[]) =>
  texts.map((text) => ({ option: text.split('=').at(-2) ?? '', value: text.split('=').at(-1) ?? '' }));
const ordered = (id: string, ...values: string[]) =>
  order(id, [{ sku: 'LID', quantity: 2, values: valuesOf(values) }]);
const answer = (...options: object[]) => ({ type: 'product.answer', id: 'PD', options }) as never;

const made = (shop: OrderShop, id: string) =>
  shop
    .order(id)
    .items.flatMap((item) => (item.wanted > 0 ? `${item.wanted} ${item.name} ${colourText(item)}` : []));
const asked = (shop: OrderShop) =>
  openQuestions(shop).map((question) =>
    [
      question.type,
      'option' in question && question.option,
      'value' in question && question.value,
      question.lines.length,
    ]
      .filter(Boolean)
      .join(' '),
  );

const BOTH = [
  { fileId: LID, quantity: 1 },
  { fileId: BOX, quantity: 1 },
];
const SIZE = {
  name: 'Size',
  kind: 'parts',
  values: [
    { value: 'Small', parts: [0] },
    { value: 'Large', parts: [1], skus: ['LID-L'] },
  ],
};

describe('an option', () => {
  it('asks if two options give one part different colours', () => {
    const options = ['Body', 'Shell'].map((name) => ({ name, kind: 'colour' }));
    const shop = new OrderShop().do(product({ options }));
    shop.do(ordered('A', 'Body=Red', 'Shell=Blue'), ordered('B', 'Body=Red', 'Shell=red'));
    expect([asked(shop), made(shop, 'A'), made(shop, 'B').length]).toEqual([['combination 1'], [], 1]);
  });

  it('chooses between parts, multiplies them, or means nothing', () => {
    const pack = { name: 'Pack', kind: 'quantity', values: [{ value: 'Pack of 10', quantity: 10 }] };
    const shop = new OrderShop().do(
      product({ parts: BOTH, options: [SIZE, pack, { name: 'Ships', kind: 'nothing' }] }),
    );
    shop.do(
      ordered('A', 'pa_size=large', 'Pack=pack of 10', 'Ships=Soon', 'Color=Red'),
      ordered('B', 'Pack of 10', 'Small'),
    );
    expect([made(shop, 'A'), made(shop, 'B')]).toEqual([['20 box Red'], ['20 lid #000000']]);
  });

  it('colours one filament, or some of the parts', () => {
    const options = [
      { name: 'Base colour', kind: 'colour', parts: [0] },
      { name: 'Cat colour', kind: 'colour', parts: [0], filament: 1 },
      { name: 'Lid colour', kind: 'colour', parts: [1] },
    ];
    const shop = new OrderShop().do(
      CAT,
      product({ parts: [{ fileId: fileId('cat'), quantity: 1 }, BOTH[0]], options }),
    );
    shop.do(ordered('A', 'Cat color=White', 'Base color=Blue', 'Lid color=Red'));
    expect(made(shop, 'A')).toEqual(['2 cat Blue/White', '2 lid Red']);
  });

  it('chooses a material', () => {
    const shop = new OrderShop().do(
      product({ options: [{ name: 'Plastic', kind: 'material', values: [{ value: 'PETG' }] }] }),
    );
    expect(shop.do(ordered('A', 'Material=PETG')).order('A').items).toMatchObject([{ material: 'PETG' }]);
  });

  it("carries the buyer's text and a choice to a template's parameters", () => {
    const options = [
      { name: 'Name', kind: 'text', parameter: 'name', parts: [0] },
      { name: 'Height', kind: 'parts', parameter: 'size', values: [{ value: 'Tall', argument: '20' }] },
    ];
    const shop = new OrderShop().do(product({ parts: BOTH, options }));
    const values = valuesOf(['Personalization= Zoë\n"Jo" ', 'Height=Tall']);
    expect(
      configure(optionContext(shop), shop.products.get('PD') as Product, { values }).parts,
    ).toMatchObject([
      {
        texts: [{ option: 'Name', value: ' Zoë\n"Jo" ' }],
        parameters: [{ name: 'name' }, { name: 'size', value: '20' }],
      },
      { texts: [], parameters: [{ name: 'size' }] },
    ]);
    shop.do(order('A', [{ sku: 'LID', quantity: 1, values }]));
    expect(shop.order('A').lines[0]?.line.values).toEqual([{ ...values[0], isText: true }, values[1]]);
    expect(shop.openJobs().filter(({ part }) => part === 'PT-0001')).toEqual([]);
  });

  it("takes its value from a variant's own SKU, and waits without one", () => {
    const shop = new OrderShop().do(product({ parts: BOTH, options: [SIZE] }));
    shop.do(order('A', [{ sku: 'lid-l', quantity: 1 }]), ordered('B'));
    expect([made(shop, 'A'), asked(shop)]).toEqual([['1 box #000000'], ['value Size 1']]);
    expect(shop.refusal(product({ id: 'X', sku: 'LID-L' }))).toMatchObject({ code: 'duplicateSku' });
  });

  it('keeps its parts when the product lists them in another order, or one part twice', () => {
    const shop = new OrderShop().do(product({ parts: BOTH, options: [SIZE] }));
    shop.do({ type: 'product.edit', id: 'PD', parts: BOTH.toReversed() }, ordered('A', 'Size=Large'));
    const twice = [BOTH[0], { fileId: LID, quantity: 3 }];
    shop.do(
      { type: 'product.edit', id: 'PD', parts: twice, options: [SIZE] } as never,
      ordered('B', 'Size=Large'),
    );
    expect([made(shop, 'A'), made(shop, 'B')]).toEqual([['2 box #000000'], ['6 lid #000000']]);
  });

  it('asks about a value again once its part has left the product', () => {
    const shop = new OrderShop().do(product({ parts: BOTH, options: [SIZE] }));
    shop.do({ type: 'product.edit', id: 'PD', parts: BOTH.slice(0, 1) }, ordered('A', 'Size=Large'));
    expect(asked(shop)).toEqual(['value Size Large 1']);
  });

  it('is refused if it names a part that the product lacks', () => {
    expect(new OrderShop().refusal(product({ options: [SIZE] }))).toEqual({
      code: 'optionParts',
      params: { name: 'Size' },
    });
  });

  it.each([
    [['Size=Large', 'Shape=Round'], 'no part has both'],
    [['Size=Small', 'Shape=Round', 'Colour=Red', 'Colour=Blue'], 'they contradict each other'],
  ])('waits with %j, since %s', (values) => {
    const shape = { name: 'Shape', kind: 'parts', parts: [0, 1], values: [{ value: 'Round', parts: [0] }] };
    const shop = new OrderShop().do(
      product({ parts: BOTH, options: [SIZE, shape, { name: 'Colour', kind: 'colour' }] }),
    );
    expect(asked(shop.do(ordered('A', ...values)))).toEqual(['combination 1']);
  });
});

describe('questions', () => {
  it('are asked once for each option and value, and never for a combination', () => {
    const shop = new OrderShop().do(product());
    for (const size of ['Small', 'Large'])
      for (const colour of ['Red', 'Silk Gold'])
        shop.do(ordered(size + colour, `Size=${size}`, `Color=${colour}`));
    expect(asked(shop).sort()).toEqual(['option Size 4', 'value Colour Silk Gold 2']);
    expect(openQuestions(shop).map(({ certain }) => certain)).toEqual([false, false]);
    shop.do(
      answer(
        { name: 'Size', kind: 'parts', values: [{ value: 'Small' }] },
        { name: 'Colour', values: [{ value: 'Silk Gold', colour: 'Gold' }] },
      ),
    );
    expect([asked(shop), made(shop, 'SmallSilk Gold')]).toEqual([['value Size Large 2'], ['2 lid Gold']]);
    shop.do(
      answer({ name: 'Size', values: [{ value: 'Large', parts: [{ fileId: BOX, quantity: 1 }] }] }),
      ordered('Z', 'Size=Small'),
    );
    expect([asked(shop), made(shop, 'LargeRed'), made(shop, 'Z')]).toEqual([
      [],
      ['2 box Red'],
      ['2 lid #000000'],
    ]);
  });

  it('ask where each of two colours goes, even if the store gives no names', () => {
    const shop = new OrderShop().do(
      CAT,
      product({ parts: [{ fileId: fileId('cat'), quantity: 1 }] }),
      ordered('A', 'Blue', 'White'),
    );
    expect(asked(shop)).toEqual(['option Option 1 1', 'option Option 2 1']);
    shop.do(
      answer({ name: 'Option 1', kind: 'colour' }, { name: 'Option 2', kind: 'colour', filament: 1 }),
      ordered('B', 'Red', 'Blue'),
    );
    expect([made(shop, 'A'), made(shop, 'B')]).toEqual([['2 cat Blue/White'], ['2 cat Red/Blue']]);
  });

  it("learn a store's other spellings", () => {
    const shop = new OrderShop().do(
      product({ parts: BOTH, options: [SIZE], colours: ['Red'] }),
      ordered('A', 'Größe=L', 'Farbe=Kirsche'),
    );
    shop.do(answer({ name: 'Größe', sameAs: 'Size' }));
    expect(openQuestions(shop)[0]).toMatchObject({
      value: 'L',
      suggestion: { sameAs: 'Large' },
      certain: false,
    });
    shop.do(
      answer(
        { name: 'Size', values: [{ value: 'L', sameAs: 'Large' }] },
        { name: 'Colour', values: [{ value: 'Kirsche', sameAs: 'Red' }] },
      ),
    );
    expect(made(shop, 'A')).toEqual(['2 box Red']);
  });

  it('come back when the answer is undone', () => {
    const shop = new OrderShop().do(product(), ordered('A', 'Pack=Ten'));
    shop.do(answer({ name: 'Pack', kind: 'quantity', values: [{ value: 'Ten', quantity: 10 }] }));
    expect(made(shop, 'A')).toEqual(['20 lid #000000']);
    expect([asked(shop.undo()), shop.openJobs()]).toEqual([['option Pack 1'], []]);
  });

  it('need only a confirmation once the shop has bought the colour', () => {
    const shop = new OrderShop().do(
      product(),
      ordered('A', 'Color=Sunset'),
      spool('G', {}, { colour: 'Sunset' }),
    );
    expect(openQuestions(shop)).toMatchObject([{ type: 'product', suggestion: 'PD', certain: true }]);
    expect(made(shop.do(answer()), 'A')).toEqual(['2 lid Sunset']);
  });

  it('end for every product once a field is said to mean nothing', () => {
    const shop = new OrderShop().do(
      product(),
      product({ id: 'X', sku: 'X' }),
      ordered('A', 'Estimated delivery=3 to 5 days'),
    );
    shop.do({ type: 'store.ignore', option: 'Estimated delivery' });
    shop.do(order('B', [{ sku: 'X', quantity: 1, values: valuesOf(['Estimated delivery=Tomorrow']) }]));
    expect([asked(shop), shop.openJobs().length]).toEqual([[], 2]);
  });

  it.each([
    ['Material=PLA', []],
    ['Material=PETG', ['option Material 1']],
    ['Material=Silk PLA', ['option Material 1']],
    ['Small', ['option Option 1 1']],
  ])('about %s are %j', (value, expected) => {
    expect(
      asked(new OrderShop().do(product({ name: "Cat's small PETG bowl" }), ordered('A', value))),
    ).toEqual(expected);
  });
});

it("replaces a line's parts and colour when its values are edited, and otherwise keeps both", () => {
  const shop = new OrderShop().do(
    product({ parts: BOTH, options: [SIZE] }),
    ordered('A', 'Size=Small', 'Color=Red'),
  );
  const edit = (id: number, ...values: string[]) =>
    shop.do({
      type: 'order.edit',
      id: 'A',
      lines: [{ id, quantity: 3, colour: 'Red', values: valuesOf(values) }],
    });
  expect(edit(1, 'Size=Small', 'Color=Red').order('A').items).toHaveLength(1);
  expect(made(edit(1, 'Size=Large', 'Color=Blue'), 'A')).toEqual(['3 box Blue']);
});
