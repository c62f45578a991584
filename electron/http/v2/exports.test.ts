/** Exports that nobody reads: each keeps the records as they were, which costs memory and something with every change. */
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { expect, it, onTestFinished, vi } from 'vitest';
import { testLogger } from '../../logging/testing/test-logger.ts';
import { createSolo } from '../../testing/solo.ts';
import { createApp } from '../app.ts';
import { MAX_EXPORTS, registerExports } from './exports.ts';
import { soon } from './testing/soon.ts';
import { job, Workday } from './testing/tables.ts';

/** Some 20 MB of jobs: more than the buffers of a connection take. */
async function largeShop(unreadMs?: number) {
  const day = new Workday();
  for (let n = 0; n < 200; n++) day.put(job(`J-${n}`, { note: 'n'.repeat(100_000) }));
  const shop = day.tables;
  const kept = { now: 0 };
  const still = shop.still.bind(shop);
  vi.spyOn(shop, 'still').mockImplementation(() => {
    const made = still();
    const end = made.end.bind(made);
    kept.now += 1;
    vi.spyOn(made, 'end').mockImplementation(() => {
      kept.now -= 1;
      end();
    });
    return made;
  });
  const workstation = { ...createSolo(), shop };
  const app = createApp(workstation, testLogger());
  registerExports(app, workstation, unreadMs);
  const url = await app.listen({ host: '127.0.0.1', port: 0 });
  onTestFinished(() => {
    app.server.closeAllConnections();
    return app.close();
  });
  /** Resolves with the head; nothing behind it is read. */
  const ask = async (path = 'export', method = 'GET') => {
    const [response] = (await once(get(`${url}/api/v2/${path}`, { method }), 'response')) as [
      IncomingMessage,
    ];
    return response.on('error', () => undefined);
  };
  return { ask, kept };
}

it('only so many are under way: the next is asked to come again, until one has ended', async () => {
  const { ask, kept } = await largeShop();
  const [first] = await Promise.all(Array.from({ length: MAX_EXPORTS }, () => ask()));
  for (const path of ['export', 'export/jobs'])
    expect(await ask(path)).toMatchObject({ statusCode: 503, headers: { 'retry-after': '2' } });
  expect(kept.now).toBe(MAX_EXPORTS);
  first?.destroy();
  await soon(() => kept.now).toBe(MAX_EXPORTS - 1);
  expect((await ask()).statusCode).toBe(200);
});

it('those that were read to their end leave room', async () => {
  const { ask } = await largeShop();
  for (let n = 0; n <= MAX_EXPORTS; n++) {
    const response = await ask('export/printers');
    expect(response.statusCode).toBe(200);
    await once(response.resume(), 'end');
  }
});

it('one of which only the head is asked for is not made', async () => {
  const { ask, kept } = await largeShop();
  for (let n = 0; n < 3 * MAX_EXPORTS; n++) {
    (await ask('export', 'HEAD')).resume();
    expect(kept.now).toBeLessThanOrEqual(1);
  }
  await soon(() => kept.now).toBe(0);
});

it('one that is not read on is broken off, which its reader can tell', async () => {
  const { ask, kept } = await largeShop(300);
  const response = await ask();
  await soon(() => kept.now).toBe(0);
  await expect(once(response.resume(), 'end')).rejects.toThrow('aborted');
});

it('one that is read goes on, however long it takes', async () => {
  const { ask } = await largeShop(60_000);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  let bytes = 0;
  for await (const piece of await ask()) {
    const { length } = piece as Buffer;
    bytes += length;
    // 200 kB/s.
    vi.advanceTimersByTime(length / 200);
  }
  expect(bytes).toBeGreaterThan(20e6);
});
