import { expect, it } from 'vitest';
import { RECENT_JOBS } from '#shared/domain/state/archive-append.ts';
import { ANY_TIME } from '#shared/domain/jobs/search.ts';
import { isSearch, mayHaveArchivedJobs } from './history-selectors.ts';
import { JOB_FILTERS } from './selectors.ts';

it('expects archived jobs only for closed statuses, once the recent limit is reached', () => {
  expect(JOB_FILTERS.filter((filter) => mayHaveArchivedJobs(RECENT_JOBS, filter))).toEqual([
    'All',
    'Done',
    'Cancelled',
  ]);
  expect(JOB_FILTERS.filter((filter) => mayHaveArchivedJobs(RECENT_JOBS - 1, filter))).toEqual([]);
});

it('treats text or a date bound as a search', () => {
  expect(isSearch('  ', ANY_TIME)).toBe(false);
  expect(isSearch(' x', ANY_TIME)).toBe(true);
  expect(isSearch('', { from: 1, to: null })).toBe(true);
  expect(isSearch('', { from: null, to: 1 })).toBe(true);
});
