import { expect, it } from 'vitest';
import type { TrayFacts } from '#shared/domain/machines/schema.ts';
import { connect, reportsOf, tray } from '#shared/domain/testing/connected.ts';
import { printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { allOf } from './direct-start.ts';
import { ADD, answerCommand, slotChoices } from './slot-choices.ts';

const pla = (colourHex: string | null) => ({ loaded: true, material: 'PLA', colourHex });
const BLUE = pla('#0000ff');
const of = (id: string, colour: string, more: object = {}) => spool(id, more, { colour, hex: null });

function shopWith(...trays: readonly Partial<TrayFacts>[]) {
  const shop = new ShopFixture().do(printer('P'), connect('P'));
  const machine = {
    toolMapping: 'mapped',
    trays: trays.map((fields, index) => tray(index + 1, fields)),
  } as const;
  return shop.do(reportsOf(shop, 'P').machine(machine));
}
const choices = (shop: ShopFixture) => slotChoices(shop, shop.printer('P'));

it.each([
  ['the spool of that colour', BLUE, [of('T', 'Terracotta'), of('B', 'Blue')], 'B'],
  ['one of two that are alike', BLUE, [of('B', 'Blue'), of('C', 'Blue')], 'B'],
  ['a new spool if none can be it', BLUE, [of('R', 'Red')], ADD],
  ['nothing for an unknown colour', BLUE, [of('T', 'Terracotta')], ''],
  ['nothing among two that differ', BLUE, [of('B', 'Blue'), of('C', 'Blue', { remainingMg: 5_000 })], ''],
  ['nothing if the tray has no colour', pla(null), [of('B', 'Blue')], ''],
])('preselects %s', (_, facts, spools, preselected) => {
  expect(choices(shopWith(facts).do(...spools))).toMatchObject([{ preselected }]);
});

it('does not offer an unknown colour first', () => {
  const [choice] = choices(shopWith(BLUE).do(of('T', 'Terracotta'), of('M', 'Marine Blue')));
  expect(choice?.offered[0]).not.toBe('T');
});

it('settles all trays with one command, and gives no spool to two of them', () => {
  const shop = shopWith(BLUE, BLUE, { loaded: false }, pla('#ff0000')).do(of('B', 'Blue'));
  const commands = choices(shop).map((choice) =>
    answerCommand('P', { ...choice, spool: choice.preselected, material: '', colour: '' }),
  );
  shop.do(allOf(...commands));
  expect(shop.printer('P').loaded).toEqual(['B', 'S-0001', null, 'S-0002']);
  expect(choices(shop)).toEqual([]);
});
