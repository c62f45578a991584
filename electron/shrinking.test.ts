import { setFlagsFromString } from 'node:v8';
import { expect, it, onTestFinished, vi } from 'vitest';
import { shrinkAfterWork } from './shrinking.ts';

vi.mock('node:v8', () => ({ setFlagsFromString: vi.fn() }));

function shrinksAfter(seconds: number): boolean {
  vi.advanceTimersByTime(seconds * 1_000);
  return vi.mocked(setFlagsFromString).mock.lastCall?.[0] === '--optimize-for-size';
}

it('memory counts for more than speed for a while after work, and never during it', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const worked = shrinkAfterWork(() => 0);
  expect(shrinksAfter(19)).toBe(false);
  worked(1);
  expect([shrinksAfter(19), shrinksAfter(2)]).toEqual([false, true]);
  worked(1);
  expect([shrinksAfter(0), shrinksAfter(21), shrinksAfter(12)]).toEqual([false, true, false]);
});

it('reads are work, too: it waits for a span in which the event loop had little to do', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  vi.mocked(setFlagsFromString).mockClear();
  let busy = 0.5;
  shrinkAfterWork(() => busy);
  expect([shrinksAfter(21), shrinksAfter(20)]).toEqual([false, false]);
  busy = 0.01;
  expect(shrinksAfter(20)).toBe(true);
});

it('new objects get more room in a flood of changes, and for no few large ones; after a rest all that counts anew', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { mock } = vi.mocked(setFlagsFromString).mockClear();
  const worked = shrinkAfterWork(() => 0);
  const factors = () => mock.calls.flatMap(([flag]) => /growth-factor=(\d)/.exec(flag)?.[1] ?? []).join();
  worked(999);
  expect(factors()).toBe('');
  for (const changes of [1, 0, 5_000]) worked(changes);
  expect(factors()).toBe('2');
  vi.advanceTimersByTime(21_000);
  worked(999);
  expect(factors()).toBe('2,1');
  worked(64);
  expect(factors()).toBe('2,1,2');
});
