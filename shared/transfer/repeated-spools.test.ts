import { expect, it } from 'vitest';
import { Tables } from '../domain/state/tables.ts';
import { importCsv, planCsv } from './testing/import-csv.ts';

const shelf = (...rows: string[]) => ['Material,Colour,Remaining (g),Location', ...rows].join('\n');
const SHELF = shelf('PLA,Red,1000,A', 'PLA,Red,420,A', 'PLA,Red,420,A');

function stocked(): Tables {
  const shop = new Tables();
  expect(importCsv('spools', SHELF, shop).creates).toHaveLength(3);
  return shop;
}

it('asks before a table without IDs adds its partly used spools a second time', () => {
  const shop = stocked();
  const reason = { code: 'repeatedSpool', params: { id: 'S-0003' } };
  expect(planCsv('spools', SHELF, shop)).toMatchObject({
    commands: [],
    errors: [
      { line: 3, reason },
      { line: 4, reason },
    ],
  });
  const confirmed = planCsv('spools', SHELF, shop, { repeats: 'confirmed' });
  expect([confirmed.errors.length, confirmed.creates.length]).toEqual([0, 3]);
});

it.each([
  ['a delivery of full spools', 'PLA,Red,1000,A'],
  ['another weight', 'PLA,Red,421,A'],
  ['another colour', 'PLA,Blue,420,A'],
  ['another place', 'PLA,Red,420,B'],
])('does not ask about %s', (_, row) => {
  expect(planCsv('spools', shelf(row), stocked()).errors).toEqual([]);
});
