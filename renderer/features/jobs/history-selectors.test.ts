import { expect, it } from 'vitest';
import { RECENT_JOBS } from '../../../shared/domain/state/archive-append.ts';
import { ANY_TIME } from '../../../shared/domain/jobs/search.ts';
import { isSearch, knownCounts, mayHaveArchivedJobs } from './history-selectors.ts';
import { JOB_FILTERS } from './selectors.ts';

it('expects archived jobs only for closed statuses, once the recent limit is reached', () => {
  expect(JOB_FILTERS.filter((filter) => mayHaveArchivedJobs(RECENT_JOBS, filter))).toEqual([
    'All',
    'Done',
    'Cancelled',
  ]);
  expect(JOB_FILTERS.filter((filter) => mayHaveArchivedJobs(RECENT_JOBS - 1, filter))).toEqual([]);
});

it('reports closed counts as unknown once jobs may be archived', () => {
  const few = { All: 9, Queued: 2, Running: 1, Done: 5, Cancelled: 1 };
  expect(knownCounts(few)).toEqual(few);
  const many = { ...few, All: RECENT_JOBS + 3, Cancelled: RECENT_JOBS - 5 };
  expect(knownCounts(many)).toEqual({ All: null, Queued: 2, Running: 1, Done: null, Cancelled: null });
});

it('treats text or a date bound as a search', () => {
  expect(isSearch('  ', ANY_TIME)).toBe(false);
  expect(isSearch(' x', ANY_TIME)).toBe(true);
  expect(isSearch('', { from: 1, to: null })).toBe(true);
  expect(isSearch('', { from: null, to: 1 })).toBe(true);
});
