/** pycentauri, which is proven on hardware, against the simulated Centauri Carbon 2. */
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { serveElegooMqtt } from '../../../printers/drivers/elegoo-mqtt/simulator/elegoo-mqtt.ts';
import { sha1 } from '../../../printers/drivers/testing/test-printer.ts';
import { newSpool } from '../../../printers/simulator/printer.ts';
import { servePrinter } from '../../../printers/simulator/simulated-printers.ts';
import { managePrograms } from '../program.ts';
import { installPython } from '../python.ts';

const NAME = 'Corner_bracket.gcode';
const PICTURE = 'ffd8ffe00102ffd9';
/** Two chunks. */
const CONTENT = Buffer.alloc(1_500_000, `G1 X1 E1 ;${'x'.repeat(1000)}\n`);
/** pycentauri's codes. */
const IDLE = 0;
const PAUSED = 6;
const PRINTING = 13;

const programs = managePrograms();
let python: string;
beforeAll(async () => {
  python = join(await installPython(new URL('requirements.txt', import.meta.url)), 'bin', 'python');
});

it('uploads, prints, pauses, stops and deletes a file, and reads the Canvas and the camera', async () => {
  const running = await servePrinter(serveElegooMqtt, {
    tickMs: 0,
    camera: () => Buffer.from(PICTURE, 'hex'),
  });
  onTestFinished(() => running.close());
  const { printer, url, secret, identity, server } = running;
  printer.slots = [newSpool('PLA', '#ff0000'), null, null, null];
  const file = join(await programs.folder(), NAME);
  await writeFile(file, CONTENT);

  const script = fileURLToPath(new URL('carbon-2.py', import.meta.url));
  const { stdout } = await promisify(execFile)(python, [script, url, secret, file]);

  expect(server.firmware.violations).toEqual([]);
  expect(JSON.parse(stdout)).toMatchObject({
    serial: identity,
    model: 'Centauri Carbon 2',
    trays: [['PLA', '#FF0000', 1], ...Array<unknown>(3).fill(['', '', 0])],
    picture: PICTURE,
    files: [{ filename: NAME, size: CONTENT.length }],
    states: [...[PRINTING, PAUSED, PRINTING].map((code) => [code, NAME]), [IDLE, null]],
    history: [{ task_name: NAME, task_status: 2 }],
  });
  expect(printer.history).toMatchObject([{ state: 'cancelled', file: { sha1: sha1(CONTENT) } }]);
  expect([printer.files.size, printer.light, printer.bed.target]).toEqual([0, false, 60]);
});
