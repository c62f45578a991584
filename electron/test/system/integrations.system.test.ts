/** Spoolman clients on real workstations. */
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { z } from 'zod';
import { runCli } from '../../cli/testing/run-cli.ts';
import { gcode } from '../../files/library/testing/gcode.ts';
import { zip } from '../../files/slicer/testing/files.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import { freePorts } from '../support/free-ports.ts';
import { openPrinterShop, SPOOL_MG, Written } from '../support/printer-shop.ts';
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

it('starts nothing when a Spoolman client turns the loaded PLA into ABS', async () => {
  const { shop, send, execute, connect, expectRecord, expectStatus } = await openPrinterShop({
    workstations: 1,
  });
  const simulated = await startSimulatedPrinter('moonraker', { printMs: 600_000 });
  onTestFinished(() => simulated.close());
  const id = await connect('moonraker', simulated.url, simulated.secret);
  const filament = { product: { material: 'PLA', colour: 'Black' } };
  const spool = await execute({ type: 'spool.create', filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
  await execute({ type: 'spool.move', id: spool, printer: id });
  await execute({ type: 'printer.edit', id, autoDispatch: true });
  await expectStatus(id, { state: 'idle' });
  await execute({ type: 'printer.clear', id, after: null });
  const head = '; printer_model = Box\n; filament used [g] = 3\n; filament_type = ABS\n';
  const bytes = zip({ 'Metadata/plate_1.gcode': Buffer.concat([Buffer.from(head), gcode('lid')]) });
  const fileId = Written.parse(await send('POST', '/files?name=lid', bytes)).id;
  await execute({ type: 'job.create', fileId });

  const makeAbs = async (printer?: string) => {
    const created = await send('POST', '/tokens', { name: 'Client', scope: 'spoolman', printer });
    const { token } = z.object({ token: z.string() }).parse(created);
    const response = await fetch(`${shop.url(1)}/spoolman/${token}/api/v1/filament/1`, {
      method: 'PATCH',
      headers: { 'content-type': 'application/json' },
      body: '{"material":"ABS"}',
    });
    return response.status;
  };
  expect([await makeAbs(id), await makeAbs()]).toEqual([403, 200]);
  await expectRecord(`/spools/${spool}`, { doubt: 'edited' });
  await expectRecord('/dispatch', { printers: [{ code: 'needsSpool' }] });
  await expectRecord(`/printers/${id}`, { print: null });

  // A person vouches for the spool by loading it again.
  await execute({ type: 'spool.move', id: spool });
  await execute({ type: 'spool.move', id: spool, printer: id });
  await expectStatus(id, { state: 'printing' });
});
