import { expect, it } from 'vitest';
import type { Activity } from '#shared/domain/model.ts';
import { inWholeBatches, isMostlyCutOff } from './activity-batches.ts';

const at = (at: number): Activity => ({
  id: String(at),
  at,
  operator: 'Ada',
  workstation: 'Bench',
  action: 'spool.create',
  note: '',
  undoes: null,
  changes: [],
});

const withMore = (...times: number[]) => ({ records: times.map(at), next: 1 });

it.each([
  [[9, 7, 7], [9]],
  [[7, 7], []],
  [
    [7, 7, 5],
    [7, 7, 5],
  ],
  [[7], [7]],
  [[], []],
])('holds back a batch that may continue on the next page: %j', (loaded, shown) => {
  expect(inWholeBatches(withMore(...loaded))).toEqual(shown.map(at));
});

it('shows the oldest batch of the whole log', () => {
  expect(inWholeBatches({ ...withMore(7, 7), next: null })).toHaveLength(2);
});

it('loads on through a long batch, but not through a log in which every page ends inside one', () => {
  expect(isMostlyCutOff(withMore(9, 7, 7, 7))).toBe(true);
  expect(isMostlyCutOff(withMore(9, 7, 7, 7, 7, 7, 5, 5))).toBe(false);
});
