import { describe, expect, it } from 'vitest';
import { orderFields } from '#shared/domain/orders/schema.ts';
import { file, fileId, plate } from '#shared/domain/testing/files.ts';
import { part, plateFile } from '#shared/domain/testing/parts.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { formValues } from '../../../components/forms/entity-form.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import {
  addLines,
  lineForPart,
  lineForProduct,
  linesForFile,
  type NewLine,
  removeLine,
  storedLineValues,
} from './lines.ts';
import { attach } from './attachments.ts';
import { addWork, workField } from './work.ts';
import { orderCommand, orderSchema } from './order-schema.ts';

const box = fileId('box');
const clip = fileId('clip');
const bare = fileId('bare');

const createShop = () =>
  new ShopFixture().do(
    file('box', { plates: [plate({ objectCount: 4, partCount: 4 }), plate({ index: 3 })] }),
    file('clip'),
    file('bare', { plates: [plate({ filaments: [] })] }),
    {
      type: 'order.create',
      id: 'O-1',
      customer: 'Ada',
      externalId: '#1',
      lines: [
        { fileId: box, quantity: 8, priceCents: 250 },
        { fileId: clip, quantity: 2, colour: 'Red' },
      ],
    },
  );

/** The form for a new order, or for the one with this id as it is now. */
function openForm(shop: ShopFixture, id?: string) {
  const order = shop.orders.get(id);
  const defaults: Values = {
    ...formValues(orderFields, ',', order ?? null),
    ...storedLineValues(order?.lines ?? [], ','),
  };
  const values = { ...defaults };
  const parse = () => orderSchema(',', shop, id).safeParse(values);
  return {
    set: (changes: Values) => Object.assign(values, changes),
    add: (added: string) =>
      Object.assign(values, addLines(values, linesForFile(shop, shop.files.get(added)!))),
    pick: (line: NewLine) => Object.assign(values, addLines(values, [line])),
    remove: (key: string) => Object.assign(values, removeLine(values, key)),
    invalid: () => parse().error?.issues.map(({ path }) => path.join()) ?? [],
    command: () =>
      orderCommand(parse().data!, (name) => values[name] !== defaults[name], shop.orders.get(id)),
  };
}

describe('a new order', () => {
  it('has a line for each plate, and asks for what a file does not state', () => {
    const shop = createShop();
    const form = openForm(shop);
    expect(form.invalid()).toEqual(['customer', 'add']);
    form.add(box);
    form.add(bare);
    form.set({ customer: 'Grace', 'linen2-priceCents': '1,5' });
    expect(form.invalid()).toEqual(['linen3-material', 'linen3-weightMg']);
    form.set({ 'linen3-material': 'ASA', 'linen3-weightMg': '12,5' });
    expect(shop.do(form.command()).orders.get('O-0001')?.lines).toMatchObject([
      { fileId: box, plateIndex: 1, quantity: 4, priceCents: null },
      { fileId: box, plateIndex: 3, quantity: 1, priceCents: 150 },
      { fileId: bare, material: 'ASA' },
    ]);
    form.add(bare);
    form.set({ 'linen3-weightMg': '', 'linen4-material': 'PLA' });
    expect(form.invalid(), 'the weight is asked for once').toEqual([]);
    expect(shop.job('J-0005')).toMatchObject({ fileId: bare, weightMg: 12_500 });
  });

  it('takes a part in the chosen material, and a dropped plate in its own', () => {
    const shop = new ShopFixture().do(...part('nut', { quantity: 4 }, { model: 'K1C', material: 'PETG' }));
    const form = openForm(shop);
    form.pick(lineForPart(shop, 'nut'));
    form.pick(lineForPart(shop, 'nut'));
    form.add(fileId('nut-K1C'));
    form.set({ customer: 'Grace', 'linen1-quantity': '8', 'linen2-material': 'PETG' });
    expect(shop.do(form.command()).liveJobs()).toMatchObject([
      { part: 'nut', material: 'PLA', copies: 2 },
      { part: 'nut', material: 'PETG', copies: 4 },
      { part: 'nut', material: 'PETG', copies: 1 },
    ]);
  });

  it('follows a part that is merged while the form is open', () => {
    const shop = new ShopFixture().do(...part('nut', {}), plateFile('nut v2'));
    const form = openForm(shop);
    form.pick(lineForPart(shop, 'PT-0002'));
    form.set({ customer: 'Grace' });
    shop.do({ type: 'part.merge', id: 'nut', parts: ['PT-0002'] });
    expect(form.command()).toMatchObject({ lines: [{ part: 'nut' }] });
  });

  it('takes a product in one of its colours', () => {
    const shop = new ShopFixture().do(...part('nut', {}), {
      type: 'product.create',
      id: 'P',
      sku: 'NUT',
      name: 'Nut',
      colours: ['Red', 'Blue'],
      parts: [{ part: 'nut', quantity: 1 }],
    });
    const form = openForm(shop);
    form.pick(lineForProduct(shop.products.get('P')!, ','));
    form.pick(lineForProduct(shop.products.get('P')!, ','));
    form.set({ customer: 'Grace', 'linen2-colour': 'Blue' });
    expect(
      shop
        .do(form.command())
        .liveJobs()
        .map(({ colour }) => colour),
    ).toEqual(['Red', 'Blue']);
  });

  it('keeps nothing of a removed line', () => {
    const form = openForm(createShop());
    form.add(clip);
    form.set({ customer: 'Grace', 'linen1-quantity': 'many', 'linen1-colour': 'Red' });
    form.remove('n1');
    form.add(clip);
    expect(form.command()).toMatchObject({ lines: [{ quantity: 1, colour: null }] });
  });

  it("refuses another order's reference", () => {
    const form = openForm(createShop());
    form.add(clip);
    form.set({ customer: 'Grace', externalId: '#1' });
    expect(form.invalid()).toEqual(['externalId']);
  });
});

describe('an edit', () => {
  it('sends no lines unless one has changed', () => {
    const form = openForm(createShop(), 'O-1');
    form.set({ note: 'Rush' });
    expect(form.command()).toEqual({ type: 'order.edit', id: 'O-1', note: 'Rush' });
  });

  it('keeps what someone else has changed and added meanwhile', () => {
    const shop = createShop();
    const form = openForm(shop, 'O-1');
    const lines = [
      { id: 1, quantity: 12 },
      { id: 2, quantity: 2 },
      { sku: 'MUG', quantity: 5 },
    ];
    shop.do({ type: 'order.edit', id: 'O-1', lines });
    form.set({ 'line1-priceCents': '' });
    form.remove('2');
    expect(shop.do(form.command()).orders.get('O-1')?.lines).toMatchObject([
      { id: 1, quantity: 12, priceCents: null },
      { id: 3, sku: 'MUG', quantity: 5 },
    ]);
  });

  it('is refused only if it changes a line that someone else has removed', () => {
    const shop = createShop();
    const form = openForm(shop, 'O-1');
    shop.do({ type: 'order.edit', id: 'O-1', lines: [{ id: 1, quantity: 8 }] });
    form.set({ 'line1-quantity': '9' });
    expect(shop.refusal(form.command())).toBe('accepted');
    form.set({ 'line2-quantity': '3' });
    expect(shop.refusal(form.command())).toMatchObject({ code: 'noSuchLine' });
  });
});

it('sends the work that was entered, and asks for the amount of each', () => {
  const form = openForm(createShop(), 'O-1');
  form.set(addWork(form.set(addWork({}))));
  form.set({ [workField('0', 'name')]: 'Design' });
  expect(form.invalid()).toEqual([workField('0', 'priceCents')]);
  form.set({ [workField('0', 'priceCents')]: '45,50' });
  expect(form.command()).toEqual({
    type: 'order.edit',
    id: 'O-1',
    work: [{ name: 'Design', priceCents: 4_550 }],
  });
});

it('keeps an attachment that someone else has added meanwhile', () => {
  const mine = { id: fileId('a'), name: 'a, b.pdf' };
  const theirs = { id: fileId('b'), name: 'notes.txt' };
  const shop = createShop();
  const form = openForm(shop, 'O-1');
  form.set(attach({}, mine));
  shop.do(
    { type: 'file.attach', ...theirs, sizeBytes: 1, holder: 'node-1' },
    { type: 'order.edit', id: 'O-1', attachments: [theirs] },
  );
  expect(form.command()).toEqual({ type: 'order.edit', id: 'O-1', attachments: [theirs, mine] });
});
