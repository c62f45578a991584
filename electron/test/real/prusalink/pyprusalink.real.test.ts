/** Home Assistant's client, which is proven on hardware, against the simulated printer. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { connectPrusaLink } from '../../../printers/drivers/prusalink/prusalink.ts';
import { servePrusaLink } from '../../../printers/drivers/prusalink/simulator/prusalink.ts';
import { openDriver } from '../../../printers/drivers/testing/open-driver.ts';
import { servePrinter } from '../../../printers/simulator/simulated-printers.ts';
import { installPython } from '../python.ts';

const NAME = 'Corner_bracket.gcode';
const Result = z.looseObject({ requests: z.array(z.string()) });

let python: string;
beforeAll(async () => {
  python = join(await installPython(new URL('client-requirements.txt', import.meta.url)), 'bin', 'python');
});

async function printing(board: 'buddy' | 'pi') {
  const running = await servePrinter(
    (printer, options) => servePrusaLink(printer, { ...options, board, apiKey: false }),
    { tickMs: 0 },
  );
  onTestFinished(() => running.close());
  running.printer.store(NAME);
  running.printer.start(NAME);
  running.printer.advance(30_000);
  return running;
}

async function runClient({ url, secret }: Readonly<{ url: string; secret: string }>) {
  const script = fileURLToPath(new URL('client.py', import.meta.url));
  const { stdout } = await promisify(execFile)(python, [script, url, secret]);
  return Result.parse(JSON.parse(stdout));
}

it('controls a print on Buddy with the same requests as our driver', async () => {
  const running = await printing('buddy');
  const theirs = await runClient(running);
  expect(theirs).toMatchObject({
    info: { serial: running.identity, nozzle_diameter: 0.4 },
    storage: [{ available: true }],
    job: { state: 'PRINTING', progress: 50, file: { display_name: NAME } },
    states: ['PAUSED', 'PRINTING', 'STOPPED'],
    lastJob: null,
  });
  expect(running.printer.run?.state).toBe('cancelled');

  const ours: string[] = [];
  const { driver } = await openDriver(connectPrusaLink, await printing('buddy'), {
    onTraffic(traffic) {
      if (!('request' in traffic) || traffic.status === 401) return;
      const { method, path, json } = traffic.request;
      ours.push(`${method} ${path}${json === undefined ? '' : JSON.stringify(json)}`);
    },
  });
  await driver.controls.pause!();
  await driver.controls.resume!();
  await driver.controls.cancel();
  const commands = (requests: string[]) => requests.filter((request) => !request.startsWith('GET'));
  expect(commands(ours)).toEqual(commands(theirs.requests));
  // README.md explains the difference.
  expect(new Set(ours)).toEqual(new Set([...theirs.requests, 'GET /api/v1/cameras']));
});

it('controls a print on a Pi', async () => {
  expect(await runClient(await printing('pi'))).toMatchObject({ states: ['PAUSED', 'PRINTING', 'STOPPED'] });
});
