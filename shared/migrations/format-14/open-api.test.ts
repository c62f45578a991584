import { expect, it } from 'vitest';
import { migrated } from '../testing/migrated.ts';
import { TO_FORMAT_14 } from './migration.ts';

it.each([
  ['never saved a setting', [], true],
  ['saved another setting', [{ id: 'shop', currency: 'USD' }], true],
  ['turned it off', [{ id: 'shop', v1Enabled: false }], false],
])('keeps /api/v1 as it was in a shop that %s', (_, settings, v1Enabled) => {
  expect(migrated(TO_FORMAT_14, { settings }).rows('settings')).toMatchObject([{ id: 'shop', v1Enabled }]);
});
