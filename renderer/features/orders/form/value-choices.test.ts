import { expect, it } from 'vitest';
import { toOption } from '#shared/domain/catalogue/option-input.ts';
import { choicesOf } from './value-choices.ts';

const IN_STOCK = ['Blue', 'Gold'];
const offered = (kind: 'colour' | 'parts', ...values: string[]) =>
  choicesOf(toOption({ name: 'Option', kind, values: values.map((value) => ({ value })) }), IN_STOCK);

it("keeps offering the shop's colours once a store's colour has been explained", () => {
  expect(offered('colour')).toEqual(['Blue', 'Gold']);
  expect(offered('colour', 'Silk Gold')).toEqual(['Silk Gold', 'Blue', 'Gold']);
});

it('offers a listed colour once, however it is spelt', () => {
  expect(offered('colour', 'gold')).toEqual(['gold', 'Blue']);
});

it('offers only the listed values of another kind of option', () => {
  expect(offered('parts', 'Large')).toEqual(['Large']);
});

it('keeps the main colour to those that the product is sold in', () => {
  const main = toOption({ name: 'Colour', kind: 'colour', values: [{ value: 'Red' }] });
  expect(choicesOf(main, IN_STOCK, ['Red'])).toEqual(['Red']);
  expect(choicesOf({ ...main, filament: 1 }, IN_STOCK, ['Red'])).toEqual(['Red', 'Blue', 'Gold']);
});
