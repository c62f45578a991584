import { expect, it } from 'vitest';
import { migrated, oldFile, on, partPlate } from '../testing/migrated.ts';
import { TO_FORMAT_13 } from './migration.ts';

it('stores only the figures of live and archived jobs that their plates do not say', () => {
  const figures = { ...on('clip'), name: 'Clip', file: 'clip', printerModel: 'MK4S', nozzleUm: 400 };
  const job = { ...figures, part: 'clip', estimateSeconds: 3_600, weightMg: 100_000 };
  const shop = migrated(
    TO_FORMAT_13,
    {
      files: [oldFile('clip')],
      parts: [{ id: 'clip', name: 'Clip', plates: [partPlate('clip')] }],
      prints: [{ id: 'P', job: 'plain', endedAt: null, materials: [] }],
      jobs: [
        { ...job, id: 'plain' },
        { ...job, id: 'typed', estimateSeconds: 77, widthMm: 20 },
        { id: 'manual', file: 'manual.gcode', estimateSeconds: 60 },
      ],
    },
    { jobs: [{ ...job, id: 'ended', completedAt: 1 }] },
  );
  expect(['plain', 'typed', 'manual', 'ended'].map((id) => shop.get('jobs', id)?.['figures'])).toEqual([
    on('clip'),
    { ...on('clip'), estimateSeconds: 77, widthMm: 20 },
    { file: 'manual.gcode', estimateSeconds: 60 },
    { ...figures, estimateSeconds: 3_600, partsPerPlate: 1, widthMm: null, depthMm: null, heightMm: null },
  ]);
  for (const field of ['weightMg', 'file']) expect(shop.get('jobs', 'ended')).not.toHaveProperty(field);
  expect(shop.get('prints', 'P')?.['estimateSeconds']).toBe(3_600);
});
