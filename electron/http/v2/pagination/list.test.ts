/** Pagination guarantees under concurrent changes, tested without HTTP. */
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import type { Job } from '#shared/domain/model.ts';
import { inQueueOrder } from '#shared/domain/jobs/queue.ts';
import { HttpError } from '../../errors.ts';
import { MAX_SCANNED } from './archive-scan.ts';
import { encodeCursor } from './page.ts';
import { readPage } from './list.ts';
import { job, JobFixture } from '../testing/tables.ts';

type Page = { items: Job[]; next: string | null; index: number };

async function pageOf({ tables }: JobFixture, query: object): Promise<Page> {
  return JSON.parse(await readPage(tables, 7, 'jobs', query)) as Page;
}

/**
 * Reads all pages.
 * @param between called after each page except the last
 */
async function readAll(
  fixture: JobFixture,
  query: object,
  between: (page: number) => void = () => undefined,
): Promise<Job[]> {
  const items: Job[] = [];
  let cursor: string | null = null;
  for (let number = 0; number < 500; number += 1) {
    const page: Page = await pageOf(fixture, { ...query, ...(cursor === null ? {} : { cursor }) });
    items.push(...page.items);
    if (page.next === null) return items;
    cursor = page.next;
    between(number);
  }
  throw new Error('Pagination did not terminate.');
}

const IDS = Array.from({ length: 14 }, (_, n) => `J${n}`);
const id = fc.constantFrom(...IDS);
const seed = fc.nat({ max: 40 });
type Step = (fixture: JobFixture) => void;
const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.tuple(id, seed).map(
      ([item, at]): Step =>
        (fixture) =>
          fixture.move(item, at),
    ),
  },
  {
    weight: 4,
    arbitrary: id.map(
      (item): Step =>
        (fixture) =>
          fixture.finish(item),
    ),
  },
  { weight: 3, arbitrary: fc.constant<Step>((fixture) => fixture.archive()) },
  {
    weight: 3,
    arbitrary: fc.tuple(id, fc.constantFrom('', 'a', 'b')).map(
      ([item, note]): Step =>
        (fixture) =>
          fixture.note(item, note),
    ),
  },
);
const steps = fc.array(step, { maxLength: 40, size: 'max' });
const limit = fc.integer({ min: 1, max: 6 });

function createFixture(): JobFixture {
  const fixture = new JobFixture();
  IDS.forEach((item, at) => fixture.add(item, at));
  return fixture;
}

describe('pagination', () => {
  it('returns the latest version of each record once and in order if nothing changes', async () => {
    await fc.assert(
      fc.property(steps, limit, async (before, size) => {
        const fixture = createFixture();
        for (const item of before) item(fixture);
        const { jobs, archive } = fixture.tables;
        const found = await readAll(fixture, { limit: size });

        expect(found.map((item) => item.id).sort()).toEqual([...fixture.ids()].sort());
        for (const item of found) expect(item).toEqual(jobs.get(item.id) ?? archive.jobs.get(item.id));
        const open = [...jobs.values()].filter((item) => item.completedAt === null).sort(inQueueOrder);
        expect(found.slice(0, open.length)).toEqual(open);
        const finishedAt = found.slice(open.length, jobs.size).map(({ completedAt }) => -(completedAt ?? 0));
        expect(finishedAt).toEqual(finishedAt.toSorted((item, other) => item - other));
        expect(await readAll(fixture, { limit: 500 })).toEqual(found);
      }),
      { numRuns: fuzzRuns(300) },
    );
  });

  it('never skips a record that exists throughout, despite concurrent changes', async () => {
    const meanwhile = fc.array(fc.array(step, { maxLength: 6 }), { maxLength: 14 });
    await fc.assert(
      fc.property(steps, meanwhile, limit, async (before, between, size) => {
        const fixture = createFixture();
        for (const item of before) item(fixture);
        const existing = fixture.ids();
        const found = await readAll(fixture, { limit: size }, (page) => {
          for (const item of between[page] ?? []) item(fixture);
        });
        expect([...existing].filter((item) => !found.some((job) => job.id === item))).toEqual([]);
      }),
      { numRuns: fuzzRuns(1_000) },
    );
  });
});

describe('cursor', () => {
  it('resumes after its record regardless of insertions before it', async () => {
    const fixture = createFixture();
    for (const item of IDS) fixture.finish(item);
    const first = await pageOf(fixture, { limit: 5 });
    expect(first.items.map((item) => item.id)).toEqual(['J13', 'J12', 'J11', 'J10', 'J9']);
    fixture.add('new', 1);
    fixture.finish('new');
    const second = await pageOf(fixture, { limit: 5, cursor: first.next });
    expect(second.items.map((item) => item.id)).toEqual(['J8', 'J7', 'J6', 'J5', 'J4']);
  });

  it.each([
    ['', 'empty'],
    ['bm9uZQ', 'not JSON'],
    [encodeCursor('prints', { in: 'archive', below: 1, length: 1 }), 'from another list'],
    [encodeCursor('jobs', { in: 'table', stage: 'nowhere' }), 'unknown stage'],
    [
      encodeCursor('jobs', { in: 'table', stage: 'queue', after: { at: 1, id: 'J' } }),
      'key from another stage',
    ],
    [encodeCursor('jobs', { in: 'archive', below: -1, length: 0 }), 'invalid position'],
  ])('rejects %j: %s', async (cursor) => {
    const reading = pageOf(createFixture(), { cursor });
    await expect(reading).rejects.toBeInstanceOf(HttpError);
    await expect(reading).rejects.toMatchObject({
      status: 400,
      extensions: { errors: [{ path: 'cursor' }] },
    });
  });

  it('clamps out-of-range archive positions', async () => {
    const fixture = createFixture();
    const cursor = encodeCursor('jobs', { in: 'archive', below: 1e9, length: 1e9, settled: 'x'.repeat(99) });
    expect(await pageOf(fixture, { cursor })).toEqual({ items: [], next: null, index: 7 });
  });
});

describe('large archive', () => {
  const LENGTH = 2 * MAX_SCANNED + 100;
  const createLargeArchive = () => {
    const fixture = new JobFixture();
    const rare = (n: number) => (n === 50 ? 'rare' : '');
    const appends = Array.from({ length: LENGTH }, (_, n) => ({
      archive: 'jobs' as const,
      entity: job(`J${n}`, { status: 'Done', completedAt: n, customer: rare(n) }),
    }));
    fixture.tables.commit([], appends);
    return fixture;
  };

  it.each(['Queued', 'Printing'])('is not scanned for %s jobs', async (status) => {
    expect(await pageOf(createLargeArchive(), { status })).toMatchObject({ items: [], next: null });
  });

  it('unpacks each record once', async () => {
    const fixture = createLargeArchive();
    const reads = (['at', 'get'] as const).map((method) => vi.spyOn(fixture.tables.archive.jobs, method));
    await readAll(fixture, { customer: 'rare' });
    expect(reads.map(({ mock }) => mock.calls.length)).toEqual([LENGTH, 0]);
  });

  it('bounds the scan for a selective filter and yields the event loop', async () => {
    const fixture = createLargeArchive();
    let turns = 0;
    let running = true;
    const count = () => {
      turns += 1;
      if (running) setImmediate(count);
    };
    setImmediate(count);
    const first = await pageOf(fixture, { customer: 'rare' });
    running = false;
    expect(first.items).toEqual([]);
    expect(first.next).not.toBeNull();
    expect(turns).toBeGreaterThan(20);

    const second = await pageOf(fixture, { customer: 'rare', cursor: first.next });
    const third = await pageOf(fixture, { customer: 'rare', cursor: second.next });
    expect(second.items).toEqual([]);
    expect(third.items.map((item) => item.id)).toEqual(['J50']);
    expect(third.next).toBeNull();
  });

  it('returns smaller pages for large records', async () => {
    const fixture = new JobFixture();
    const file = 'x'.repeat(1_000);
    const appends = Array.from({ length: 1_500 }, (_, n) => ({
      archive: 'activity' as const,
      entity: {
        id: String(n + 1),
        at: n,
        operator: '',
        workstation: '',
        action: 'job.edit',
        note: '',
        undoes: null,
        changes: Array.from({ length: 10 }, () => ({
          table: 'jobs' as const,
          id: 'J',
          before: { file },
          after: { file },
        })),
      },
    }));
    fixture.tables.commit([], appends);
    const text = await readPage(fixture.tables, 1, 'activity', { limit: 500 });
    expect(text.length).toBeLessThan(1_100_000);
    expect((JSON.parse(text) as Page).next).not.toBeNull();
  });
});
