import { describe, expect, it } from 'vitest';
import { keptValues, parseOptions } from '../stores/values.ts';
import { BOX, LID, order, OrderShop, product } from '../testing/orders.ts';
import { buyersTexts } from '../catalogue/option-schema.ts';
import { openQuestions } from './questions.ts';

const NAME = { name: 'Name', kind: 'text' } as const;
const fromEtsy = (id: string, variations: string, quantity = 1) =>
  order(id, [{ sku: 'LID', quantity, priceCents: 900, values: keptValues(parseOptions(variations)) }]);
const asked = (shop: OrderShop) =>
  openQuestions(shop).map((one) => [one.type, 'option' in one ? one.option : '']);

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

describe('a text that lists as many as were ordered', () => {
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
    ['sameOnAll', ['1 Emma, Liam', '1 Emma, Liam']],
  ] as const)('becomes a line for each: %s', (texts, lines) => {
    const shop = ordered('Emma, Liam', 2);
    shop.do({ type: 'order.edit', id: 'A', lines: [{ id: 1, quantity: 2, texts }] });
    expect([linesOf(shop), asked(shop), shop.order('A').price.cents]).toEqual([lines, [], 1_800]);
    expect(new Set(shop.order('A').items.map(({ part }) => part)).size).toBe(2);
  });
});
