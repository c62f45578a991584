/** Stalled exports. Each holds a read snapshot, which uses memory and slows every write. */
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { expect, it, onTestFinished, vi } from 'vitest';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createSolo } from '../../test/support/solo.ts';
import { createApp } from '../app.ts';
import { EXPORTS, registerExports } from './exports.ts';
import { eventually } from './testing/eventually.ts';
import { job, JobFixture } from './testing/tables.ts';
import { testAuthenticator } from '../auth/testing/sessions.ts';
import { registerAuthentication } from '../plugins/authentication.ts';

/** About 20 MB of jobs, more than the socket buffers hold. */
async function largeShop(stallTimeoutMs?: number) {
  const day = new JobFixture();
  for (let n = 0; n < 200; n++) day.put(job(`J-${n}`, { note: 'n'.repeat(100_000) }));
  const shop = day.tables;
  const openSnapshots = { now: 0 };
  const takeSnapshot = shop.readSnapshot.bind(shop);
  vi.spyOn(shop, 'readSnapshot').mockImplementation(() => {
    const snapshot = takeSnapshot();
    const end = snapshot.end.bind(snapshot);
    openSnapshots.now += 1;
    vi.spyOn(snapshot, 'end').mockImplementation(() => {
      openSnapshots.now -= 1;
      end();
    });
    return snapshot;
  });
  const workstation = { ...createSolo(), shop };
  const app = createApp(workstation, testLogger());
  await registerAuthentication(app, () => 0, {
    auth: testAuthenticator(workstation),
    listener: 'loopback',
    noAuth: true,
  });
  registerExports(app, stallTimeoutMs);
  const url = await app.listen({ host: '127.0.0.1', port: 0 });
  onTestFinished(() => {
    app.server.closeAllConnections();
    return app.close();
  });
  /** Resolves with the headers, leaving the body unread. */
  const request = async (path = 'export', method = 'GET') => {
    const [response] = (await once(get(`${url}/api/v2/${path}`, { method }), 'response')) as [
      IncomingMessage,
    ];
    return response.on('error', () => undefined);
  };
  return { ask: request, kept: openSnapshots };
}

it('returns 503 over the concurrency limit until an export ends', async () => {
  const { ask: request, kept: openSnapshots } = await largeShop();
  const [first] = await Promise.all(Array.from({ length: EXPORTS.max }, () => request()));
  for (const path of ['export', 'export/jobs'])
    expect(await request(path)).toMatchObject({ statusCode: 503, headers: { 'retry-after': '2' } });
  expect(openSnapshots.now).toBe(EXPORTS.max);
  first?.destroy();
  await eventually(() => openSnapshots.now).toBe(EXPORTS.max - 1);
  expect((await request()).statusCode).toBe(200);
});

it('frees the slot of a completed export', async () => {
  const { ask: request } = await largeShop();
  for (let n = 0; n <= EXPORTS.max; n++) {
    const response = await request('export/printers');
    expect(response.statusCode).toBe(200);
    await once(response.resume(), 'end');
  }
});

it('does not generate the body for HEAD', async () => {
  const { ask: request, kept: openSnapshots } = await largeShop();
  for (let n = 0; n < 3 * EXPORTS.max; n++) {
    (await request('export', 'HEAD')).resume();
    expect(openSnapshots.now).toBeLessThanOrEqual(1);
  }
  await eventually(() => openSnapshots.now).toBe(0);
});

it('aborts a stalled export in a way the client can detect', async () => {
  const { ask: request, kept: openSnapshots } = await largeShop(300);
  const response = await request();
  await eventually(() => openSnapshots.now).toBe(0);
  await expect(once(response.resume(), 'end')).rejects.toThrow('aborted');
});

it('never aborts a slow export that keeps making progress', async () => {
  const { ask: request } = await largeShop(60_000);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  let bytes = 0;
  for await (const chunk of await request()) {
    const { length } = chunk as Buffer;
    bytes += length;
    // 200 kB/s.
    vi.advanceTimersByTime(length / 200);
  }
  expect(bytes).toBeGreaterThan(20e6);
});
