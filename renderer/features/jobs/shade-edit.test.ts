import { expect, it } from 'vitest';
import { formatBlocker } from '#shared/contract/blocker-messages.ts';
import { Allocation } from '#shared/domain/jobs/allocation.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { shadeEdit } from './shade-edit.ts';

function shopWith(wanted: string) {
  const shop = new ShopFixture();
  for (const [colour, hex] of [
    ['Army Blue', '#3f5b7b'],
    ['Red', '#ff0000'],
  ] as const) {
    const product = { material: 'PLA', colour, hex };
    shop.do({ type: 'spool.create', filament: { product }, totalMg: 1_000_000, remainingMg: 1_000_000 });
  }
  const materials = [wanted, '#ff0000'].map((colour) => ({ material: 'PLA', colour, weightMg: 41_000 }));
  shop.do({ type: 'job.create', id: 'J', file: 'sign.gcode', materials });
  const job = () => shop.jobs.get('J') ?? expect.unreachable();
  return { shop, job, shortfalls: () => new Allocation(shop).shortfalls(job()) };
}

it('says that only the shade differs, and prints in the shop’s own once that is chosen', () => {
  const { shop, job, shortfalls } = shopWith('#0000ff');
  expect(
    shortfalls().map((shortfall) => formatBlocker(ENGLISH, { code: 'shortfall', ...shortfall })),
  ).toEqual(['needs another shade of PLA Blue than your Army Blue']);
  shop.do(shadeEdit(job(), { colour: '#0000ff', shade: 'Army Blue' }));
  expect(shortfalls()).toEqual([]);
  expect(job().materials).toMatchObject([
    { colour: 'Army Blue', colourRequired: true },
    { colour: '#ff0000', colourRequired: true },
  ]);
});

it('offers no other colour as a shade', () => {
  expect(shopWith('#00ff00').shortfalls()).toEqual([{ material: 'PLA', colour: '#00ff00', shortMg: 41_000 }]);
});
