import { describe, expect, it, vi } from 'vitest';
import { createStore } from 'zustand';
import type { Page, Params } from '#shared/contract/protocol.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import type { Job } from '#shared/domain/model.ts';
import { aJob } from '../../test/support/records.ts';
import { openArchive, withNewest, withOlder } from './archive-store.ts';
import { type ArchiveReader, createArchiveReader, readAll } from './archive-reader.ts';
import type { Replica } from '../replica/replica-store.ts';

/** Creates an archive of `count` jobs, in pages of three. */
function setup(count: number) {
  const jobs: Job[] = Array.from({ length: count }, (_, at) => aJob({ id: `J-${at + 1}` }));
  let requestCount = 0;
  let healthy = true;
  const reader: ArchiveReader = {
    page: (_archive, before) => {
      requestCount += 1;
      if (!healthy) return Promise.reject(new Error('gone'));
      const end = Math.min(before ?? jobs.length, jobs.length);
      const start = Math.max(0, end - 3);
      const records = jobs.slice(start, end).reverse();
      return Promise.resolve({ records, next: start > 0 ? start : null, length: jobs.length }) as never;
    },
  };
  const replica = createStore<Replica>(() => ({
    tables: new ShopTables(),
    index: 1,
    live: true,
    connection: 'connected',
    health: null,
  }));
  const archive = openArchive(reader, replica, 'jobs', 0);
  const ids = () => archive.store.getState().loaded?.records.map(({ id }) => Number(id.slice(2)));
  const appendJob = () => {
    jobs.push(aJob({ id: `J-${jobs.length + 1}` }));
    replica.setState(({ index }) => ({ index: (index ?? 0) + 1 }));
  };
  return {
    reader,
    replica,
    archive,
    ids,
    appendJob,
    requestCount: () => requestCount,
    setFailing: (now: boolean) => (healthy = !now),
  };
}

it('loads older pages until the predicate is met or the archive ends', async () => {
  const { archive, ids } = setup(11);
  const stop = archive.watch();
  await vi.waitFor(() => expect(ids()).toEqual([11, 10, 9]));
  await archive.loadOlder(({ records }) => records.some(({ id }) => id === 'J-5'));
  expect(ids()?.at(-1)).toBe(3);
  await archive.loadOlder(() => false);
  expect(ids()?.at(-1)).toBe(1);
  stop();
});

it('loads the newest page, older pages on demand, and new records while following', async () => {
  const { archive, ids, appendJob, requestCount } = setup(7);
  const stop = archive.watch();
  await vi.waitFor(() => expect(ids()).toEqual([7, 6, 5]));
  await archive.loadOlder();
  expect(ids()).toEqual([7, 6, 5, 4, 3, 2]);
  appendJob();
  await vi.waitFor(() => expect(ids()).toEqual([8, 7, 6, 5, 4, 3, 2]));
  await archive.loadOlder();
  await archive.loadOlder();
  expect(ids()).toEqual([8, 7, 6, 5, 4, 3, 2, 1]);
  stop();
  const before = requestCount();
  appendJob();
  await new Promise((resolve) => setTimeout(resolve, 5));
  expect(requestCount()).toBe(before);
});

it('coalesces a burst of changes into one refresh', async () => {
  const { archive, ids, appendJob, requestCount } = setup(2);
  const stop = archive.watch();
  for (let n = 0; n < 20; n += 1) appendJob();
  await vi.waitFor(() => expect(ids()).toEqual([22, 21, 20]));
  expect(requestCount()).toBeLessThanOrEqual(3);
  stop();
});

it('reports a failed read and retries on the next change', async () => {
  const { archive, ids, appendJob, setFailing } = setup(1);
  setFailing(true);
  const stop = archive.watch();
  await vi.waitFor(() => expect(archive.store.getState().failed).toBe(true));
  setFailing(false);
  appendJob();
  await vi.waitFor(() => expect(ids()).toEqual([2, 1]));
  expect(archive.store.getState().failed).toBe(false);
  stop();
});

it('reads the whole archive and can be cancelled', async () => {
  const { reader } = setup(8);
  expect(await readAll(reader, 'jobs')).toHaveLength(8);
  expect(await readAll(reader, 'jobs', () => false)).toHaveLength(3);
});

it('fills a page even if the workstation returns smaller batches', async () => {
  const inThrees = setup(10).reader;
  const request = (_name: string, { archive, before }: Params<'page'>) => inThrees.page(archive, before);
  const { page } = createArchiveReader({ request: request as never });
  const newest = await page('jobs', null, 6);
  expect(newest.records.map(({ id }) => id)).toEqual(['J-10', 'J-9', 'J-8', 'J-7', 'J-6', 'J-5']);
  expect(await page('jobs', newest.next, 6)).toMatchObject({
    records: { length: 4 },
    next: null,
    length: 10,
  });
});

/** A page of `count` jobs whose newest is number `last`. */
function page(last: number, count: number, length = last): Page<'jobs'> {
  const records = Array.from({ length: count }, (_, at) => aJob({ id: `J-${last - at}` }));
  return { records, next: last > count ? last - count : null, length };
}
const ids = ({ records }: Page<'jobs'>) => records.map(({ id }) => Number(id.slice(2)));

describe('merging pages', () => {
  it('appends older pages until the end', () => {
    const shown = withOlder(page(9, 4), page(5, 4));
    expect([ids(shown), shown.next]).toEqual([[9, 8, 7, 6, 5, 4, 3, 2], 1]);
    expect(withOlder(shown, page(1, 1)).next).toBeNull();
  });

  it('prepends new records', () => {
    const shown = withNewest(page(9, 4), page(11, 4));
    expect([ids(shown), shown.next, shown.length]).toEqual([[11, 10, 9, 8, 7, 6], 5, 11]);
  });

  it('returns the same list if nothing is new', () => {
    const shown = page(9, 4);
    expect(withNewest(shown, page(9, 4))).toBe(shown);
  });

  it('restarts if there would be a gap or the archive was replaced', () => {
    expect(ids(withNewest(page(9, 4), page(20, 4)))).toEqual([20, 19, 18, 17]);
    expect(ids(withNewest(page(9, 4), page(3, 3)))).toEqual([3, 2, 1]);
    expect(ids(withNewest(null, page(3, 3)))).toEqual([3, 2, 1]);
  });
});
