import { expect, it } from 'vitest';
import { ShopFixture } from '../testing/shop-fixture.ts';

it('logs who confirmed a clock', () => {
  const { archive } = new ShopFixture().do({ type: 'clock.confirm' });
  expect(archive.activity.at(0)).toMatchObject({ action: 'clock.confirm', operator: 'Ada', changes: [] });
});
