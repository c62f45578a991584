import { expect, it } from 'vitest';
import { migrated, oldFile } from '../testing/migrated.ts';
import { TO_FORMAT_13 } from './migration.ts';

it('has only the projects among the files read again', () => {
  const mesh = { sizeMm: [30, 20, 10], triangles: 12, isOpen: false };
  const files = [
    { ...oldFile('a'), plates: [], format: '3mf', mesh },
    { ...oldFile('b'), plates: [], format: 'stl', mesh },
    { ...oldFile('c'), format: '3mf' },
  ];
  const rows = migrated(TO_FORMAT_13, { files }).rows('files');
  expect(rows.map((file) => file['mesh'])).toEqual([{ ...mesh, loses: 'unread' }, mesh, null]);
});
