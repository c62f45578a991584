import { expect, it } from 'vitest';
import { clearPlate, fileJob } from '#shared/domain/testing/connected.ts';
import { automaticShop, dispatch, endAs } from '#shared/domain/testing/dispatch.ts';
import { fileId } from '#shared/domain/testing/files.ts';
import { MixedShop } from '#shared/domain/testing/mixed.ts';
import { order } from '#shared/domain/testing/orders.ts';
import { plateFile } from '#shared/domain/testing/parts.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { formatJobProgress } from '../../lib/format-job.ts';
import { jobSections, printedParts, queuedJobs } from './selectors.ts';

it('keeps the jobs on a plate out of the queue until it is cleared, and counts their spares apart', () => {
  const lines = [{ fileId: fileId('eight'), quantity: 1, colour: 'Black' }];
  const shop = automaticShop('P1').do(
    plateFile('eight', { quantity: 8 }),
    order('A', lines),
    order('B', lines),
    fileJob('Next'),
  );
  const sections = () =>
    Object.fromEntries(
      jobSections([...shop.jobs.values()], shop.prints).map(({ status, jobs }) => [
        status,
        jobs.map(({ id }) => id),
      ]),
    );
  shop.do(dispatch(shop, 'J-0001'));
  expect(sections()).toEqual({ Queued: ['Next'], Running: ['J-0001', 'J-0002'] });
  endAs(shop, 'done');
  expect(sections()).toEqual({ ToClear: ['J-0001', 'J-0002'], Queued: ['Next'] });
  expect(queuedJobs(new Map(shop.jobs)).map(({ id }) => id)).toEqual(['Next']);
  expect(formatJobProgress(ENGLISH, shop.job('J-0001'))).toBe('1, and 7 spare');
  shop.do(clearPlate(shop, 'P1'));
  expect(sections()).toEqual({ Queued: ['Next'], Done: ['J-0001', 'J-0002'] });
});

it('counts the part of every job on a mixed plate once it is printed', () => {
  const ids = ['Ann', 'Bob'];
  const shop = new MixedShop().orderModels(ids).returnPlate(ids);
  const printed = () => ids.map((id) => printedParts(shop.job(shop.jobOf(id)), shop.prints));
  shop.start(shop.jobOf('Ann'));
  expect(printed()).toEqual([0, 0]);
  shop.do({ type: 'job.finish', id: shop.jobOf('Ann') });
  expect(printed()).toEqual([1, 1]);
  shop.clear();
  expect(printed()).toEqual([1, 1]);
});
