/** The real OctoPrint with its virtual printer. */
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { copyFile, mkdir, readFile, readdir, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { z } from 'zod';
import { encodePath } from '../../../printers/drivers/http.ts';
import { type TestPrinter, sha1 } from '../../../printers/drivers/testing/test-printer.ts';
import { freePorts } from '../../support/free-ports.ts';
import { until } from '../../support/until.ts';
import type { managePrograms } from '../program.ts';
import { installPython } from '../python.ts';

/** The virtual printer takes 0.1 s for each move, until `M220` speeds it up. */
const CONTENT = Buffer.from(`M220 S100\nG91\nG1 F60\n${'G1 X1 E0.001\n'.repeat(1200)}`);

export const UUID = randomUUID();

const CONFIG = {
  server: {
    firstRun: false,
    onlineCheck: { enabled: false },
    pluginBlocklist: { enabled: false },
    pythonEolCheck: { enabled: false },
  },
  gcodeAnalysis: { runAt: 'never' },
  plugins: {
    // These use the network.
    _disabled: [
      'announcements',
      'errortracking',
      'health_check',
      'pluginmanager',
      'softwareupdate',
      'tracking',
    ],
    discovery: { addresses: ['127.0.0.1'], upnpUuid: UUID },
    virtual_printer: { enabled: true, throttle: 0, simulated_errors: [], simulateReset: false },
  },
};

const Job = z.object({ state: z.string() });
const Connection = z.object({ current: z.object({ state: z.string() }) });

export async function startOctoPrint(programs: ReturnType<typeof managePrograms>) {
  const python = await installPython(new URL('requirements.txt', import.meta.url));
  const home = await programs.folder();
  const uploads = join(home, 'uploads');
  const [port] = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  const secret = randomUUID();
  // JSON is YAML.
  await writeFile(join(home, 'config.yaml'), JSON.stringify(CONFIG));
  const user = { active: true, apikey: secret, password: '', groups: ['admins', 'users'], permissions: [] };
  await writeFile(join(home, 'users.yaml'), JSON.stringify({ shop: user }));

  await mkdir(join(home, 'plugins'));
  await copyFile(new URL('preprocessor.py', import.meta.url), join(home, 'plugins', 'preprocessor.py'));

  /** Sends a request, and throws unless it succeeds. */
  async function api(method: string, path: string, body?: object): Promise<unknown> {
    const isJson = body !== undefined && !(body instanceof FormData);
    const response = await fetch(`${url}/api${path}`, {
      method,
      headers: { 'x-api-key': secret, ...(isJson && { 'content-type': 'application/json' }) },
      body: isJson ? JSON.stringify(body) : (body ?? null),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return text && JSON.parse(text);
  }
  /** The job can go on saying "Starting" for a whole print. */
  async function state() {
    const text = Job.parse(await api('GET', '/job')).state;
    if (text !== 'Starting') return text;
    const { current } = Connection.parse(await api('GET', '/connection'));
    return current.state === 'Printing' ? current.state : text;
  }
  const reach = (pattern: RegExp) =>
    until(`OctoPrint is ${pattern}`, async () => pattern.test(await state()));
  /** Types into OctoPrint's terminal. */
  const send = (...commands: string[]) => api('POST', '/printer/command', { commands });

  const address = ['--host', '127.0.0.1', '--port', String(port)];
  const child = await programs.start({
    name: 'OctoPrint',
    command: [join(python, 'bin', 'octoprint'), '--basedir', home, 'serve', '--iknowwhatimdoing', ...address],
    isReady: async () => (await state()) !== '',
  });

  async function connect() {
    await api('POST', '/connection', { command: 'connect', port: 'VIRTUAL', baudrate: 115_200 });
    await reach(/^Operational/);
    await until('temperatures', async () => JSON.stringify(await api('GET', '/printer')).includes('tool0'));
  }
  async function cancel() {
    await api('POST', '/job', { command: 'cancel' });
    await reach(/^Operational/);
  }

  /** Undoes what the last test did. */
  async function open(): Promise<TestPrinter> {
    if (/^(Printing|Paused)/.test(await state())) await cancel();
    if (/^(Offline|Error)/.test(await state())) await connect();
    await reach(/^Operational/);
    for (const name of await readdir(uploads))
      if (!name.startsWith('.')) await api('DELETE', `/files/local/${encodePath(name)}`);
    const logged = child.stdout.length;
    return {
      url,
      secret,
      content: CONTENT,
      store(name, content) {
        const form = new FormData();
        form.set('file', new Blob([new Uint8Array(content)]), basename(name));
        if (name.includes('/')) form.set('path', dirname(name));
        return api('POST', '/files/local', form);
      },
      storedSha1: async (name) =>
        existsSync(join(uploads, name)) ? sha1(await readFile(join(uploads, name))) : null,
      starts() {
        const lines = child.stdout.slice(logged).matchAll(/Print job started - origin: local, path: (.*?),/g);
        return Promise.resolve([...lines].map(([, name = '']) => name));
      },
      async start(name) {
        await api('POST', `/files/local/${encodePath(name)}`, { command: 'select', print: true });
        await reach(/^Printing/);
      },
      cancel,
      async finish() {
        await send('M220 S1000000');
        await reach(/^Operational/);
      },
      async halt() {
        await send('!!DEBUG:trigger_fatal_error_marlin');
        await reach(/error/i);
      },
    };
  }
  return { open, api, send };
}
