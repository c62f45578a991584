import { expect, it } from 'vitest';
import { formatItem } from '../../attention/messages.ts';
import { orderItems } from '../../attention/orders.ts';
import { personalisedItems } from '../../attention/personalised.ts';
import { openQuestions } from '../../domain/orders/questions.ts';
import { drain } from '../../domain/steps.ts';
import { OrderShop, product } from '../../domain/testing/orders.ts';
import { ENGLISH } from '../../i18n/translator.ts';
import { planFileSteps } from '../import-file.ts';
import { shopifyCsv } from '../testing/order-files.ts';

const text = (name: string, fields: object = {}) => ({ name, kind: 'text', ...fields });

function imported(options: readonly object[], csv: string) {
  const shop = new OrderShop().do(product({ options }), product({ id: 'OTHER', sku: 'OTHER' }));
  const { commands, errors } = drain(planFileSteps('orders', csv, shop));
  expect(errors).toEqual([]);
  shop.do({ type: 'batch', commands });
  const values = () => shop.orders.get('O-0001')?.lines[0]?.values.map(({ value }) => value);
  const today = () =>
    [...orderItems(shop), ...personalisedItems(shop, null)].map((item) => formatItem(ENGLISH, item).detail);
  return { shop, values, today, log: JSON.stringify(commands) };
}

const row = (variations: string, sku = 'LID') =>
  `Order,SKU,Quantity,Variations\n1,${sku},1,"${variations}"\n`;

it.each([
  ['Phone number', '0100 000000'],
  ['Address', '1 Secret Lane'],
  ['E-mail', 'rex@example.com'],
  ['Gift message', 'For Jo'],
  ['Note', 'Be kind'],
])('keeps the text of %s only for the product that asks for it', (name, value) => {
  expect(imported([text(name)], row(`${name}: ${value}`)).values()).toEqual([value]);
  expect(imported([text('Back', { aliases: [name] })], row(`${name}: ${value}`)).values()).toEqual([value]);
  expect(imported([{ name, kind: 'nothing' }], row(`${name}: ${value}`)).log).not.toContain(value);

  const { shop, log, today } = imported([text(name)], row(`${name}: ${value}`, 'OTHER'));
  expect(log).not.toContain(value);
  expect([shop.openJobs(), today()]).toEqual([[], [expect.stringContaining(`Read in the store: ${name}`)]]);
});

it.each(['Phone number', 'Town'])('reads the column %s only for the product that asks for it', (name) => {
  const csv = `Order,SKU,Quantity,${name}\n1,LID,1,0100 000000\n2,OTHER,1,0200 000000\n`;
  const { shop, values, log } = imported([text(name)], csv);
  expect([values(), openQuestions(shop)]).toEqual([['0100 000000'], []]);
  expect(log).not.toContain('0200');
  expect(imported([{ name, kind: 'nothing' }], csv).log).not.toContain('000000');
  const columns = [{ header: name, field: 'note' }];
  expect(drain(planFileSteps('orders', csv, shop, { columns })).errors).toMatchObject([
    { reason: { code: 'personalColumn' } },
  ]);
});

it('reads the column of a choice whose name only sounds like a contact detail', () => {
  const options = [{ name: 'Phone model', kind: 'quantity', values: [{ value: 'Fold', quantity: 2 }] }];
  const { shop } = imported(options, 'Order,SKU,Quantity,Phone model\n1,LID,1,Fold\n');
  expect(shop.openJobs()).toMatchObject([{ parts: 2 }]);
});

it('keeps a choice whose name only sounds like an address', () => {
  const options = [{ name: 'Address plate', kind: 'quantity', values: [{ value: 'Pair', quantity: 2 }] }];
  expect(imported(options, row('Address plate: Pair')).shop.openJobs()).toMatchObject([{ parts: 2 }]);
});

it('does not cut a declared text at a comma', () => {
  const { values } = imported([text('Dog')], row('Dog: Rex, born: May | Colour: Red'));
  expect(values()).toEqual(['Rex, born: May', 'Red']);
});

it('takes a price off a column of its own', () => {
  expect(
    imported([text('Name')], 'Order,SKU,Quantity,Personalisation\n1,LID,1,Ida (+10%)\n').values(),
  ).toEqual(['Ida']);
});

it('says which of two texts it lacks, if the product asks for that only later', () => {
  const { shop, today } = imported([text('Pet name')], row('Pet name: Rex | Phone number: 0100 000000'));
  expect(openQuestions(shop)).toMatchObject([{ option: 'Phone number', suggestion: null }]);
  shop.do({ type: 'product.answer', id: 'PD', options: [{ name: 'Phone number', kind: 'text' }] });
  expect(today()).toEqual([expect.stringContaining('does not have the text for Phone number')]);
});

it('fills in the texts that a product has come to ask for, when the file is imported again', () => {
  const csv = `${row('Pet name: Rex | Phone: 0100 000000')}1,LID,1,Pet name: Bo | Phone: 0200 000000\n`;
  const { shop, today } = imported([text('Pet name')], csv);
  const plan = (file = csv) => drain(planFileSteps('orders', file, shop));
  expect(plan().commands).toEqual([]);
  shop.do({ type: 'product.answer', id: 'PD', options: [{ name: 'Phone', kind: 'text' }] });
  expect(plan(csv.replace('Rex', 'Max').replace('Bo', 'Jo')).commands).toEqual([]);
  shop.do({ type: 'batch', commands: plan().commands });
  expect(shop.orders.get('O-0001')?.lines.map(({ values }) => values.map(({ value }) => value))).toEqual([
    ['Rex', '0100 000000'],
    ['Bo', '0200 000000'],
  ]);
  expect([plan().commands, today().join()]).toEqual([[], expect.not.stringContaining('does not have')]);
});

it('does not give a line the text that a person has typed in for another', () => {
  const csv = `${row('Phone: 0100 000000')}1,LID,1,Phone: 0200 000000\n`;
  const { shop } = imported([], csv);
  shop.do({ type: 'product.answer', id: 'PD', options: [{ name: 'Phone', kind: 'text' }] });
  const values = [{ option: 'Phone', value: '0100 000000' }];
  const lines = [
    { id: 1, quantity: 1, values },
    { id: 2, quantity: 1 },
  ];
  shop.do({ type: 'order.edit', id: 'O-0001', lines });
  shop.do({ type: 'batch', commands: drain(planFileSteps('orders', csv, shop)).commands });
  expect(shop.orders.get('O-0001')?.lines.map((line) => line.values[0]?.value)).toEqual([
    '0100 000000',
    '0200 000000',
  ]);
});

it("asks about a custom item in Shopify's file, which needs no shipping by default", () => {
  const custom = {
    'Lineitem name': 'Custom bracket',
    'Lineitem sku': '',
    'Lineitem requires shipping': 'false',
  };
  const { shop } = imported([], shopifyCsv(custom, { ...custom, 'Lineitem name': 'Gift Card - $25' }));
  expect(openQuestions(shop)).toMatchObject([{ type: 'product', name: 'Custom bracket' }]);
});
