/** Spoolman clients across three real workstations. */
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { runCli } from '../../cli/testing/run-cli.ts';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import { freePorts } from '../support/free-ports.ts';
import { startShop } from '../support/shop-processes.ts';

it('serves the same spools on every workstation, and answers 503 without a majority', async () => {
  const shop = await startShop();
  onTestFinished(() => shop.stopAll());
  await addPrinterWithRetry(shop.url(1), 'P1');
  const cli = async (line: string) => (await runCli(shop.url(3), line.split(' '))).stdout;
  const [port = 0] = await freePorts(1);
  expect(await cli('integrations')).toContain('is off');
  await cli(`integrations on --port ${port}`);
  const { url } = JSON.parse(await cli('tokens add Scale --scope spoolman --json')) as {
    url: string;
  };
  const api = `${new URL(url).pathname}/api/v1`;
  const lan = `http://127.0.0.1:${port}`;
  const send = (origin: string, method: string, path: string, body?: object) =>
    fetch(origin + api + path, {
      method,
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });

  await send(shop.url(1), 'POST', '/vendor', { name: 'Acme' });
  await send(shop.url(2), 'POST', '/filament', { vendor_id: 1, density: 1.24, diameter: 1.75, weight: 750 });
  await send(lan, 'POST', '/spool', { filament_id: 1 });
  const socket = new WebSocket(`ws://127.0.0.1:${port}${api}/spool`);
  await once(socket, 'open');
  const [event] = await Promise.all([
    once(socket, 'message'),
    send(shop.url(1), 'PUT', '/spool/1/use', { use_weight: 10 }),
  ]);
  const payload = { id: 1, remaining_weight: 740, filament: { vendor: { name: 'Acme' } } };
  expect(JSON.parse(String(event[0]))).toMatchObject({ type: 'updated', payload });

  await shop.restart(3, 'SIGTERM');
  await expect
    .poll(async (): Promise<unknown> => (await send(lan, 'GET', '/spool/1')).json(), { timeout: 30_000 })
    .toMatchObject(payload);
  await Promise.all([shop.kill(1), shop.kill(2)]);
  expect((await send(lan, 'GET', '/spool/9')).status).toBe(503);
  expect((await send(lan, 'PUT', '/spool/1/use', { use_length: 5 })).status).toBe(503);
});
