import { expect, it } from 'vitest';
import { Committed } from './committed.ts';

function committed(isAwaited = () => false) {
  const applied: number[][] = [];
  const made = new Committed((entries) => applied.push(entries.map(({ index }) => index)), isAwaited);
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

it('applies those of five ticks together in a flood, and the rest with the first tick in which nothing came', () => {
  const { made, add, applied } = committed();
  for (let index = 1; index <= 22; index++) {
    add(index);
    made.tick();
  }
  expect(applied.map(({ length }) => length)).toEqual([...Array<number>(11).fill(1), 4, 5]);
  made.tick();
  expect(applied.at(-1)).toEqual([21, 22]);
});

it('holds nothing beyond the next tick in a flood once somebody waits', () => {
  let waits = false;
  const { made, add, applied } = committed(() => waits);
  for (let index = 1; index <= 13; index++) {
    add(index);
    waits = index === 13;
    made.tick();
  }
  expect(applied.at(-1)).toEqual([12, 13]);
});

it('holds nothing that somebody waits for', () => {
  const { add, applied } = committed(() => true);
  add(1, 2, 3);
  expect(applied).toEqual([[1], [2], [3]]);
});
