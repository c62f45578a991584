import { expect, it } from 'vitest';
import { ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { codeOf, findSpool } from './codes.ts';

const IDS = ['S-0001', 'S-0002', 'S-SM-2', 'Grün 1', '7', 'abc', 'ABC'];
const shop = new ShopFixture().do(...IDS.map((id) => spool(id)));

it.each(IDS)('gives %s a code that a scanner can type, and finds it again', (id) => {
  const code = codeOf(shop.spool(id));
  expect(code).toMatch(/^[!-~]{3,}$/);
  expect(findSpool(shop.spools, code)?.id).toBe(id);
});

it.each([
  ['s-0001', 'S-0001'],
  ['WEB+SPOOLMAN:S-1', 'S-0001'],
  ['web+spoolman:s-2', 'S-SM-2'],
  ['http://pi.local:7912/spool/show/2', 'S-SM-2'],
  ['web+spoolman:f-1', undefined],
  ['web+spoolman:s-3', undefined],
])('resolves %s to %s', (code, id) => {
  expect(findSpool(shop.spools, code)?.id).toBe(id);
});
