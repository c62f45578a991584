import { describe, expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import { keptValues, parseOptions } from '../stores/values.ts';
import { BOX, LID, order, OrderShop, product } from '../testing/orders.ts';
import { buyersTexts } from '../catalogue/option-schema.ts';
import { openQuestions } from './questions.ts';

const NAME = { name: 'Name', kind: 'text' } as const;
const fromEtsy = (id: string, variations: string, quantity = 1) =>
  order(id, [{ sku: 'LID', quantity, priceCents: 900, values: keptValues(parseOptions(variations)) }]);
const asked = (shop: OrderShop) =>
  openQuestions(shop).map((question) => [question.type, 'option' in question ? question.option : '']);

describe('a line without the text', () => {
  it.each([
    ['Personalization:', [], 'Personalisation'],
    ['Personalization: ', [NAME], 'Name'],
    ['Personalization:Not requested on this item.', [NAME], 'Name'],
    ['', [NAME], 'Name'],
  ])('waits until its product is said to be sold plain too: %j', (variations, options, name) => {
    const shop = new OrderShop().do(product({ options }), fromEtsy('A', variations));
    expect([shop.openJobs(), asked(shop)]).toEqual([[], [['value', name]]]);
    shop.do({ type: 'product.answer', id: 'PD', options: [{ name, values: [{ value: '' }] }] });
    shop.do(fromEtsy('B', variations), fromEtsy('C', 'Personalization:Jo'));
    expect([shop.openJobs().map((job) => [job.order, job.part]), asked(shop)]).toEqual([
      [
        ['A', 'PT-0001'],
        ['B', 'PT-0001'],
      ],
      [],
    ]);
  });

  it('is plain if the buyer has declined a text that the product does not list', () => {
    const shop = new OrderShop().do(product(), fromEtsy('A', 'Personalization:Not requested on this item.'));
    expect(shop.openJobs()).toHaveLength(1);
  });

  it('is not plain if it has a text that was not kept', () => {
    const options = [{ ...NAME, name: 'Personalisation', values: [{ value: '' }] }];
    const values = [{ option: 'Personalisation', value: '' }];
    const shop = new OrderShop().do(product({ options }), order('A', [{ sku: 'LID', quantity: 1, values }]));
    expect(shop.openJobs()).toEqual([]);
  });

  it('needs none for a part that is not made, nor a second one', () => {
    const parts = [LID, BOX].map((fileId) => ({ fileId, quantity: 1 }));
    const values = ['Plain', 'Named'].map((value, position) => ({ value, parts: [position] }));
    const options = [
      { name: 'Style', kind: 'parts', values },
      { ...NAME, parts: [1] },
      { ...NAME, name: 'Back text', parts: [1] },
    ];
    const shop = new OrderShop().do(product({ parts, options }));
    expect(asked(shop.do(fromEtsy('A', 'Style:Plain'), fromEtsy('B', 'Style:Named,Name:Jo')))).toEqual([]);
  });
});

describe('a text that may be a list', () => {
  const ordered = (text: string, quantity: number) =>
    new OrderShop().do(product(), fromEtsy('A', `Personalization:${text}`, quantity));
  const linesOf = (shop: OrderShop) =>
    shop.order('A').lines.map(({ line }) => `${line.quantity} ${buyersTexts(line)[0]?.value}`);

  it.each([
    ['Emma, Liam', 2, true],
    ['Emma & Liam', 2, true],
    ['Emma\nLiam\nNoah', 3, true],
    ['Emma, Liam and Noah', 3, true],
    ['Emma & Tom, Liam & Jo', 2, true],
    ['Emma, Liam', 1, false],
    ['Acme, Inc.', 50, false],
    ['Emma May', 2, false],
  ])('%j for %i is a question: %s', (text, quantity, isAsked) => {
    const shop = ordered(text, quantity);
    expect([asked(shop).length, shop.order('A').items.length]).toEqual(isAsked ? [1, 0] : [0, 1]);
  });

  it.each([
    ['oneEach', ['1 Emma', '1 Liam']],
    ['sameOnAll', ['2 Emma, Liam']],
  ] as const)('is shared as a person says: %s', (texts, lines) => {
    const shop = ordered('Emma, Liam', 2);
    shop.do({ type: 'order.edit', id: 'A', lines: [{ id: 1, quantity: 2, texts }] });
    expect([linesOf(shop), asked(shop), shop.order('A').price.cents]).toEqual([lines, [], 1_800]);
    expect(new Set(shop.order('A').items.map(({ part }) => part)).size).toBe(lines.length);
  });

  it('cannot be one for each if it lists three for four, until it is corrected', () => {
    const shop = ordered('1. Ida 2. Tom 3. Max', 4);
    const share = (id: number): CommandInput => ({
      type: 'order.edit',
      id: 'A',
      lines: [{ id, quantity: 4, texts: 'oneEach' }],
    });
    expect(shop.refusal(share(1))).toEqual({ code: 'textCount', params: { entries: 3, quantity: 4 } });
    const values = [{ option: 'Personalization', value: '1. Ida 2. Tom 3. Max 4. Ida' }];
    shop.do({ type: 'order.edit', id: 'A', lines: [{ id: 1, quantity: 4, values }] }, share(2));
    expect(linesOf(shop)).toEqual(['1 Ida', '1 Tom', '1 Max', '1 Ida']);
  });

  it('stays answered when its colour is changed, but not when it is typed anew', () => {
    const shop = ordered('Thank you, Jo', 50);
    const edit = (id: number, fields: object) =>
      shop.do({ type: 'order.edit', id: 'A', lines: [{ id, quantity: 50, ...fields }] });
    edit(1, { texts: 'sameOnAll' });
    expect(asked(edit(1, { colour: 'Red' }))).toEqual([]);
    expect(asked(edit(2, { values: [{ option: 'Personalization', value: 'Ida, Tom' }] }))).toEqual([
      ['texts', ''],
    ]);
  });
});

describe('a text that may decline an engraving', () => {
  const ordered = () =>
    new OrderShop().do(
      product({ options: [{ ...NAME, name: 'Engraving' }] }),
      order('A', [
        {
          sku: 'LID',
          quantity: 1,
          values: keptValues(
            parseOptions('Engraving:No'),
            (values) => new Map(values.map((given) => [given, 'text'])),
          ),
        },
      ]),
    );

  it('is printed if a person says so', () => {
    const shop = ordered();
    expect(asked(shop)).toEqual([['declined', 'Engraving']]);
    shop.do({ type: 'order.edit', id: 'A', lines: [{ id: 1, quantity: 1, texts: 'sameOnAll' }] });
    expect([asked(shop), shop.order('A').lines[0]?.line.values]).toEqual([
      [],
      [{ option: 'Engraving', value: 'No', isText: true }],
    ]);
  });

  it('is none once the product is sold plain too', () => {
    const shop = ordered().do({
      type: 'product.answer',
      id: 'PD',
      options: [{ name: 'Engraving', values: [{ value: '' }] }],
    });
    expect(shop.openJobs()).toMatchObject([{ part: 'PT-0001' }]);
  });
});

it.each([
  ['Lid, Box', 2],
  ['Box\nLid', 2],
  ['Lid, Strap', 0],
])('reads %j as ticked boxes only if the product knows each', (value, jobs) => {
  const parts = [LID, BOX].map((fileId) => ({ fileId, quantity: 1 }));
  const values = ['Lid', 'Box'].map((name, position) => ({ value: name, parts: [position] }));
  const shop = new OrderShop().do(
    product({ parts, options: [{ name: 'Extras', kind: 'parts', values }] }),
    order('A', [{ sku: 'LID', quantity: 1, values: [{ option: 'Extras', value }] }]),
  );
  expect([shop.openJobs().length, asked(shop).length]).toEqual([jobs, jobs === 0 ? 1 : 0]);
});
