import { expect, it, onTestFinished, vi } from 'vitest';
import { OFFLINE_REPORT } from '#shared/contract/printer-status.ts';
import { Poller } from './poller.ts';

it('reads many printers at a few shared moments, and none too seldom', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { signal } = new AbortController();
  const options = { signal, onAlive: vi.fn(), onReport: vi.fn(), onLost: vi.fn() };
  const printers = Array.from({ length: 50 }, (): number[] => []);
  for (const readAt of printers) {
    await new Poller(options, () => {
      readAt.push(performance.now());
      return Promise.resolve(OFFLINE_REPORT);
    }).status();
    await vi.advanceTimersByTimeAsync(37);
  }
  await vi.advanceTimersByTimeAsync(10_000);
  expect(new Set(printers.flatMap((readAt) => readAt.slice(1).map((at) => at % 2000))).size).toBe(4);
  const gaps = printers.flatMap((readAt) => readAt.slice(1).map((at, index) => at - (readAt[index] ?? 0)));
  expect(Math.max(...gaps)).toBe(2000);
});

it('skips only the reads that nobody asked for, and takes none of those for a sign of life', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const read = vi.fn(() => Promise.resolve(OFFLINE_REPORT));
  const onAlive = vi.fn();
  const options = {
    signal: new AbortController().signal,
    pollMs: 100,
    onAlive,
    onReport: vi.fn(),
    onLost: vi.fn(),
  };
  let maySkip = true;
  const poller = new Poller(options, read, () => maySkip);

  await poller.status();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(read).toHaveBeenCalledOnce();
  expect(onAlive).toHaveBeenCalledOnce();

  maySkip = false;
  await vi.advanceTimersByTimeAsync(100);
  expect(read).toHaveBeenCalledTimes(2);
});
