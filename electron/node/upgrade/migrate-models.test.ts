import { expect, it } from 'vitest';
import { fileRecord, NO_SLICER } from '#shared/domain/testing/files.ts';
import { migrate } from './migrate.ts';
import { load, snapshotRecords } from './testing/snapshot-records.ts';

it('has only the projects among the files read again', async () => {
  const mesh = { sizeMm: [30, 20, 10], triangles: 12, isOpen: false };
  const files = [
    fileRecord('a', { ...NO_SLICER, format: '3mf', mesh }),
    fileRecord('b', { ...NO_SLICER, format: 'stl', mesh }),
    fileRecord('c', { format: '3mf' }),
  ];
  const { shop } = await load(migrate(snapshotRecords({ files })));
  expect([...shop.files.values()].map((file) => file.mesh)).toEqual([
    { ...mesh, loses: 'unread' },
    mesh,
    null,
  ]);
});
