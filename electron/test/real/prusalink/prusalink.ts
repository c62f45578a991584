/** The real PrusaLink daemon, with a simulated MK3S on its serial port. */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { type TestPrinter, sha1 } from '../../../printers/drivers/testing/test-printer.ts';
import { freePorts } from '../../support/free-ports.ts';
import { until } from '../../support/until.ts';
import type { managePrograms } from '../program.ts';
import { installPython } from '../python.ts';

/** The firmware takes 0.1 s for each move, until it is told to hurry. */
const CONTENT = Buffer.from(`M73 P5 R2\nM83\n${'G1 X1 E0.001\n'.repeat(900)}`);
const STOP_RETRY_MS = 5_000;
const PASSWORD = 'Correct-horse-1';

const Status = z.object({
  printer: z.object({ state: z.string(), temp_nozzle: z.number().optional() }),
  job: z.object({ id: z.int() }).optional(),
});

export async function startPrusaLink(programs: ReturnType<typeof managePrograms>) {
  const python = await installPython(new URL('requirements.txt', import.meta.url));
  const home = await programs.folder();
  const uploads = join(home, 'PrusaLink gcodes');
  const [port, panelPort] = await freePorts(2);
  const url = `http://127.0.0.1:${port}`;
  const key = randomUUID();
  const digest = createHash('md5').update(`maker:Administrator:${PASSWORD}`).digest('hex');
  await writeFile(
    join(home, 'prusalink.ini'),
    `[daemon]\ndata_dir = ${home}\n[cameras]\nauto_detect = False\n`,
  );
  await writeFile(
    join(home, 'prusa_printer_settings.ini'),
    `[printer]\ntype = MK3S\n[service::connect]\nhostname = 127.0.0.1\n` +
      `[service::local]\nusername = maker\ndigest = ${digest}\napi_key = ${key}\n`,
  );

  const api = (method: string, path: string, body?: Buffer, type = 'text/x.gcode') =>
    fetch(`${url}/api/v1${path}`, {
      method,
      headers: { 'x-api-key': key, ...(body && { 'content-type': type }) },
      body: body ? new Uint8Array(body) : null,
    });
  /** Calls a method of `Panel` in run.py. */
  const panel = async (call: string): Promise<unknown> =>
    (await fetch(`http://127.0.0.1:${panelPort}/${call}`, { method: 'POST' })).json();
  const status = async () => Status.parse(await (await api('GET', '/status')).json());
  const reach = (pattern: RegExp) =>
    until(`PrusaLink is ${pattern}`, async () => pattern.test((await status()).printer.state));
  const starts = async () => z.array(z.string()).parse(await panel('starts'));
  const isKnown = async (name: string) => (await api('GET', `/files/local/${name}`)).ok;

  const script = fileURLToPath(new URL('run.py', import.meta.url));
  await programs.start({
    name: 'PrusaLink',
    command: [join(python, 'bin', 'python'), '-B', script, String(port), String(panelPort)],
    cwd: home,
    isReady: async () => (await panel('is_up')) === true && (await isKnown('')),
  });

  /** Undoes what the last test did. Results are then shown for 3 s. */
  async function open(): Promise<TestPrinter> {
    await panel('keep_result/0');
    await panel('proceed');
    await reach(/^(?!ATTENTION)/);
    if ((await status()).printer.state === 'ERROR') await panel('reset');
    // Just after ATTENTION, it may refuse to stop, or not show the job yet.
    let stoppedAt = -Infinity;
    await until('PrusaLink is idle', async () => {
      const { printer, job } = await status();
      if (job && performance.now() - stoppedAt > STOP_RETRY_MS) {
        stoppedAt = performance.now();
        await api('DELETE', `/job/${job.id}`);
      }
      return printer.state === 'IDLE';
    });
    await until('temperatures', async () => (await status()).printer.temp_nozzle !== undefined);
    await panel('keep_result/3');
    for (const name of (await readdir(uploads)).filter((file) => file.endsWith('.gcode')))
      await until(`${name} is gone`, async () => {
        // A file that PrusaLink has not noticed yet, or not yet missed, is an error to it.
        if (existsSync(join(uploads, name))) await api('DELETE', `/files/local/${name}`);
        return !existsSync(join(uploads, name)) && !(await isKnown(name));
      });
    const earlier = (await starts()).length;
    return {
      url,
      secret: PASSWORD,
      content: CONTENT,
      async store(name, content) {
        await api('PUT', `/files/local/${name}`, content);
        await until(`PrusaLink knows ${name}`, () => isKnown(name));
      },
      storedSha1: async (name) =>
        existsSync(join(uploads, name)) ? sha1(await readFile(join(uploads, name))) : null,
      starts: async () => (await starts()).slice(earlier),
      async start(name) {
        await api('POST', `/files/local/${name}`);
        await reach(/PRINTING/);
      },
      async cancel() {
        await panel('stop');
        await reach(/STOPPED/);
      },
      async finish() {
        await panel('hurry');
        await reach(/FINISHED/);
      },
      async halt() {
        await panel('halt');
        await reach(/ERROR/);
      },
    };
  }
  return { open, api, panel, reach, key, files: () => readdir(uploads) };
}
