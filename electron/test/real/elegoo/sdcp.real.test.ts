/** pycentauri, which is proven on hardware, against the simulated Centauri Carbon. */
import { execFile } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { connectAtOnce, simulate } from '../../../printers/drivers/elegoo-sdcp/testing/simulate.ts';
import { openDriver } from '../../../printers/drivers/testing/open-driver.ts';
import { cameraPicture } from '../../../printers/simulator/camera.ts';
import { SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { createTempDir } from '../../support/fixtures.ts';
import { installPython } from '../python.ts';

const NAME = 'Corner_bracket.gcode';
/** Two pieces. */
const CONTENT = Buffer.alloc(1_500_000, `;${'x'.repeat(998)}\n`);

let python: string;
beforeAll(async () => {
  python = join(await installPython(new URL('requirements.txt', import.meta.url)), 'bin', 'python');
});

it('finds the printer, prints on it, and starts with the same fields as our driver', async () => {
  const picture = cameraPicture(new SimulatedPrinter(), '#ff0000');
  const running = await simulate({ camera: () => picture });
  const { printer, server } = running;
  const { answer } = server.responders![0]!;
  const udp = createSocket('udp4', (query, { port, address }) => udp.send(answer(query)!, port, address));
  onTestFinished(() => void udp.close());
  await once(udp.bind(0, '127.0.0.1'), 'listening');
  const path = join(await createTempDir(), NAME);
  await writeFile(path, CONTENT);

  const script = fileURLToPath(new URL('sdcp-client.py', import.meta.url));
  const env = { ...process.env, no_proxy: '*' };
  const { stdout } = await promisify(execFile)(python, [script, running.url, `${udp.address().port}`, path], {
    env,
  });
  expect(JSON.parse(stdout)).toMatchObject({
    id: running.identity,
    model: 'Centauri Carbon',
    states: [
      [13, NAME],
      [6, NAME],
      [13, NAME],
      [8, ''],
    ],
    history: [{ task_name: NAME, task_status: 2 }],
    files: [{ filename: NAME, size: CONTENT.length }],
    pictureBytes: picture.length,
  });
  expect(printer.run?.file.content?.equals(CONTENT)).toBe(true);
  expect(printer.files.size).toBe(0);

  printer.store(NAME);
  const { driver } = await openDriver(connectAtOnce, running);
  await driver.start({ name: NAME, plateIndex: 1, trays: [] });
  const [theirs, ours] = server.firmware.starts;
  // Elegoo's SDK works out this prefix too, but does not send it.
  expect({ ...ours, path_prefix: '/local' }).toEqual(theirs);
});
