import { expect, it } from 'vitest';
import { Backlog } from './backlog.ts';
import type { TimeClaim } from './model.ts';

/** Each job is its order, its time, and the time until it is due. An order in capitals has been moved. */
function slackOf(...jobs: readonly (readonly [order: string, ms: number, availableMs: number])[]) {
  const orders = new Map(jobs.map(([name]) => [name, { isStarted: false, isMoved: /[A-Z]/.test(name) }]));
  const backlog = new Backlog(0);
  const claims = jobs.map(([name, ms, availableMs]): TimeClaim => {
    const order = orders.get(name) ?? expect.unreachable();
    return {
      order,
      priority: 0,
      ms,
      availableMs,
      startBy: 0,
      dueAt: 0,
      isLate: false,
      isMissed: false,
      ownSlackMs: 0,
      sharedSlackMs: 0,
    };
  });
  for (const claim of claims) backlog.add(claim);
  backlog.shareSlack();
  return claims.map(({ isLate, sharedSlackMs }) => (isLate ? 'late' : sharedSlackMs));
}

it('leaves a job no more slack than those behind it', () => {
  expect(slackOf(['a', 2, 10], ['b', 7, 10], ['c', 1, 20])).toEqual([1, 1, 10]);
});

it('gives up all jobs of the largest order, and each order only once', () => {
  expect(slackOf(['a', 3, 10], ['b', 2, 10], ['a', 3, 10], ['c', 2.5, 10], ['d', 2, 6])).toEqual([
    'late',
    2,
    'late',
    'late',
    2,
  ]);
});

it('gives up the later of two equal orders', () => {
  expect(slackOf(['a', 4, 5], ['b', 4, 5])).toEqual([1, 'late']);
});

it('keeps an order that a person has moved, and one that is alone', () => {
  expect(slackOf(['A', 4, 5], ['b', 2, 5])).toEqual([1, 'late']);
  expect(slackOf(['a', 4, 5], ['a', 4, 5])).toEqual([-3, -3]);
});
