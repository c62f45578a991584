import { expect, it } from 'vitest';
import type { SingleInput } from '#shared/domain/commands.ts';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import { CONNECTED_SETUP, fileJob, reportsOf } from '#shared/domain/testing/connected.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { usageCheck } from './usage-checked.ts';

const ID = 'P-0001';
const FAIL: SingleInput = {
  type: 'job.fail',
  id: 'J',
  materials: [{ tool: 0, usedMg: 6_400, estimated: true }],
};

function unknownOutcome() {
  const shop = new ShopFixture().do(...CONNECTED_SETUP, fileJob('J'));
  shop.do({ type: 'job.start', id: 'J', printer: 'P1' });
  for (const state of ['starting', 'printing', 'unknown'] as const)
    shop.do(reportsOf(shop, 'P1').advance(state));
  return shop;
}

it('does not ask again for an estimate that a person has accepted with the failure', () => {
  expect(usageQuestions(unknownOutcome().do(FAIL).print(ID))).toEqual(['amount']);
  const shop = unknownOutcome();
  const checked = shop.do(FAIL, usageCheck(shop.print(ID))!).print(ID);
  expect(usageQuestions(checked)).toEqual([]);
  expect(checked.usage).toMatchObject([{ usedMg: 6_400, source: 'estimated' }]);
});

it('leaves a print to be checked if its spool is not known', () => {
  const print = unknownOutcome().print(ID);
  const materials = print.materials.map((material) => ({ ...material, spool: '' }));
  expect(usageCheck({ ...print, materials })).toBeNull();
});
