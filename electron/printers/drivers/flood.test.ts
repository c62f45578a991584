import { expect, it, onTestFinished, vi } from 'vitest';
import { floodDetector } from './flood.ts';

it('counts small messages at their minimum cost, and forgets them after a second', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const isFlood = floodDetector(300, 100);
  const send = (bytes: number) => isFlood(new Uint8Array(bytes));
  expect([1, 1, 1, 1].map(send)).toEqual([false, false, false, true]);
  vi.advanceTimersByTime(1001);
  expect([250, 1].map(send)).toEqual([false, true]);
});
