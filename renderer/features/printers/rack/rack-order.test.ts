import { expect, it } from 'vitest';
import { aPrinter, table } from '../../../test/support/records.ts';
import { inRackOrder, placeAfterKey } from './rack-order.ts';

const printer = (id: string, group: string, retired = false) => aPrinter({ id, name: id, group, retired });
const printers = table(
  printer('A-1', ''),
  printer('B-10', 'Rack 1'),
  printer('B-2', 'Rack 1'),
  printer('A-2', 'Rack 2'),
  printer('Old', 'Rack 1', true),
);
const order = (...placed: string[]) => inRackOrder(printers, placed).map(({ id }) => id);

it('goes by group and name until someone arranges the printers', () => {
  expect(order()).toEqual(['B-2', 'B-10', 'A-2', 'A-1', 'Old']);
});

it('puts a new printer after the arranged ones, and ignores an id that is gone', () => {
  expect(order('Old', 'A-1', 'gone', 'B-10')).toEqual(['A-1', 'B-10', 'B-2', 'A-2', 'Old']);
});

it.each([
  ['ArrowLeft', 0, 0],
  ['ArrowRight', 3, 4],
  ['ArrowUp', 2, 2],
  ['ArrowUp', 5, 1],
  ['ArrowDown', 1, 5],
  ['ArrowDown', 7, 9],
  ['Home', 7, 0],
  ['End', 0, 9],
  ['Tab', 0, null],
])('%s leads from place %i to %s, among ten in four columns', (key, from, to) => {
  expect(placeAfterKey(key, from, 4, 10)).toBe(to);
});
