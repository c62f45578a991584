import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { SLOW_MS } from './slow-pendings.ts';
import { toldIfSlow, useSlowWork } from './slow-work.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const told = () => useSlowWork.getState().files;

it("reports a task after one second, until it completes", async () => {
  const { promise, done } = later();
  const file = toldIfSlow('files', promise);
  vi.advanceTimersByTime(SLOW_MS - 1);
  expect(told()).toBe(0);
  vi.advanceTimersByTime(1);
  expect(told()).toBe(1);
  done();
  await file;
  expect(told()).toBe(0);
});

it("does not report a task that resolves or rejects quickly", async () => {
  await toldIfSlow('files', Promise.resolve());
  await expect(toldIfSlow('files', Promise.reject(new Error('no room')))).rejects.toThrow('no room');
  vi.advanceTimersByTime(SLOW_MS);
  expect(told()).toBe(0);
});

function later(): Readonly<{ promise: Promise<void>; done: () => void }> {
  let done = () => {};
  const promise = new Promise<void>((resolve) => (done = resolve));
  return { promise, done };
}
