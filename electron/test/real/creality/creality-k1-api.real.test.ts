/**
 * The client of a Home Assistant integration for the K1, against the simulated Creality printer. It has its own
 * heartbeat and questions, but neither uploads nor commands.
 */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { connectCreality } from '../../../printers/drivers/creality/creality.ts';
import { serveCreality } from '../../../printers/drivers/creality/simulator/creality.ts';
import { openDriver, testUpload } from '../../../printers/drivers/testing/open-driver.ts';
import { servePrinter } from '../../../printers/simulator/simulated-printers.ts';
import { installPython } from '../python.ts';

let python: string;
beforeAll(async () => {
  python = join(await installPython(new URL('requirements.txt', import.meta.url)), 'bin', 'python');
});

it('follows and controls a print that the driver has started', async () => {
  const running = await servePrinter(serveCreality, { tickMs: 0, printMs: 600_000 });
  onTestFinished(() => running.close());
  const { printer, server } = running;
  const script = fileURLToPath(new URL('client.py', import.meta.url));
  const child = spawn(python, [script, `ws://${new URL(running.url).host}`], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const answers = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  async function read(params?: object): Promise<unknown> {
    child.stdin.write(`${JSON.stringify(params ? { method: 'set', params } : null)}\n`);
    const line = await answers.next();
    return line.done ? 'It exited.' : JSON.parse(line.value);
  }
  expect(await read()).toMatchObject({ connected: true, model: 'K1C', state: 0, nozzleTemp: '23.000000' });

  const { driver, reported } = await openDriver(connectCreality, running);
  await driver.upload(testUpload('part.gcode'));
  await driver.start({ name: 'part.gcode', plateIndex: 1, trays: [] });
  await reported({ state: 'printing' });
  printer.advance(120_000);
  const path = '/usr/data/printer_data/gcodes/part.gcode';
  expect(await read()).toMatchObject({
    state: 1,
    printFileName: path,
    printProgress: 20,
    printLeftTime: 480,
    retGcodeFileInfo2: [{ path }],
  });

  expect(await read({ pause: 1 })).toMatchObject({ state: 5 });
  expect(await read({ pause: 0 })).toMatchObject({ state: 1 });
  expect(await read({ stop: 1 })).toMatchObject({
    state: 4,
    historyList: [{ filename: path, printfinish: 0 }],
  });
  await reported({ outcome: 'cancelled' });
  expect(server.violations).toEqual([]);
});
