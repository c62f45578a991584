import { expect, it } from 'vitest';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { job, printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { migrate } from './migrate.ts';
import { load, snapshotRecords } from './testing/snapshot-records.ts';

it('keeps what live and archived jobs show, and stores only what their plates do not say', async () => {
  const plate = { fileId: fileId('clip'), plateIndex: 1 };
  const before = new ShopFixture().do(
    printer('P'),
    spool('S'),
    file('clip'),
    { type: 'job.create', id: 'plain', ...plate },
    { type: 'job.create', id: 'typed', ...plate, estimateSeconds: 77, widthMm: 20 },
    { type: 'job.create', id: 'ended', ...plate },
    { type: 'job.cancel', id: 'ended' },
    job('manual', { estimateSeconds: 60 }),
    { type: 'job.start', id: 'plain', printer: 'P', spool: 'S', anyway: true },
  );
  const ids = ['plain', 'typed', 'manual', 'ended'];
  const old = ids.map((id) => ({ ...before.job(id), figures: undefined }));
  const tables = {
    files: [...before.files.values()],
    parts: [...before.parts.values()],
    prints: [{ ...before.print('P-0001'), estimateSeconds: null }],
    jobs: old.slice(0, -1),
  };
  const { shop } = await load(migrate(snapshotRecords(tables, { jobs: old.slice(-1) })));

  const stored = ids.map((id) => shop.jobs.get(id) ?? shop.archive.jobs.get(id));
  expect(stored.map((one) => viewJob(shop, one))).toEqual(ids.map((id) => before.job(id)));
  expect(stored.map((one) => one?.figures)).toEqual([
    plate,
    { ...plate, estimateSeconds: 77, widthMm: 20 },
    { file: 'manual.gcode', estimateSeconds: 60 },
    expect.objectContaining({ ...plate, name: 'clip', file: 'clip', partsPerPlate: 1 }),
  ]);
  expect(stored[3]).not.toHaveProperty('weightMg');
  expect(shop.prints.get('P-0001')?.estimateSeconds).toBe(before.job('plain').estimateSeconds);
});
