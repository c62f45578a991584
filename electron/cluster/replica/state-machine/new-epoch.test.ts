import { expect, it } from 'vitest';
import { connectDetector } from '#shared/domain/testing/detector.ts';
import { token, user } from '#shared/domain/testing/people.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { holdAccessChanges } from './new-epoch.ts';

it.each([
  ['someone who signs in', [user('Ada', 'admin')], true],
  ['a token', [token('Slicer', 'slicer')], true],
  ['a failure detector', [connectDetector()], true],
  ['only a name', [{ ...user('Ada', 'admin'), passwordHash: null }], false],
  ['nobody', [], false],
])('knows whether a backup with %s needs a review', (_, commands, isHeld) => {
  expect(holdAccessChanges(new ShopFixture().do(...commands))).toMatchObject(
    isHeld ? [{ entity: { accessHeld: true } }] : [],
  );
});
