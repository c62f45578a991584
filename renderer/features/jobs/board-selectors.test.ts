import { expect, it } from 'vitest';
import { aJob } from '../../test/support/records.ts';
import { boardColumns, jobsOffBoard } from './board-selectors.ts';

const NOON = new Date(2026, 10, 28, 12).getTime();
const HOUR = 3_600_000;

it('lists queued jobs in order, running jobs, and jobs done today newest first', () => {
  const done = (id: string, hoursAgo: number) =>
    aJob({ id, status: 'Done', completedAt: NOON - hoursAgo * HOUR });
  const columns = boardColumns(
    [
      aJob({ id: 'J-7', rank: 2 }),
      aJob({ id: 'J-6', rank: 1, held: true }),
      done('J-5', 3),
      done('J-4', 1),
      done('J-3', 13),
      aJob({ id: 'J-2', status: 'Cancelled', completedAt: NOON }),
      aJob({ id: 'J-1', status: 'Running', running: 1 }),
    ],
    NOON,
  );
  const ids = Object.values(columns).map((jobs) => jobs.map(({ id }) => id));
  expect(ids).toEqual([['J-6', 'J-7'], ['J-1'], ['J-4', 'J-5']]);
});

it('leaves cancelled and older completed jobs off the board', () => {
  const closed = (id: string, status: 'Done' | 'Cancelled', hoursAgo: number) =>
    aJob({ id, status, completedAt: NOON - hoursAgo * HOUR });
  const jobs = [
    aJob({ id: 'J-5' }),
    closed('J-4', 'Done', 12),
    closed('J-3', 'Done', 13),
    closed('J-2', 'Cancelled', 1),
    aJob({ id: 'J-1', status: 'Running', running: 1 }),
  ];
  expect(jobsOffBoard(jobs, NOON - 12 * HOUR).map(({ id }) => id)).toEqual(['J-3', 'J-2']);
});
