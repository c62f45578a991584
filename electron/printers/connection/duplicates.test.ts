import { expect, it } from 'vitest';
import { type Marks, NO_MARKS } from '#shared/domain/machines/schema.ts';
import { connect, reportsOf } from '#shared/domain/testing/connected.ts';
import { printer, ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { moonraker } from '#shared/drivers/moonraker.ts';
import { findDuplicate } from './duplicates.ts';

const HOSTS: Partial<Record<string, string>> = { 'lefty.local': '10.0.0.5' };
const ports = { addressesOf: (host: string) => Promise.resolve([HOSTS[host] ?? host]) };
const PI = { name: 'voron', board: '1', macs: ['b8:27:eb:00:00:01'], instance: 'one.cfg' };
const BARE = { name: 'voron' };
const K1 = { name: 'K1C-34E2' };
const K1_STOCK = { ...K1, board: K1.name, macs: ['FCEE280034E2'] };

function withLefty(marks: Partial<Marks>) {
  const shop = new ShopFixture().do(printer('Lefty'), connect('Lefty', { url: 'lefty.local' }));
  return shop.do(reportsOf(shop, 'Lefty').identify({ identity: 'card', marks: { ...NO_MARKS, ...marks } }));
}

const answerAt = (url: string, marks: Partial<Marks>, kind = 'moonraker') => ({
  kind,
  traits: moonraker.traits,
  url: `http://${url}`,
  identity: 'card',
  marks: { ...NO_MARKS, ...marks },
});

it.each<[string, Partial<Marks>, ReturnType<typeof answerAt>, boolean]>([
  ['its address for its name', BARE, answerAt('10.0.0.5', BARE), true],
  ['the port behind its proxy', BARE, answerAt('10.0.0.5:7125', BARE), true],
  ['its other network interface', PI, answerAt('10.0.1.9', PI), true],
  ['its other protocol', PI, answerAt('10.0.0.5', { macs: ['B827EB000001'] }, 'creality'), true],
  [
    'its other protocol, if it names no network interface',
    K1,
    answerAt('10.0.0.5', K1_STOCK, 'creality'),
    true,
  ],
  ['a namesake with another protocol elsewhere', K1, answerAt('10.0.0.6', K1_STOCK, 'creality'), false],
  [
    'another printer that has been given its address',
    BARE,
    answerAt('10.0.0.5', K1_STOCK, 'creality'),
    false,
  ],
  ['another server on its computer', BARE, answerAt('10.0.0.5:5000', BARE, 'octoprint'), false],
  ['a clone on another board', PI, answerAt('10.0.0.6', { ...PI, board: '2', macs: ['other'] }), false],
  ['a clone that says nothing of its board', BARE, answerAt('10.0.0.6', BARE), false],
  ['a second printer on its computer', PI, answerAt('10.0.0.5:7126', { ...PI, instance: 'two.cfg' }), false],
])('judges %s', async (_, marks, answer, isSame) => {
  const found = await findDuplicate(ports, [...withLefty(marks).printers.values()], undefined, answer);
  expect(found?.id).toBe(isSame ? 'Lefty' : undefined);
});

it('leaves a printer that was added twice to its older record', async () => {
  const shop = withLefty(BARE)
    .advance(1_000)
    .do(printer('Again'), connect('Again', { url: '10.0.0.5' }));
  shop.do(reportsOf(shop, 'Again').identify({ identity: 'card' }));
  const find = (id: string, url: string) =>
    findDuplicate(ports, [...shop.printers.values()], shop.printer(id), answerAt(url, BARE));
  expect([await find('Lefty', 'lefty.local'), (await find('Again', '10.0.0.5'))?.id]).toEqual([
    undefined,
    'Lefty',
  ]);
});

it('refuses the second of two records that meet the same board at once', () => {
  const shop = withLefty(PI).do(printer('Again'), connect('Again', { url: '10.0.1.9' }));
  const identify = reportsOf(shop, 'Again').identify({ identity: 'card', marks: PI });
  expect(shop.refusal(identify)).toEqual({ code: 'duplicatePrinter', params: { printer: 'Lefty' } });
});
