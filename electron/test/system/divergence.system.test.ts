/** A workstation whose state has diverged, for example through a bit flip, detects it and recovers. */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { recordsDir } from '../../node/data-dir/access.ts';
import { openStorage } from '../../cluster/storage/open.ts';
import { Client } from '../support/load/client.ts';
import { startShop } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';
import { fetchAsOwner } from '../support/owner.ts';

/** Number of entries between digest comparisons. */
const DIGEST_ENTRIES = 1_024;
const WRITERS = 16;

it('a diverged node resyncs from the other two while they keep serving', async () => {
  const shop = await startShop();
  onTestFinished(() => shop.stopAll());
  /** Writes through workstations 1 and 2. */
  const write = (name: string, count: number) =>
    Promise.all(
      Array.from({ length: WRITERS }, async (_, writer) => {
        for (let n = 0; n < count / WRITERS; n++) {
          const body = JSON.stringify({ id: `${name}-${writer}-${n}`, company: 'Prusa', model: 'MK4S' });
          const url = `${shop.url(1 + (writer % 2))}/api/v1/printers`;
          const headers = { 'content-type': 'application/json' };
          expect((await fetchAsOwner(url, { method: 'POST', headers, body })).status).toBe(201);
        }
      }),
    );
  await write('w1', 500);
  await shop.kill(3, 'SIGTERM');
  await corruptLog(recordsDir(shop.directory(3)));
  await shop.start(3);
  await write('w2', 2 * DIGEST_ENTRIES);

  await until('the divergence to be detected', () =>
    Promise.resolve(/no longer matched/.test(shop.stderr(3))),
  );
  const listPrinters = async (number: number) => {
    const client = new Client(shop.url(number));
    try {
      return await client.call({ method: 'GET', path: '/api/v1/printers' });
    } finally {
      client.close();
    }
  };
  await until('identical state', async () => {
    const first = await listPrinters(1);
    const third = await listPrinters(3);
    return (
      third.kind === 'answered' && third.status === 200 && JSON.stringify(first) === JSON.stringify(third)
    );
  });
  expect(await readdir(join(recordsDir(shop.directory(3)), 'diverged'))).not.toEqual([]);
  expect(shop.isRunning(3)).toBe(true);

  // A second divergence suggests faulty hardware, so the node exits with an error.
  await shop.kill(3, 'SIGTERM');
  await corruptLog(recordsDir(shop.directory(3)));
  await shop.start(3);
  await write('w3', 2 * DIGEST_ENTRIES);
  expect(await shop.process(3).ended).toMatchObject({ code: 1 });
  expect(shop.stderr(3)).toMatch(/twice within a day\. This points to faulty memory/);
});

/** Alters commands in the log while keeping all checksums valid. */
async function corruptLog(records: string): Promise<void> {
  const storage = await openStorage(records);
  const { hardState, entries } = storage.opened;
  const altered = entries.map((entry) =>
    entry.payload.kind === 'command'
      ? {
          ...entry,
          payload: { ...entry.payload, data: entry.payload.data.replaceAll('w1-', 'x1-') },
        }
      : entry,
  );
  expect(altered).not.toEqual(entries);
  await storage.append({ hardState, firstIndex: altered[0]?.index ?? 1, entries: altered });
  await storage.close();
}
