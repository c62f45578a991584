/** Tests the packaged app's contents, fuses and startup. */
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { listPackage } from '@electron/asar';
import { FuseV1Options, getCurrentFuseWire } from '@electron/fuses';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { RELEASES } from '#electron/node/upgrade/releases.ts';
import { WooStore } from '#electron/stores/testing/woo-store.ts';
import { addPrinterWithRetry } from '#electron/test/support/add-printer.ts';
import { runApp } from '#electron/test/support/app-process.ts';
import type { RunningApp } from '#electron/test/support/app-process.ts';
import { sendAsOwner } from '#electron/test/support/canary.ts';
import { freePorts } from '#electron/test/support/free-ports.ts';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { RunningProcess } from '#electron/test/support/running-process.ts';
import { until } from '#electron/test/support/until.ts';
import { renderIcons } from '../icons/files.ts';
import { runQuietly } from '../tools/test/run-quietly.ts';
import { pack } from './testing/pack.ts';
import type { Packed } from './testing/pack.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';

/** Byte value of an enabled fuse, which @electron/fuses does not export. */
const FUSE_ENABLED = '1'.charCodeAt(0);
const SMOKE = fileURLToPath(new URL('smoke.ts', import.meta.url));
const FEED = 'https://printraft.example/updates';

let packed: Packed;
let executable: string;

beforeAll(async () => {
  packed = await pack(['--linux', 'dir', '--feed', FEED]);
  executable = join(packed.app, 'printraft');
});
afterAll(() => packed.remove());

type Started = Readonly<{ app: RunningApp; url: string; data: string }>;

/** Starts the packaged app on an empty data directory. */
async function start(args: readonly string[] = [], env: Record<string, string> = {}): Promise<Started> {
  const data = await createTempDir();
  const [http = 0, peerPort = 0] = await freePorts(2);
  const addressFlags = ['--http', `127.0.0.1:${http}`, '--link', `127.0.0.1:${peerPort}`];
  const baseArgs = ['--data', data, '--create', 'A', ...addressFlags];
  const app = runApp({ executable, args: [...args, ...baseArgs], env });
  onTestFinished(async () => {
    await app.kill();
  });
  await app.ready();
  return { app, url: `http://127.0.0.1:${http}`, data };
}

describe('packaged app', () => {
  it('contains exactly the expected files', async () => {
    const icons = (await renderIcons())
      .map(({ path }) => `/dist/desktop/icons/${path}`)
      .filter((path) => /\/(app\/|tray-)/.test(path));
    const chunks = (await readdir('dist/node')).filter((name) =>
      /^(?:main|worker-script)-.*\.cjs$/.test(name),
    );
    const expected = [
      '/package.json',
      '/dist/node/main.cjs',
      ...chunks.map((name) => `/dist/node/${name}`),
      '/dist/node/packaged.mjs',
      '/dist/node/preload.cjs',
      ...RELEASES.map(({ format }) => `/dist/node/readers/${format}.cjs.br`),
      '/dist/node/scheme.cjs',
      '/dist/renderer/index.html',
      '/dist/renderer/icon.svg',
      '/dist/renderer/third-party-notices.js',
      '/dist/renderer/assets/chart-canvas-HASH.js',
      '/dist/renderer/assets/index-HASH.css',
      '/dist/renderer/assets/index-HASH.js',
      '/dist/renderer/assets/model-scene-HASH.js',
      ...icons,
    ];
    const listed = listPackage(join(packed.app, 'resources', 'app.asar'), { isPack: false });
    const folders = new Set(listed.map((path) => path.slice(0, path.lastIndexOf('/'))));
    const files = listed.filter((path) => !folders.has(path));
    const normalised = files.map((path) => path.replace(/(assets\/[a-z-]+)-[\w-]{8}\./, '$1-HASH.'));
    expect(normalised.sort()).toEqual(expected.sort());
  });

  it('omits the default Electron app', async () => {
    const all = await readFile(join(packed.app, 'resources', 'default_app.asar')).catch(() => null);
    expect(all).toBeNull();
  });

  it('ships the notices of bundled packages only', async () => {
    const notices = await readFile(join(packed.app, 'resources', 'third-party-notices.txt'), 'utf8');
    for (const name of ['react', 'fastify', '@seald-io/nedb']) expect(notices).toContain(`\n${name} `);
    expect(notices).not.toContain('\nvitest ');
  });

  it('names its update feed', async () => {
    expect(await readFile(join(packed.app, 'resources', 'app-update.yml'), 'utf8')).toContain(`url: ${FEED}`);
  });

  it('passes the smoke test, which another program fails', async () => {
    const smoke = (program: string) => runQuietly(process.execPath, [SMOKE, program], 180_000);
    expect(await smoke(executable)).toContain('showed a new printer and quit');
    await expect(smoke('/bin/true')).rejects.toThrow('did not send ready');
  });
});

describe('subcommands', () => {
  /** Runs a script without a display, in which `printraft` is the packaged executable. */
  async function shell(script: string, data: string) {
    const prelude = 'set -o pipefail; printraft() { "$0" --no-sandbox "$@"; }';
    const env = { DISPLAY: undefined, WAYLAND_DISPLAY: undefined, PRINTRAFT_DATA: data };
    const child = new RunningProcess('bash', ['-c', `${prelude}; ${script}`, executable], { env, cwd: data });
    return { ...(await child.ended), stdout: child.stdout, stderr: child.stderr };
  }

  it.each([
    ['--version', 0, /^\d+\.\d+\.\d+\S*$/m],
    ['--help | cat', 0, /Usage: printraft/],
    ['--help | true', 0, /^(?!.*EPIPE)/s],
    ['statsu', 2, /Did you mean status/],
    ['status', 3, /No workstation is running/],
    ['--help > /dev/full', 70, /Cannot write to stdout/],
  ])('printraft %s exits with %i', async (line, expected, output) => {
    const { code, stdout, stderr } = await shell(`printraft ${line}`, await createTempDir());
    expect(stdout + stderr).toMatch(output);
    expect(code).toBe(expected);
  });

  it('control the running app, read stdin and write all their output to a slow pipe', async () => {
    const { url, data } = await start();
    await addPrinterWithRetry(url, 'packed');
    const rows = Array.from({ length: 400 }, (_, n) => `P${n},Prusa,MK4S\n`);
    await writeFile(join(data, 'printers.csv'), `Name,Maker,Model\n${rows.join('')}`);
    expect(await shell('printraft import printers.csv', data)).toMatchObject({ code: 0 });
    const { stdout } = await shell('printraft printers list --json | { sleep 3; cat; }', data);
    expect(stdout.length).toBeGreaterThan(65_536);
    expect(JSON.parse(stdout)).toHaveLength(401);
    const addUser = 'echo a-long-enough-password | printraft users add Ann --role admin';
    expect(await shell(addUser, data)).toMatchObject({ code: 0 });
    expect(await shell(addUser, data)).toMatchObject({ code: 1, stdout: '' });
  });
});

describe('fuses', () => {
  it('are set in the executable', async () => {
    const wire = await getCurrentFuseWire(executable);
    const on = (option: FuseV1Options) => Number(wire[option]) === FUSE_ENABLED;
    expect({
      runAsNode: on(FuseV1Options.RunAsNode),
      cookieEncryption: on(FuseV1Options.EnableCookieEncryption),
      nodeOptions: on(FuseV1Options.EnableNodeOptionsEnvironmentVariable),
      nodeInspect: on(FuseV1Options.EnableNodeCliInspectArguments),
      asarIntegrity: on(FuseV1Options.EnableEmbeddedAsarIntegrityValidation),
      onlyAsar: on(FuseV1Options.OnlyLoadAppFromAsar),
      ownSnapshot: on(FuseV1Options.LoadBrowserProcessSpecificV8Snapshot),
      filePrivileges: on(FuseV1Options.GrantFileProtocolExtraPrivileges),
    }).toEqual({
      runAsNode: false,
      cookieEncryption: false,
      nodeOptions: true,
      nodeInspect: false,
      asarIntegrity: true,
      onlyAsar: true,
      ownSnapshot: false,
      filePrivileges: false,
    });
  });

  it('let NODE_EXTRA_CA_CERTS add the certificate of a store', async () => {
    const store = await WooStore.start();
    const { url } = await start([], store.env);
    await addPrinterWithRetry(url, 'packed');
    expect((await sendAsOwner(url, 'POST', '/stores', store.connection)).status).toBe(201);
  });

  it('block run-as-Node, NODE_OPTIONS, --inspect and loading an unpacked app', async () => {
    const dir = await createTempDir();
    const trace = join(dir, 'trace');
    const script = join(dir, 'intruder.cjs');
    await writeFile(script, `require('node:fs').writeFileSync(${JSON.stringify(trace)}, 'was here');`);
    const rogueApp = join(packed.app, 'resources', 'app');
    await mkdir(rogueApp);
    await writeFile(join(rogueApp, 'package.json'), '{"name":"intruder","main":"main.cjs"}');
    await writeFile(join(rogueApp, 'main.cjs'), await readFile(script));

    const env = { ELECTRON_RUN_AS_NODE: '1', NODE_OPTIONS: `--require ${script}` };
    const { app, url } = await start(['--inspect=0'], env);

    // The real app started and none of the attacks took effect.
    await until('an answer', async () => (await fetchAsOwner(`${url}/api/v1/printers`)).ok);
    expect(await readFile(trace, 'utf8').catch(() => null)).toBeNull();
    expect(app.stderr).not.toContain('Debugger listening');
  });
});
