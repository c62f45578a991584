import { expect, it, onTestFinished, vi } from 'vitest';
import { createSlicedStore } from './sliced-store.ts';

/** A computation of 100 steps, each taking 1 ms, that returns its input. */
function setup() {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const state = { input: 0, steps: 0, results: [] as (number | null)[] };
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => state.steps);
  onTestFinished(() => {
    clock.mockRestore();
    vi.useRealTimers();
  });
  const watchers = new Set<() => void>();
  const store = createSlicedStore(
    function* () {
      const { input } = state;
      for (let n = 0; n < 100; n++) yield state.steps++;
      return input;
    },
    (listener) => {
      watchers.add(listener);
      return () => watchers.delete(listener);
    },
  );
  const change = () => {
    state.input += 1;
    for (const notify of watchers) notify();
  };
  return { state, store, change, unsubscribe: store.subscribe(() => state.results.push(store.get())) };
}

it('works in slices, and combines the changes during a run into one more run', () => {
  const { state, change } = setup();
  change();
  change();
  expect(state.steps).toBe(10);
  vi.runAllTimers();
  expect(state.results).toEqual([0, 2]);
});

it('stops and forgets its result when the last subscriber leaves', () => {
  const { state, store, change, unsubscribe } = setup();
  vi.runAllTimers();
  change();
  unsubscribe();
  change();
  vi.runAllTimers();
  expect([state.steps, store.get()]).toEqual([100, null]);
});
