import { expect, it } from 'vitest';
import { inKnownOrder } from './steady-order.ts';

it('leaves rows where they were, and adds new ones at the end', () => {
  expect(inKnownOrder(['a', 'b', 'c'], ['new', 'b', 'c', 'a'])).toEqual(['a', 'b', 'c', 'new']);
  expect(inKnownOrder(['a', 'b', 'c'], ['c', 'a'])).toEqual(['a', 'c']);
  expect(inKnownOrder(['a', 'b', 'c'], ['b', 'c', 'new'])).toEqual(['new', 'b', 'c']);
});
