import { expect, it, onTestFinished, vi } from 'vitest';
import { OFFLINE_REPORT } from '#shared/contract/printer-status.ts';
import { Poller } from './poller.ts';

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
