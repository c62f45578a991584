import { expect, it } from 'vitest';
import { findFork, mustYield } from './lineage.ts';

/** `2a@5` is leader `a` in term 2, from index 5. */
const lineage = (text: string) =>
  [...text.matchAll(/(\d)(\w)@(\d+)/g)].map(([, term, id = '', index]) => ({
    term: Number(term),
    id,
    index: Number(index),
  }));

it.each([
  ['2a@2 3b@9', '2a@2 3b@9'],
  ['2a@2 3b@9 4c@12', '3b@9 4c@12'],
  ['', '2a@2'],
])('finds no fork between "%s" and "%s"', (own, other) => {
  expect(findFork(lineage(own), lineage(other))).toBeNull();
});

it.each([
  ['2a@2', '2a@2 3b@9', 9, false],
  ['2a@2 3b@20', '2a@2 4c@9', 9, false],
  ['2a@2 3c@9', '2a@2 3b@9', 9, true],
  ['2a@2 4c@12', '2a@2 3b@9 4b@11', 9, true],
  ['8c@90', '2a@2', 90, false],
])('finds the same fork between "%s" and "%s" from both sides', (own, other, index, reusesTerm) => {
  expect(findFork(lineage(own), lineage(other))).toEqual({ index, reusesTerm, winsTie: true });
  expect(findFork(lineage(other), lineage(own))).toEqual({ index, reusesTerm, winsTie: false });
});

it.each([
  ['a minority yields', 'abc', 'abc', 'b', false, [true, true]],
  ['a majority ignores a former sole voter', 'abc', 'b', 'b', false, [false, false]],
  ['a former sole voter yields to a majority', 'b', 'abc', 'a', true, [true, true]],
  ['a minority yields to a sole voter that the rest follow', 'abc', 'b', 'bc', false, [true, true]],
  ['one of two sole voters yields', 'a', 'b', 'b', true, [false, true]],
  ['one of two overlapping majorities yields', 'abc', 'abcde', 'c', true, [false, true]],
])('%s', (_, own, other, diverged, hasLeader, expected) => {
  const voting = (ids: string) => ({ voters: ids.split(''), outgoing: [], learners: [] });
  const sides = { own: voting(own), other: voting(other), diverged: new Set(diverged), hasLeader };
  expect([true, false].map((winsTie) => mustYield({ ...sides, winsTie }))).toEqual(expected);
});
