import { expect, it } from 'vitest';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { ANY_TIME } from '#shared/domain/jobs/search.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { searchJobs } from './clients/search.ts';
import { submitterView } from './submitter-view.ts';

const queued = () =>
  new ShopFixture().do(file('clip'), { type: 'job.create', id: 'J', fileId: fileId('clip') });

it("shows a submitter the figures of their job on the shop's part", () => {
  const shop = queued();
  const job = shop.jobs.get('J') ?? expect.unreachable();
  shop.commit([{ table: 'jobs', id: 'J', entity: { ...job, submittedBy: 'U' } }]);
  const own = submitterView(shop, 'U');
  const { figures, ...shown } = shop.job('J');
  expect(own.parts.size).toBe(0);
  expect(viewJob(own, own.jobs.get('J'))).toMatchObject(shown);
});

it("finds an archived job by its part's new name", async () => {
  const shop = queued().do({ type: 'job.cancel', id: 'J' });
  const entity = shop.jobs.get('J') ?? expect.unreachable();
  shop.commit([{ table: 'jobs', id: 'J', entity: null }], [{ archive: 'jobs', entity }]);
  shop.do({ type: 'part.edit', id: 'PT-0001', name: 'Peg' });
  const params = { text: 'peg', status: null, before: null, limit: 10, ...ANY_TIME };
  expect((await searchJobs({ shop }, params, () => 0)).records).toEqual([entity]);
});
