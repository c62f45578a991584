import { expect, it } from 'vitest';
import { orderNumberOf } from './number.ts';

it.each([
  ['shopify:#1001', '#1001'],
  ['etsy:3001', '3001'],
  ['shopify:#1001@ST-0002/5512', '#1001'],
  ['PO:77', 'PO:77'],
  [null, 'O-0007'],
])('calls an order with the external id %s %s', (externalId, expected) => {
  expect(orderNumberOf({ id: 'O-0007', externalId })).toBe(expected);
});
