import { expect, it } from 'vitest';
import type { Fields } from '../old-shop.ts';
import { migrated, oldFile } from '../testing/migrated.ts';
import { TO_FORMAT_14 } from './migration.ts';

it.each([
  ['Bambu Lab H2C', { side: 'right' }, true],
  ['Bambu Lab H2C', {}, true],
  ['Bambu Lab H2C', { side: 'right', hotend: { group: 1 } }, undefined],
  ['Bambu Lab H2C', { side: 'left' }, undefined],
  ['Bambu Lab H2D', { side: 'right' }, undefined],
])('marks a plate for the %s with %j as unread: %s', (printerModel, filament, isUnread) => {
  const plates = [{ index: 1, filaments: [{ tool: 0, ...filament }] }];
  const files = [{ ...oldFile('a'), format: '3mf', printerModel, plates }];
  const [plate] = migrated(TO_FORMAT_14, { files }).get('files', 'a')?.['plates'] as Fields[];
  expect(plate?.['hotendsUnread']).toBe(isUnread);
});
