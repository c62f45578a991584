import { describe, expect, it } from 'vitest';
import { suggestPart } from '#shared/domain/catalogue/suggestions.ts';
import { BOX, LID, order, OrderShop, product } from '#shared/domain/testing/orders.ts';
import { plateFile } from '#shared/domain/testing/parts.ts';
import { spool } from '#shared/domain/testing/shop-fixture.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { allOf } from '../../today/direct-start.ts';
import { detailField, LEAVE_OUT, planAnswers, type Row, suggestedValues } from './plan.ts';

const LID_PART = 'PT-0001';
const BOX_PART = 'PT-0002';

const line = (sku: string, values: Readonly<Record<string, string>> = {}) => ({
  sku,
  quantity: 1,
  values: Object.entries(values).map(([option, value]) => ({ option, value })),
});

function titleOf({ question, variant }: Row): string {
  if (question.type === 'value') return `${question.option}: ${variant ?? question.value}`;
  return question.type === 'product' ? question.sku : question.type === 'option' ? question.option : '?';
}

/** Fills in the form as a person does, by the titles of its questions. */
function formFor(shop: OrderShop) {
  const values: Values = {};
  const plan = () => planAnswers(ENGLISH, shop, values);
  const rows = () => [...plan().items, ...plan().products.flatMap((section) => section.rows)];
  const row = (title: string) =>
    rows().find((candidate) => titleOf(candidate) === title) ?? expect.unreachable(title);
  return {
    plan,
    row,
    titles: () => rows().map(titleOf),
    answer(
      title: string,
      choice: string,
      details: Partial<Record<Parameters<typeof detailField>[1], string>> = {},
    ) {
      const { field } = row(title);
      values[field] = choice;
      for (const [name, text] of Object.entries(details)) values[detailField(field, name as 'part')] = text;
    },
    useAll: () => void Object.assign(values, ...rows().map(suggestedValues)),
    save() {
      expect(plan().issues).toEqual([]);
      shop.do(allOf(...plan().commands));
    },
  };
}

const printed = (shop: OrderShop, id: string) =>
  shop
    .order(id)
    .items.filter(({ wanted }) => wanted > 0)
    .map(({ wanted, name, colour }) => `${wanted} ${name} ${colour ?? ''}`);

it('asks about a new product, its options and their values in one go, and about each once', () => {
  const shop = new OrderShop().do(
    order('A', [
      { ...line('etsy:1', { Size: 'Small', Color: 'Red' }), name: 'Jar, Gift for her', priceCents: 900 },
    ]),
    order('B', [line('etsy:1', { Size: 'Large', Color: 'Ocean' })]),
    order('C', [line('etsy:1', { Size: 'Large', Color: 'Red' })]),
  );
  const form = formFor(shop);
  expect(form.titles()).toEqual(['etsy:1']);
  form.answer('etsy:1', `part/${LID_PART}`);
  expect(form.titles()).toEqual(['etsy:1', 'Size', 'Colour: Ocean']);
  form.answer('Size', 'parts');
  expect(form.titles()).toEqual(['etsy:1', 'Size', 'Size: Small', 'Size: Large', 'Colour: Ocean']);
  form.answer('Size: Small', '', { parts: '0' });
  form.answer('Size: Large', '', { part: BOX_PART, quantity: '2' });
  form.answer('Colour: Ocean', 'in/Ocean');
  form.save();
  expect(['A', 'B', 'C'].map((id) => printed(shop, id))).toEqual([
    ['1 lid Red'],
    ['2 box Ocean'],
    ['2 box Red'],
  ]);
  expect(shop.products.get('PD-0001')).toMatchObject({ name: 'Jar', sku: 'etsy:1' });
  expect(formFor(shop.do(order('D', [line('etsy:1', { Size: 'Small', Color: 'Ocean' })]))).titles()).toEqual(
    [],
  );
});

it("makes one product of the SKUs of a listing's colours, from the part with its name", () => {
  const sold = (sku: string, name: string, Color: string) => ({ ...line(sku, { Color }), name });
  const shop = new OrderShop().do(
    order('A', [
      sold('LID-WHI', 'Lid', 'White'),
      sold('LID-BLK', 'Lid', 'Black'),
      sold('LID-RED', 'Box', 'Red'),
    ]),
  );
  const form = formFor(shop);
  form.useAll();
  form.save();
  expect([...shop.products.values()]).toMatchObject([
    { name: 'Lid', sku: 'LID', aliases: ['LID-WHI', 'LID-BLK'] },
    { name: 'Box', sku: 'LID-RED', aliases: [] },
  ]);
  expect(printed(shop, 'A')).toEqual(['1 lid White', '1 lid Black', '1 box Red']);
});

it("keeps a SKU whole if its ending may stand for the title's word, as RD for Round", () => {
  const shop = new OrderShop().do(order('A', [{ ...line('LID-RD', { Color: 'Red' }), name: 'Lid, round' }]));
  const form = formFor(shop);
  form.useAll();
  form.save();
  expect([...shop.products.values()]).toMatchObject([{ sku: 'LID-RD', aliases: [] }]);
});

it('suggests without choosing, and saves only what was answered', () => {
  const shop = new OrderShop().do(
    product(),
    order('A', [line('LID', { Quantity: 'Pack of 10' })]),
    order('B', [{ ...line('OTHER'), name: 'Lid' }]),
  );
  const form = formFor(shop);
  expect(form.plan()).toMatchObject({ answered: 0, commands: [] });
  expect(form.row('OTHER')).toMatchObject({ chosen: '', suggested: 'product/PD' });
  expect(form.row('Quantity')).toMatchObject({ chosen: '', suggested: 'quantity' });
  form.answer('Quantity', 'quantity');
  expect(form.row('Quantity: Pack of 10')).toMatchObject({ chosen: '', suggested: 'times/10' });
  form.answer('Quantity: Pack of 10', 'times/10');
  form.save();
  expect(printed(shop, 'A')).toEqual(['10 lid #000000']);
  expect(formFor(shop).titles()).toEqual(['OTHER']);
});

describe('two colours', () => {
  const twoColours = (more = {}) => {
    const parts = [LID, BOX].map((fileId) => ({ fileId, quantity: 1 }));
    const values = { 'Lid color': 'Blue', 'Box color': 'White', ...more };
    const shop = new OrderShop().do(product({ parts }), order('A', [line('LID', values)]));
    return { shop, form: formFor(shop) };
  };

  it('must each be given their parts', () => {
    const { shop, form } = twoColours();
    form.answer('Lid color', 'colour');
    form.answer('Box color', 'colour');
    expect(form.plan().issues).toMatchObject([{ params: { reason: 'sameColour' } }]);
    form.answer('Lid color', 'colour', { parts: '0' });
    form.answer('Box color', 'colour', { parts: '1' });
    form.save();
    expect(printed(shop, 'A')).toEqual(['1 lid Blue', '1 box White']);
  });

  it('go to the part that a size puts in the place of theirs', () => {
    const { shop, form } = twoColours({ Size: 'Double' });
    form.answer('Size', 'parts');
    form.answer('Lid color', 'colour', { parts: '0' });
    form.answer('Box color', 'colour', { parts: '1' });
    form.answer('Size: Double', '', { parts: '0', part: BOX_PART, quantity: '2' });
    form.save();
    expect(printed(shop, 'A')).toEqual(['1 lid Blue', '2 box White']);
  });
});

it.each([
  ['', ['Colour: ']],
  ['yes', []],
])('gives a line the value that it lacks, and remembers it if asked to: %j', (remember, later) => {
  const shop = new OrderShop().do(product({ colours: ['Red', 'Blue'] }), order('A', [line('LID')]));
  const form = formFor(shop);
  form.answer('Colour: ', 'same/Blue', { remember });
  form.save();
  expect(printed(shop, 'A')).toEqual(['1 lid Blue']);
  expect(formFor(shop.do(order('B', [line('LID')]))).titles()).toEqual(later);
});

it.each([
  ['a list of colours', { colours: ['Red', 'Blue'] }],
  ['no options', {}],
])('remembers which colour each SKU stands for, in a product with %s', (_, fields) => {
  const lines = [line('LID-R'), line('LID-B')];
  const shop = new OrderShop().do(product(fields), order('A', lines));
  const form = formFor(shop);
  for (const [sku, colour] of Object.entries({ 'LID-R': 'Red', 'LID-B': 'Blue' })) {
    form.answer(sku, 'product/PD', { colour });
    if ('colours' in fields) form.answer(`Colour: ${sku}`, `same/${colour}`);
  }
  form.save();
  shop.do(order('B', lines));
  for (const id of ['A', 'B']) expect(printed(shop, id)).toEqual(['1 lid Red', '1 lid Blue']);
});

it('leaves items out, and cancels an order that has nothing else', () => {
  const shop = new OrderShop().do(
    product(),
    order('A', [line('CARD'), line('LID'), line('WRAP')]),
    order('B', [line('CARD'), line('WRAP')]),
  );
  const form = formFor(shop);
  form.answer('CARD', LEAVE_OUT.always);
  expect(form.plan().cancelled).toEqual([]);
  form.answer('WRAP', LEAVE_OUT.once);
  expect(form.plan().cancelled).toMatchObject([{ id: 'B' }]);
  form.save();
  expect(shop.orders.get('A')?.lines).toMatchObject([{ sku: 'LID' }]);
  expect(shop.order('B').state).toBe('cancelled');
  expect([...shop.settings.values()]).toMatchObject([{ ignoredSkus: ['CARD'] }]);
});

it('ignores a field for every product with one answer', () => {
  const delivery = { 'Estimated delivery': '12 Jan' };
  const shop = new OrderShop().do(
    product(),
    product({ id: 'PD2', sku: 'BOX', parts: [{ fileId: BOX, quantity: 1 }] }),
    order('A', [line('LID', delivery), line('BOX', delivery)]),
  );
  const form = formFor(shop);
  form.answer('Estimated delivery', 'ignore');
  form.save();
  expect(printed(shop, 'A')).toHaveLength(2);
});

it.each([
  ['Color', 'Silk Gold', 'same/Gold'],
  ['Color', 'Silk Silver', 'in/Silver'],
  ['Size', 'Large (15 cm)', 'same/Large'],
  ['Size', 'Large - 15cm', 'same/Large'],
  ['Size', 'Extra Large', undefined],
])('suggests what is near to %s: %s', (option, value, suggested) => {
  const size = { name: 'Size', kind: 'parts', values: [{ value: 'Large', parts: [0] }] };
  const shop = new OrderShop().do(
    spool('S2', {}, { colour: 'Silver' }),
    product({ colours: ['Gold'], options: [size] }),
    order('A', [line('LID', { Size: 'Large', Color: 'Gold', [option]: value })]),
  );
  const rows = formFor(shop)
    .plan()
    .products.flatMap((section) => section.rows);
  expect(rows.map((row) => [row.chosen, row.suggested])).toEqual([['', suggested]]);
});

it.each([
  ['Large', 'Planter large'],
  ['Large (15 cm)', 'Planter large'],
  ['Extra large', 'Planter extra large'],
  ['Medium', undefined],
])("suggests the product's part whose name has the value %s", (value, expected) => {
  const shop = new OrderShop().do(
    ...['Planter extra large', 'Vase large', 'Planter large'].map((name) => plateFile(name)),
    product({ name: 'Round planter' }),
  );
  const sold = shop.products.get('PD') ?? expect.unreachable();
  const part = suggestPart(shop, sold, [...shop.parts.keys()], value);
  expect(shop.parts.get(part)?.name).toBe(expected);
});

it('has suggestions for the questions that follow once all have been used', () => {
  const shop = new OrderShop().do(
    { type: 'part.edit', id: LID_PART, name: 'Lid small' },
    { type: 'part.edit', id: BOX_PART, name: 'Lid large' },
    product(),
    order('A', [line('LID', { Size: 'Small' }), line('LID', { Size: 'Large' })]),
  );
  const form = formFor(shop);
  form.useAll();
  form.useAll();
  form.save();
  expect(printed(shop, 'A')).toEqual(['1 Lid small #000000', '1 Lid large #000000']);
});

it('asks whether a line without a text is plain, and whether a list is one text for each', () => {
  const shop = new OrderShop().do(
    product(),
    order('A', [line('LID', { Personalization: ' ' })]),
    order('B', [{ ...line('LID', { Personalization: 'Emma, Liam' }), quantity: 2 }]),
  );
  const form = formFor(shop);
  form.answer('Personalisation: ', 'plain');
  form.answer('?', 'oneEach');
  form.save();
  expect(shop.openJobs()).toMatchObject([{ order: 'A', part: LID_PART }]);
  expect(shop.order('B').lines.map((orderLine) => orderLine.line.values[0]?.value)).toEqual(['Emma', 'Liam']);
});

it('offers only the whole text for a list of another length, and asks once about "No thanks"', () => {
  const shop = new OrderShop().do(
    product(),
    order('A', [{ ...line('LID', { Personalization: 'Ida, Tom, Max' }), quantity: 4 }]),
    order('B', [line('LID', { Personalization: 'No thanks' })]),
  );
  const rowsFor = (values: Record<string, string>) => planAnswers(ENGLISH, shop, values);
  const [list, declined] = rowsFor({}).products.flatMap(({ rows }) => rows);
  expect(list?.choices.map(({ id }) => id)).toEqual(['sameOnAll']);
  shop.do(...rowsFor({ [list!.field]: 'sameOnAll', [declined!.field]: 'plain' }).commands);
  expect(shop.openJobs()).toMatchObject([{ order: 'B', part: LID_PART }]);
  expect(shop.order('A').items).toMatchObject([{ wanted: 4 }]);
});
