import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { SLOW_MS } from './commands/slow-commands-store.ts';
import { trackSlowTask, useSlowTasks } from './slow-tasks-store.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const slowCount = () => useSlowTasks.getState().files;

it('reports a task after one second, until it completes', async () => {
  const { promise, done } = deferred();
  const file = trackSlowTask('files', promise);
  vi.advanceTimersByTime(SLOW_MS - 1);
  expect(slowCount()).toBe(0);
  vi.advanceTimersByTime(1);
  expect(slowCount()).toBe(1);
  done();
  await file;
  expect(slowCount()).toBe(0);
});

it('does not report a task that resolves or rejects quickly', async () => {
  await trackSlowTask('files', Promise.resolve());
  await expect(trackSlowTask('files', Promise.reject(new Error('no room')))).rejects.toThrow('no room');
  vi.advanceTimersByTime(SLOW_MS);
  expect(slowCount()).toBe(0);
});

function deferred(): Readonly<{ promise: Promise<void>; done: () => void }> {
  let done = () => {};
  const promise = new Promise<void>((resolve) => (done = resolve));
  return { promise, done };
}
