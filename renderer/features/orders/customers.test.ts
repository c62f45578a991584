import { expect, it } from 'vitest';
import { knownSpelling, suggestCustomers } from './customers.ts';

const table = (...names: string[]) => new Map(names.map((customer, n) => [String(n), { customer }]));
const shop = { orders: table('Zed Ltd', 'Mazed'), jobs: table('', 'ZED LTD.', 'Ada') };

it('suggests the customers of orders and jobs once each', () => {
  expect(suggestCustomers(shop, '', 9)).toEqual(['Mazed', 'Zed Ltd', 'Ada']);
  expect(suggestCustomers(shop, 'zed', 9)).toEqual(['Zed Ltd', 'Mazed']);
});

it('uses the known spelling, unless the record is being corrected', () => {
  expect(knownSpelling(shop, 'zed ltd.')).toBe('Zed Ltd');
  expect(knownSpelling(shop, 'ada', 'Zed Ltd')).toBe('Ada');
  expect(knownSpelling(shop, 'Zed Ltd.', 'Zed Ltd')).toBe('Zed Ltd.');
  expect(knownSpelling(shop, 'Zed GmbH')).toBe('Zed GmbH');
});
