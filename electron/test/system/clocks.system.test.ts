/** A workstation that has lost its clock, with real processes. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { RECORDS } from '#shared/contract/v2.ts';
import { createTempDir } from '../support/fixtures.ts';
import { openPrinterShop, PATIENT } from '../support/printer-shop.ts';

const CLOCK = fileURLToPath(new URL('../support/clock-offset.cjs', import.meta.url));

it('dispatches nothing in 1970, dates records plausibly, and hands over to the others', async () => {
  const directory = await createTempDir();
  const { shop, send, execute, connect } = await openPrinterShop({
    env: (number) => ({
      NODE_OPTIONS: `--require ${CLOCK}`,
      PRINTRAFT_CLOCK_FILE: join(directory, `${number}`),
    }),
  });
  const printer = await connect('moonraker', 'http://127.0.0.1:9', 'key');
  await execute({ type: 'printer.edit', id: printer, autoDispatch: true });
  await execute({ type: 'printer.clear', id: printer });
  await send('POST', '/membership', { action: 'pin', id: shop.id(1), pinned: true });
  for (const number of [3, 2]) await shop.kill(number, 'SIGTERM');
  await writeFile(join(directory, '1'), String(-Date.now()));
  await shop.restart(1, 'SIGTERM');

  const id = await execute({ type: 'job.create', file: 'lid', material: 'PLA', weightMg: 1_000 });
  const { createdAt } = RECORDS.jobs.parse(await send('GET', `/jobs/${id}`));
  expect(Math.abs(createdAt - Date.now())).toBeLessThan(120_000);
  expect(await send('GET', '/dispatch')).toMatchObject({ printers: [{ code: 'clock' }] });
  expect(JSON.stringify(await send('GET', '/health'))).toContain('The clock on Workstation 1 is not set.');

  await shop.startAll();
  await expect.poll(async () => (await shop.leader()) ?? 1, PATIENT).not.toBe(1);
  await expect.poll(() => send('GET', '/dispatch')).not.toMatchObject({ printers: [{ code: 'clock' }] });
});
