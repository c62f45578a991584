import { expect, it } from 'vitest';
import { sumBy } from '#shared/lib/arrays.ts';
import { fifo } from './fifo.ts';
import { Agreement } from './agreement.ts';
import { followingThePlan, planner } from './planner.ts';
import { playWeek } from './week.ts';
import { createWorkload } from './workload.ts';

it('plans a week of starts that the rules accept, and beats first in, first out', () => {
  const planned = playWeek(createWorkload(1), planner);
  const baseline = playWeek(createWorkload(1), fifo);
  expect(planned.printHours).toBeGreaterThan(1.1 * baseline.printHours);
  expect(planned.spoolChanges).toBeLessThan(0.8 * baseline.spoolChanges);
});

it.each([
  [1, {}],
  [2, { selfClearing: true }],
  [3, { multiPart: true, models: 'all' }],
] as const)(
  'starts what Today and the Timeline name, at every step of seed %i with %j',
  (seed, variation) => {
    const agreement = new Agreement();
    playWeek(
      createWorkload(seed, { scale: 0.25, jobs: 40, ...variation }),
      followingThePlan(agreement.check),
    );
    expect(agreement.counts.starts).toBeGreaterThan(30);
    expect(agreement.counts.nextJobs).toBeGreaterThan(agreement.counts.starts);
  },
);

it('finishes orders sooner on printers that clear their own plate', () => {
  const play = (selfClearing: boolean) =>
    playWeek(createWorkload(1, { scale: 0.25, jobs: 30, multiPart: true, selfClearing }), planner);
  const unattended = play(true);
  const byHand = play(false);
  expect(unattended.leadHours / unattended.finishedOrders).toBeLessThan(
    byHand.leadHours / byHand.finishedOrders,
  );
  expect(unattended.accurateOrders).toBeGreaterThan(0.8 * unattended.forecastOrders);
});

it('delivers more of the same orders if every model has a plate', () => {
  // One large order can decide a single week.
  const play = (models: 'one' | 'all') =>
    [1, 2, 3].map((seed) =>
      playWeek(createWorkload(seed, { scale: 0.5, jobs: 100, multiPart: true, models }), planner),
    );
  const oneModel = play('one');
  const all = play('all');
  expect(sumBy(all, 'orderedHours')).toBe(sumBy(oneModel, 'orderedHours'));
  expect(sumBy(all, 'deliveredParts')).toBeGreaterThan(sumBy(oneModel, 'deliveredParts'));
});
