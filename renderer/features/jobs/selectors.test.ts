import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ANY_TIME } from '#shared/domain/jobs/search.ts';
import { inQueueOrder } from '#shared/domain/jobs/queue.ts';
import { type Job, JOB_STATUSES } from '#shared/domain/model.ts';
import { aFilament, aJob, aPrint, aPrinter, aSpool, table } from '../../test/support/records.ts';
import {
  findJobs,
  isOpen,
  JOB_FILTERS,
  jobCounts,
  jobSections,
  filterJobs,
  printersOf,
  materialsPrinting,
  waitingJobCounts,
} from './selectors.ts';

const someJobs = fc
  .uniqueArray(
    fc.record({
      id: fc.integer({ min: 1, max: 200 }).map((number) => `J-${number}`),
      status: fc.constantFrom(...JOB_STATUSES),
      createdAt: fc.integer({ min: 0, max: 20 }),
      priority: fc.integer({ min: -1, max: 1 }),
      file: fc.constantFrom('Bracket.gcode', 'vase.gcode'),
    }),
    { selector: ({ id }) => id, maxLength: 60 },
  )
  .map((jobs) => table(...jobs.map((job) => aJob(job))));

describe('findJobs', () => {
  it('sorts newest first and breaks ties by descending id', () => {
    const jobs = table(
      aJob({ id: 'J-9', createdAt: 5 }),
      aJob({ id: 'J-10', createdAt: 5 }),
      aJob({ id: 'J-1', createdAt: 9 }),
    );
    expect(findJobs(jobs, 'All', '').map(({ id }) => id)).toEqual(['J-1', 'J-10', 'J-9']);
  });

  it('searches all identifying fields, ignoring case', () => {
    const job = aJob({
      id: 'J-7',
      file: 'Bracket.gcode',
      printer: 'MK4S-1',
      spool: 'S-0003',
      note: 'for Ada',
      customer: 'Lovelace Ltd',
      material: 'PETG',
    });
    const jobs = table(job, aJob({ id: 'other', file: 'x', printer: 'x', spool: 'x' }));
    for (const search of ['j-7', 'bracket', ' MK4S ', 's-0003', 'ADA', 'lovelace', 'petg', 'ada bracket']) {
      expect(findJobs(jobs, 'All', search)).toEqual([job]);
    }
    expect(findJobs(jobs, 'Done', 'bracket')).toEqual([]);
    const related = {
      prints: table(aPrint({ id: 'P-1', printer: 'XL-1' })),
      printerName: (id: string) => (id === 'XL-1' ? 'Goliath' : id),
      spools: table(aSpool({ id: 'S-1', filament: 'F-1' })),
      filaments: table(aFilament({ id: 'F-1', maker: 'Prusament', material: 'PLA', colour: 'Prusa Orange' })),
    };
    const anywhere = table(aJob({ printer: null, print: 'P-1', spool: 'S-1' }));
    for (const search of ['xl-1', 'goliath', 'prusa orange', 'Orange XL'])
      expect(findJobs(anywhere, 'All', search, ANY_TIME, related)).toHaveLength(1);
    expect(findJobs(anywhere, 'All', 'orange MK4S', ANY_TIME, related)).toEqual([]);
    expect(findJobs(jobs, 'All', 'nothing like it')).toEqual([]);
  });

  it('filters by completion time, which excludes open jobs', () => {
    const done = (id: string, completedAt: number) => aJob({ id, status: 'Done', completedAt });
    const jobs = table(done('J-1', 10), done('J-2', 20), done('J-3', 30), aJob({ id: 'J-4' }));
    const ids = (from: number | null, to: number | null) =>
      findJobs(jobs, 'All', '', { from, to }).map(({ id }) => id);
    expect(ids(20, 30)).toEqual(['J-2']);
    expect(ids(20, null)).toEqual(['J-3', 'J-2']);
    expect(ids(null, 20)).toEqual(['J-1']);
  });

  it("lists a job under Running while its parts are on another job's plate", () => {
    const covered = aJob({ status: 'Queued', copies: 1, parts: 1, coveredParts: 1, coveredBy: ['PR-1'] });
    const jobs = new Map([[covered.id, covered]]);
    expect([findJobs(jobs, 'Queued', ''), findJobs(jobs, 'Running', '')]).toEqual([[], [covered]]);
    expect(jobCounts(jobs)).toMatchObject({ Queued: 0, Running: 1 });
  });

  it('agrees with jobCounts for every filter', async () => {
    await fc.assert(
      fc.property(someJobs, (jobs) => {
        for (const filter of JOB_FILTERS) {
          expect(findJobs(jobs, filter, '')).toHaveLength(jobCounts(jobs)[filter]);
        }
      }),
    );
  });

  it('groups each job once by status, running first and queued jobs in order', async () => {
    await fc.assert(
      fc.property(someJobs, (jobs) => {
        const found = findJobs(jobs, 'All', '');
        const before = [...found];
        const sections = jobSections(found);
        expect(
          sections
            .flatMap((section) => section.jobs)
            .map(({ id }) => id)
            .sort(),
        ).toEqual([...jobs.keys()].sort());
        const order = sections.map(({ status }) =>
          ['Queued', 'Running', 'Done', 'Cancelled'].indexOf(status),
        );
        expect(order).toEqual([...order].sort());
        for (const { status, jobs: shown } of sections) {
          expect(shown.length).toBeGreaterThan(0);
          const sorted = status === 'Queued' ? inQueueOrder : (a: Job, b: Job) => b.createdAt - a.createdAt;
          expect(shown).toEqual([...shown].sort(sorted));
        }
        // The input is shared and must not be mutated.
        expect(found).toEqual(before);
      }),
    );
  });
});

it('keeps the newer version of a job that was archived twice', () => {
  const newer = aJob({ note: 'newer', status: 'Done' });
  const older = aJob({ note: 'older', status: 'Done' });
  expect(filterJobs([newer, older, aJob({ id: 'J-2' })], 'Done', '')).toEqual([newer]);
});

it('a job is open until it is done or cancelled', () => {
  expect(JOB_STATUSES.filter(isOpen)).toEqual(['Queued', 'Running']);
});

describe('printersOf for a job without a printer', () => {
  const printers = table(aPrinter({ id: 'XL-1', print: 'P-2' }), aPrinter({ id: 'MK-1' }));
  const prints = table(
    aPrint({ id: 'P-1', printer: 'MK-1', outcome: 'failed', endedAt: 5 }),
    aPrint({ id: 'P-2', printer: 'XL-1' }),
  );
  const where = (job: Partial<Job>) =>
    printersOf({ printers, prints }, aJob({ printer: null, ...job })).join();

  it('names the current printer, or the last one for a closed job', () => {
    expect(where({ status: 'Running', running: 1, print: 'P-2' })).toBe('XL-1');
    expect(where({ status: 'Cancelled', print: 'P-1' })).toBe('MK-1');
  });

  it('is empty while queued or once the print is archived', () => {
    expect(where({ status: 'Queued', print: 'P-1' })).toBe('');
    expect(where({ status: 'Done', print: 'P-0' })).toBe('');
  });
});

it('counts the jobs with waiting copies that name each printer', () => {
  const jobs = table(
    aJob({ id: 'J-1', printer: 'XL-1', copies: 3, running: 1, status: 'Running' }),
    aJob({ id: 'J-2', printer: 'XL-1', copies: 1, running: 1, status: 'Running' }),
    aJob({ id: 'J-3', printer: 'XL-1' }),
    aJob({ id: 'J-4', printer: 'XL-1', status: 'Cancelled', completedAt: 1 }),
    aJob({ id: 'J-5', printer: null }),
  );
  expect([...waitingJobCounts(jobs)]).toEqual([['XL-1', 2]]);
});

it('lists the spools a job is printing from, not the one it names', () => {
  const printers = table(aPrinter({ id: 'A', print: 'P-1' }), aPrinter({ id: 'B', print: 'P-2' }));
  const prints = table(
    aPrint({ id: 'P-1', job: 'J-1', printer: 'A', spool: 'S-2' }),
    aPrint({ id: 'P-2', job: 'J-1', printer: 'B', spool: 'S-3' }),
  );
  const running = aJob({ id: 'J-1', spool: 'S-1', status: 'Running', running: 2, copies: 3 });
  expect(
    materialsPrinting({ printers, prints }, running)
      .flat()
      .map(({ spool }) => spool),
  ).toEqual(['S-2', 'S-3']);
  expect(materialsPrinting({ printers, prints }, aJob({ spool: 'S-1' }))).toEqual([]);
});
