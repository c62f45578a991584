import type { Page } from 'playwright-core';

/**
 * Returns a function that reads the CPU time of a page's main thread, in milliseconds. Unlike elapsed time, it leaves out
 * the time spent waiting for a busy machine.
 */
export async function threadClock(page: Page): Promise<() => Promise<number>> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  return async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? NaN) * 1_000;
  };
}
