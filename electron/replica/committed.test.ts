import { expect, it } from 'vitest';
import { Committed } from './committed.ts';

function committed(isAwaited = false) {
  const applied: number[][] = [];
  const made = new Committed(
    (entries) => applied.push(entries.map(({ index }) => index)),
    () => isAwaited,
  );
  const add = (...indexes: number[]) => {
    for (const index of indexes) made.add([{ index, term: 1, payload: { kind: 'noop' } }]);
  };
  return { made, add, applied };
}

it('applies one change at once, and those that follow it together, tick by tick', () => {
  const { made, add, applied } = committed();
  add(1, 2, 3);
  expect(applied).toEqual([[1]]);
  made.tick();
  add(4, 5);
  made.tick();
  expect(applied).toEqual([[1], [2, 3], [4, 5]]);
});

it('applies at once again after a tick with nothing to do', () => {
  const { made, add, applied } = committed();
  add(1);
  made.tick();
  add(2);
  expect(applied).toEqual([[1], [2]]);
});

it('holds nothing that somebody waits for', () => {
  const { add, applied } = committed(true);
  add(1, 2, 3);
  expect(applied).toEqual([[1], [2], [3]]);
});
