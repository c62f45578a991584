import { expect, it } from 'vitest';
import { pickerRows } from './picker-rows.ts';

const OPTIONS = [
  { value: 'S-10', title: 'PLA Grün', detail: 'Shelf A · S-10', group: 'green' },
  { value: 'S-1', title: 'PLA Grün', detail: 'Shelf A · S-1', group: 'green' },
  { value: 'S-2', title: 'PETG Red', detail: 'Shelf A · S-2' },
];
const rows = (search: string, chosen = '') =>
  pickerRows(OPTIONS, search, chosen).map(({ option, count }) => `${count} ${option.value}`);

it('gives identical options one row, which stands for the chosen one', () => {
  expect(rows('')).toEqual(['2 S-10', '1 S-2']);
  expect(rows('', 'S-1')).toEqual(['2 S-1', '1 S-2']);
});

it('finds words in any order, without accents, and an exact id first', () => {
  expect(rows('shelf grun')).toEqual(['2 S-10']);
  expect(rows('s-1 ')).toEqual(['1 S-1', '1 S-10']);
});
