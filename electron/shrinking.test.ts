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
  const worked = shrinkAfterWork();
  expect(shrinksAfter(19)).toBe(false);
  worked();
  expect([shrinksAfter(19), shrinksAfter(2)]).toEqual([false, true]);
  worked();
  expect([shrinksAfter(0), shrinksAfter(21), shrinksAfter(12)]).toEqual([false, true, false]);
});
