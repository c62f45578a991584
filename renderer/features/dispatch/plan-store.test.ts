import { expect, it, onTestFinished, vi } from 'vitest';
import { useReplica } from '../../store/replica/replica-store.ts';
import { storeOf } from './plan-store.ts';

it('plans again after a change or a minute, but not for another screen', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  useReplica.setState({ index: 1 });
  let runs = 0;
  const store = storeOf(function* () {
    yield;
    return ++runs;
  });
  store.subscribe(vi.fn())();
  onTestFinished(store.subscribe(vi.fn()));
  const after = (ms: number) => {
    vi.advanceTimersByTime(ms);
    return store.get();
  };
  expect([after(0), after(45_000), after(20_000)]).toEqual([1, 1, 2]);
  useReplica.setState(({ tables }) => ({ tables: { ...tables, jobs: new Map() } }));
  expect(after(10)).toBe(3);
});
