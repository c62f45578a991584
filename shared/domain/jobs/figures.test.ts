import { expect, it } from 'vitest';
import { estimateOf } from '../prints/duration.ts';
import { file, fileId } from '../testing/files.ts';
import { printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { jobFields } from './schema.ts';

const PLATE = { fileId: fileId('clip'), plateIndex: 1 };

const queued = (fields: object = {}) =>
  new ShopFixture().do(printer('P'), spool('S'), file('clip'), {
    type: 'job.create',
    id: 'J',
    ...PLATE,
    ...fields,
  });

const started = () => queued().do({ type: 'job.start', id: 'J', printer: 'P', spool: 'S', anyway: true });

it('stores the request, and none of the figures that its plate gives', () => {
  const stored = queued().jobs.get('J');
  expect(Object.keys(stored ?? {})).toEqual(Object.keys(jobFields));
  expect(stored?.figures).toEqual(PLATE);
});

it("shows a file's new name without changing the job", () => {
  const shop = queued();
  const stored = shop.jobs.get('J');
  shop.do({ type: 'file.edit', id: PLATE.fileId, name: 'peg.gcode' });
  expect(shop.job('J').file).toBe('peg.gcode');
  expect(shop.jobs.get('J')).toBe(stored);
});

it("keeps a typed figure, even an empty one, until it is the plate's again", () => {
  const shop = queued({ estimateSeconds: 77, nozzleUm: null });
  expect(shop.jobs.get('J')?.figures).toEqual({ ...PLATE, estimateSeconds: 77, nozzleUm: null });
  const { estimateSeconds, nozzleUm } = queued().job('J');
  shop.do({ type: 'job.edit', id: 'J', estimateSeconds, nozzleUm });
  expect(shop.jobs.get('J')?.figures).toEqual(PLATE);
});

it('logs and undoes an edit by the figure that a person saw', () => {
  const shop = queued();
  const { estimateSeconds } = shop.job('J');
  shop.do({ type: 'job.edit', id: 'J', estimateSeconds: 77 });
  const id = String(shop.archive.activity.length);
  expect(shop.archive.activity.get(id)?.changes).toEqual([
    { table: 'jobs', id: 'J', before: { estimateSeconds }, after: { estimateSeconds: 77 } },
  ]);
  expect(shop.do({ type: 'activity.undo', id }).jobs.get('J')?.figures).toEqual(PLATE);
});

it('gives a print the estimate at its start, unless a person types another', () => {
  const shop = started();
  const print = shop.print('P-0001');
  expect(print.estimateSeconds).toBe(shop.job('J').estimateSeconds);
  expect(estimateOf(print, shop.do({ type: 'job.edit', id: 'J', estimateSeconds: 77 }).job('J'))).toBe(77);
});

it.each(['job.finish', 'job.cancel'] as const)('outlives its file after %s', (type) => {
  const shop = started().do({ type, id: 'J' });
  const { name, file, fileId, estimateSeconds, nozzleUm, printerModel } = shop.job('J');
  shop.do({ type: 'file.delete', id: PLATE.fileId });
  expect(shop.job('J')).toMatchObject({ name, file, fileId, estimateSeconds, nozzleUm, printerModel });
});

it('follows its plate again once it is reopened', () => {
  const finished = () => started().do({ type: 'job.finish', id: 'J' });
  const rejected = finished().do({ type: 'job.reject', id: 'J', reason: 'Warped' });
  const undone = finished();
  undone.do({ type: 'activity.undo', id: String(undone.archive.activity.length) });
  expect([rejected, undone].map(({ jobs }) => jobs.get('J')?.figures)).toEqual([PLATE, PLATE]);
});
