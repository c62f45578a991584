/** The real Moonraker in front of the real Klipper host, with smart plugs for the printer and a lamp. */
import { once } from 'node:events';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { mkdir, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { type AddressInfo, connect } from 'node:net';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type TestPrinter, sha1 } from '../../../printers/drivers/testing/test-printer.ts';
import { createHttpServer } from '../../../printers/simulator/server.ts';
import { freePorts } from '../../support/free-ports.ts';
import { until } from '../../support/until.ts';
import type { managePrograms } from '../program.ts';
import { installPython } from '../python.ts';
import { DICTIONARY } from './dictionary.ts';

type Programs = ReturnType<typeof managePrograms>;

const here = (name: string) => new URL(name, import.meta.url);

/** Each step takes about a quarter of a second. */
export const gcode = (...parts: (string | number)[]) =>
  Buffer.from(
    [
      'SET_GCODE_VARIABLE MACRO=STEP VARIABLE=fast VALUE=0',
      'SET_KINEMATIC_POSITION X=0 Y=0 Z=0',
      'M83',
      'G1 X1 Y1 E0.1 F6000',
      ...parts,
    ]
      .map((part) => (typeof part === 'number' ? 'STEP\n'.repeat(part) : `${part}\n`))
      .join(''),
  );

/** Moonraker makes up its API key, and tells it to a client of its Unix socket. */
async function readKey(path: string): Promise<string> {
  const socket = connect(path);
  socket.write(`${JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'access.get_api_key' })}\x03`);
  for await (const data of socket) {
    const key = /"result": ?"(\w+)"/.exec(String(data))?.[1];
    if (key !== undefined) return key;
  }
  throw new Error('Moonraker did not tell its key.');
}

/** Starts Moonraker alone. Those with the same `temporary` folder behave like several on one computer. */
export async function startMoonraker(programs: Programs, temporary: string, moreConfig = '') {
  const python = await installPython(here('requirements.txt'));
  const home = await programs.folder();
  const [port] = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  await mkdir(join(home, 'config'));
  await mkdir(join(home, 'gcodes'));
  // Without this file, Moonraker downloads it.
  await mkdir(join(home, 'misc'));
  await writeFile(join(home, 'misc', 'usb.ids'), '');
  await writeFile(
    join(home, 'config', 'moonraker.conf'),
    `[server]
host: 127.0.0.1
port: ${port}
klippy_uds_address: ${join(home, 'klippy.sock')}
[machine]
provider: none
validate_service: False
[file_manager]
enable_object_processing: True
[announcements]
dev_mode: True
[history]
[authorization]
${moreConfig}`,
  );
  let secret = '';

  /** Sends a request, and throws unless it succeeds. */
  async function api<T = unknown>(method: string, path: string, body?: FormData): Promise<T> {
    const headers = { 'x-api-key': secret };
    const response = await fetch(url + path, { method, headers, body: body ?? null });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return (JSON.parse(text) as { result: T }).result;
  }

  const launch = () =>
    programs.start({
      name: 'Moonraker',
      command: [join(python, 'bin', 'python'), '-m', 'moonraker', '--datapath', home, '--nologfile'],
      env: { TMPDIR: temporary },
      async isReady() {
        secret ||= await readKey(join(home, 'comms', 'moonraker.sock'));
        await api('GET', '/server/info');
        return true;
      },
    });
  let child = await launch();
  /** Kills Moonraker alone, and starts it again after `meanwhile`. */
  async function crash(meanwhile: () => Promise<unknown>) {
    await child.kill();
    await meanwhile();
    child = await launch();
  }
  const stored = (name: string) => readFile(join(home, 'gcodes', name)).catch(() => null);
  return { url, secret, home, api, stored, crash };
}

async function startKlipper(programs: Programs, home: string) {
  const python = await installPython(here('requirements.txt'));
  const packages = join(await installPython(here('klipper.txt')), 'lib');
  const [version = ''] = await readdir(packages);
  await writeFile(join(home, 'dictionary.json'), JSON.stringify(DICTIONARY));
  await programs.start({
    name: 'Klipper',
    command: [
      join(python, 'bin', 'python'),
      ...[here('board.py'), here('printer.cfg')].map((file) => fileURLToPath(file)),
      '-o',
      '/dev/null',
      '-d',
      'dictionary.json',
      '-a',
      'klippy.sock',
      '-I',
      'printer',
    ],
    cwd: home,
    env: { PYTHONPATH: join(packages, version, 'site-packages') },
    isReady: () => Promise.resolve(existsSync(join(home, 'klippy.sock'))),
  });
}

const plugConfig = (name: string, url: string) => `[power ${name}]
type: http
on_url: ${url}/${name}/on
off_url: ${url}/${name}/off
status_url: ${url}/${name}
response_template: {http_request.last_response().json()}
`;

export async function startKlipperPrinter(programs: Programs, temporary: string, moreConfig = '') {
  const plugs: Record<string, string> = { printer: 'on', lamp: 'off' };
  /** Switches the board without Moonraker's knowledge. */
  let setPower: (on: boolean) => void = () => undefined;
  const server = createHttpServer(({ url }) => {
    const [, name = '', state] = url.pathname.split('/');
    if (state !== undefined) plugs[name] = state;
    if (state !== undefined && name === 'printer') setPower(state === 'on');
    return { status: 200, body: plugs[name] };
  }).unref();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const plugUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const config = Object.keys(plugs).map((name) => plugConfig(name, plugUrl));
  const moonraker = await startMoonraker(programs, temporary, config.join('') + moreConfig);
  const { url, secret, home, api, stored } = moonraker;
  setPower = (on) => (on ? rmSync(join(home, 'off'), { force: true }) : writeFileSync(join(home, 'off'), ''));
  await startKlipper(programs, home);

  async function stateOf(object: string) {
    type Query = { status: Record<string, { state: string }> };
    const answer = await api<Query>('GET', `/printer/objects/query?${object}=state`).catch(() => null);
    return answer?.status[object]?.state ?? '';
  }
  const reach = (object: string, pattern: RegExp) =>
    until(`${object} is ${pattern}`, async () => pattern.test(await stateOf(object)));
  /** Types into the console, and waits until Klipper has carried it out. */
  const send = (script: string) => api('POST', `/printer/gcode/script?script=${encodeURIComponent(script)}`);
  const switchPlug = (action: 'on' | 'off') =>
    api('POST', `/machine/device_power/device?device=printer&action=${action}`);
  const jobs = async () =>
    (await api<{ jobs: { filename: string }[] }>('GET', '/server/history/list?limit=0&order=asc')).jobs;
  async function cancel() {
    await api('POST', '/printer/print/cancel');
    await reach('print_stats', /cancelled/);
  }
  /** Moonraker answers queries before it follows prints. */
  const ready = () =>
    until('Klipper is ready', async () => {
      const { klippy_state } = await api<{ klippy_state: string }>('GET', '/server/info');
      return klippy_state === 'ready';
    });
  await ready();

  /** Undoes what the last test did. */
  async function open(): Promise<TestPrinter> {
    await switchPlug('on');
    setPower(true);
    if ((await stateOf('webhooks')) !== 'ready') await api('POST', '/printer/firmware_restart');
    await ready();
    if ((await stateOf('print_stats')) !== 'standby') await send('CANCEL_PRINT\nSDCARD_RESET_FILE');
    await reach('idle_timeout', /Idle|Ready/);
    for (const name of await readdir(join(home, 'gcodes')))
      await rm(join(home, 'gcodes', name), { recursive: true });
    const earlier = (await jobs()).length;
    return {
      url,
      secret,
      content: gcode(1000),
      store(name, content) {
        const form = new FormData();
        form.set('file', new Blob([new Uint8Array(content)]), basename(name));
        if (name.includes('/')) form.set('path', dirname(name));
        return api('POST', '/server/files/upload', form);
      },
      storedSha1: (name) => stored(name).then((content) => content && sha1(content)),
      starts: async () => (await jobs()).slice(earlier).map(({ filename }) => filename),
      async start(name) {
        await api('POST', `/printer/print/start?filename=${encodeURIComponent(name)}`);
        await until(
          'the job is recorded',
          async () => (await jobs()).slice(earlier).at(-1)?.filename === name,
        );
      },
      cancel,
      async finish() {
        await send('SET_GCODE_VARIABLE MACRO=STEP VARIABLE=fast VALUE=1');
        await reach('print_stats', /complete/);
      },
      async halt() {
        await api('POST', '/printer/emergency_stop');
        await reach('webhooks', /shutdown/);
      },
    };
  }
  return { ...moonraker, open, ready, send, reach, switchPlug, setPower };
}
