import { expect, it } from 'vitest';
import { usageQuestions } from '../../../../shared/domain/prints/questions.ts';
import { CONNECTED_SETUP, fileJob, reportsOf } from '../../../../shared/domain/testing/connected.ts';
import { ShopFixture } from '../../../../shared/domain/testing/shop-fixture.ts';
import { withUsageChecked } from './usage-checked.ts';

it('does not ask again for an estimate that a person has accepted with the failure', () => {
  const fail = (shop: ShopFixture, isChecked: boolean) => {
    shop.do(...CONNECTED_SETUP, fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
    for (const state of ['starting', 'printing', 'unknown'] as const)
      shop.do(reportsOf(shop, 'P1').advance(state));
    const materials = [{ tool: 0, usedMg: 6_400, estimated: true }];
    const ending = { type: 'job.fail', id: 'J', materials } as const;
    return shop.do(isChecked ? withUsageChecked(shop.print('P-0001'), ending) : ending).print('P-0001');
  };
  expect(usageQuestions(fail(new ShopFixture(), false))).toEqual(['amount']);
  const checked = fail(new ShopFixture(), true);
  expect(usageQuestions(checked)).toEqual([]);
  expect(checked.usage).toMatchObject([{ usedMg: 6_400, source: 'estimated' }]);
});
