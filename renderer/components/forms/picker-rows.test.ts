import { expect, it } from 'vitest';
import { pickerRows } from './picker-rows.ts';

const OPTIONS = [
  { value: 'S-10', title: 'PLA Grün', detail: 'Shelf A · S-10' },
  { value: 'S-1', title: 'PLA Grün', detail: 'Shelf A · S-1' },
  { value: 'S-2', title: 'PETG Red', detail: 'Shelf A · S-2' },
];
const rows = (search: string) => pickerRows(OPTIONS, search).map(({ value }) => value);

it('finds words in any order, without accents, and an exact id first', () => {
  expect(rows('shelf grun')).toEqual(['S-10', 'S-1']);
  expect(rows('s-1 ')).toEqual(['S-1', 'S-10']);
});
