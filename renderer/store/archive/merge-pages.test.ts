import { expect, it } from 'vitest';
import type { Page } from '#shared/contract/protocol.ts';
import { aJob } from '../../test/support/records.ts';
import { withNewest, withOlder } from './merge-pages.ts';

/** A page of `count` jobs whose newest is number `last`. */
function page(last: number, count: number, length = last): Page<'jobs'> {
  const records = Array.from({ length: count }, (_, at) => aJob({ id: `J-${last - at}` }));
  return { records, next: last > count ? last - count : null, length };
}
const ids = ({ records }: Page<'jobs'>) => records.map(({ id }) => Number(id.slice(2)));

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
