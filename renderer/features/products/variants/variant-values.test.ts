import { expect, it } from 'vitest';
import { optionsOf } from '#shared/domain/catalogue/configure.ts';
import type { Product } from '#shared/domain/catalogue/schema.ts';
import { OrderShop, product } from '#shared/domain/testing/orders.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { unstockedValues, withShortColours } from '../options/colour-values.ts';
import { parseOptions, storedOptionValues, valueField } from '../options/option-values.ts';
import { parseVariants, storedVariantValues, variantField } from './variant-values.ts';

const PACK = { name: 'Pack', kind: 'quantity', values: [{ value: 'One' }, { value: 'Pair', quantity: 2 }] };
const RED = { option: 'Colour', value: 'Red' };
const PAIR = { option: 'Pack', value: 'Pair' };

function formOf(fields: object = {}) {
  const shop = new OrderShop().do(
    { type: 'part.create', id: 'M', name: 'Magnet', bought: {} },
    product({
      colours: ['Red', 'Blue'],
      options: [PACK],
      boughtParts: [{ part: 'M', quantity: 2 }],
      variants: [
        { values: [RED, PAIR], sku: 'R2', priceCents: 950, boughtParts: [] },
        { values: [PAIR], minimumStock: 0 },
      ],
      ...fields,
    }),
  );
  const stored = shop.products.get('PD') as Product;
  const options = optionsOf(stored);
  const values = {
    stored: '0',
    'bought-M': '2',
    ...storedOptionValues(options),
    ...unstockedValues(stored),
    ...storedVariantValues(options, stored.variants, stored.boughtParts, ','),
  };
  function save(changes: Values = {}) {
    const edited = { ...values, ...changes };
    const { variants } = parseVariants(edited, ['M'], ',');
    shop.do({
      type: 'product.edit',
      id: 'PD',
      variants,
      ...withShortColours(edited, parseOptions(edited, ',').options),
    });
    return shop.products.get('PD');
  }
  return { stored, values, save };
}

it('saves colours and variants as they were', () => {
  const { stored, save } = formOf();
  expect(save()).toEqual(stored);
});

it('keeps a variant whose value is renamed, and drops one whose value is removed', () => {
  const { save } = formOf();
  expect(save({ [valueField('0', '0', 'value')]: 'Pink' })).toMatchObject({
    colours: ['Pink', 'Blue'],
    variants: [{ values: [{ value: 'Pink' }, PAIR], sku: 'R2' }, { minimumStock: 0 }],
  });
  expect(save({ 'option0-values': '1' })?.variants).toMatchObject([{ values: [PAIR] }]);
});

it('does not start to stock a colour that an answer has added', () => {
  const colour = { name: 'Colour', kind: 'colour', values: [{ value: 'Sunset', colour: 'Orange' }] };
  expect(formOf({ minimumStock: 2, options: [colour, PACK] }).save()?.colours).toEqual(['Red', 'Blue']);
});

it.each([
  [variantField('1v1', 'priceCents'), 'free'],
  [variantField('1v1', 'sku'), 'r2'],
])('shows the fault at %s if it is %j', (field, text) => {
  const { issues } = parseVariants({ ...formOf().values, [field]: text }, ['M'], ',');
  expect(issues.map(({ path }) => path[0])).toEqual([field]);
});
