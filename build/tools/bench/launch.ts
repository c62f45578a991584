/**
 * `npm run bench -- launch [--hidden] [OTHER_CHECKOUT]`: compares the time to a usable window with that of an empty
 * Electron app and another build. With `--hidden`, compares the memory in the tray instead. Needs Linux.
 */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { WebSocket } from 'ws';
import { z } from 'zod';
import { type RunningApp, runApp } from '#electron/test/support/app-process.ts';
import { freePorts } from '#electron/test/support/free-ports.ts';
import type * as Owner from '#electron/test/support/owner.ts';
import { until } from '#electron/test/support/until.ts';
import type * as Sample from '#shared/sample/shop.ts';
import { stageElectron } from '../test/electron-layout.ts';
import { findRuntime, runWithElectron } from '../test/electron-runtime.ts';
import type { Measurements } from './benchmarks.ts';
import { formatResults } from './report.ts';

type Start = (...flags: string[]) => RunningApp;

const ROUNDS = 7;
const HIDDEN_ROUNDS = 3;
/** Long enough for the garbage collections that follow a start. */
const SETTLE_MS = 100_000;
const TIMEOUT_MS = 60_000;
/** Where the sample shop is now, and where commit d0cef8e5 had it. */
const SAMPLES = ['shared/sample/shop.ts', 'shared/domain/sample/shop.ts'];

const EMPTY_APP = {
  'package.json': '{ "name": "empty", "main": "main.cjs" }',
  'index.html': '<p class="today-row"><button>Ready</button></p>',
  'main.cjs': `const { app, BrowserWindow } = require('electron');
    app.setPath('userData', __dirname);
    app.whenReady().then(() => new BrowserWindow({ width: 1280, height: 800 }).loadFile('index.html'))
      .then(() => process.send('ready'));`,
};

/** In PrintRaft, this is a task's button on Today. */
const IS_USABLE = `document.querySelector('.today-row button')?.offsetWidth > 0`;
const Targets = z.array(z.object({ webSocketDebuggerUrl: z.string() }));
const Usable = z.object({ result: z.object({ result: z.object({ value: z.literal(true) }) }) });

/** Adds up the app's processes, which form a group. See proc(5). */
async function readUsage({ pid }: RunningApp) {
  const usage = { cpuMs: 0, megabytes: 0 };
  for (const id of await readdir('/proc')) {
    const read = (file: string) => readFile(join('/proc', id, file), 'utf8').catch(() => '');
    const fields = (await read('stat')).split(') ').at(-1)?.split(' ') ?? [];
    if (Number(fields[2]) !== pid) continue;
    usage.cpuMs += 10 * (Number(fields[11]) + Number(fields[12]));
    usage.megabytes += Number(/Pss_Anon:\s+(\d+)/.exec(await read('smaps_rollup'))?.[1] ?? 0) / 1_024;
  }
  return usage;
}

/** Polls over the bare DevTools protocol, because attaching Playwright would slow down both apps. */
async function timeLaunch(start: Start): Promise<Measurements> {
  const startedAt = performance.now();
  const app = start();
  const ready = app.ready().then(() => performance.now() - startedAt);
  const list = `http://${new URL(await app.devTools()).host}/json/list`;
  const page = await until(
    'a window',
    async () => Targets.parse(await (await fetch(list)).json())[0],
    TIMEOUT_MS,
  );
  const socket = new WebSocket(page.webSocketDebuggerUrl);
  await once(socket, 'open');
  const isUsable = async () => {
    socket.send(JSON.stringify({ id: 1, method: 'Runtime.evaluate', params: { expression: IS_USABLE } }));
    return Usable.safeParse(JSON.parse(String((await once(socket, 'message'))[0]))).success;
  };
  await until('a usable window', isUsable, TIMEOUT_MS);
  const ms = performance.now() - startedAt;
  const { cpuMs } = await readUsage(app);
  socket.terminate();
  const readyMs = await ready;
  // Lets the app save its caches.
  await sleep(1_000);
  await app.kill('SIGTERM');
  return {
    'Usable window (ms)': ms,
    'CPU time until then (ms)': cpuMs,
    'Window and HTTP (ms)': Math.max(ms, readyMs),
  };
}

async function measureHidden(start: Start): Promise<Measurements> {
  const app = start('--hidden');
  await sleep(SETTLE_MS);
  const { megabytes } = await readUsage(app);
  await app.kill('SIGTERM');
  return { 'Anonymous memory in the tray (MB)': megabytes };
}

/** Fills a shop with the checkout's own sample, because another's commands may differ. */
async function prepareCheckout(checkout: string, directory: string): Promise<Start> {
  const executable = await stageElectron(await findRuntime(), checkout, join(directory, 'electron'));
  const [http, link] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`) as [string, string];
  const args = ['--data', join(directory, 'data'), '--create', 'Shop', '--http', http, '--link', link];
  const { seedAsOwner } = (await import(join(checkout, 'electron/test/support/owner.ts'))) as typeof Owner;
  const sample = SAMPLES.map((path) => join(checkout, path)).find(existsSync) ?? '';
  const { sampleShop } = (await import(sample)) as typeof Sample;
  const app = runApp({ executable, args });
  await app.ready();
  await seedAsOwner(`http://${http}`, sampleShop());
  await app.kill('SIGTERM');
  // Two builds would keep replacing each other's code cache.
  const env = { PRINTRAFT_RUNTIME_DIR: join(directory, 'runtime') };
  return (...flags) => runApp({ executable, args: [...flags, ...args], env });
}

async function prepareEmpty(directory: string): Promise<Start> {
  await mkdir(directory);
  for (const [name, text] of Object.entries(EMPTY_APP)) await writeFile(join(directory, name), text);
  const executable = await stageElectron(await findRuntime(), directory, `${directory}-electron`);
  return () => runApp({ executable, args: [] });
}

await runWithElectron(import.meta.url, async () => {
  const { values, positionals } = parseArgs({
    options: { hidden: { type: 'boolean' } },
    allowPositionals: true,
  });
  const root = await mkdtemp(join(tmpdir(), 'printraft-bench-'));
  const apps: { name: string; start: Start; rounds: Measurements[] }[] = [];
  try {
    for (const [n, name] of ['.', ...positionals].entries())
      apps.push({ name, start: await prepareCheckout(resolve(name), join(root, String(n))), rounds: [] });
    if (!values.hidden)
      apps.push({ name: 'empty', start: await prepareEmpty(join(root, 'empty')), rounds: [] });
    // The first launch fills the caches.
    for (const { start } of apps) await timeLaunch(start);
    if (values.hidden) {
      for (let round = 0; round < HIDDEN_ROUNDS; round++)
        await Promise.all(apps.map(async ({ start, rounds }) => rounds.push(await measureHidden(start))));
    } else {
      for (let round = 0; round < ROUNDS; round++)
        for (const { start, rounds } of round % 2 === 0 ? apps : apps.toReversed())
          rounds.push(await timeLaunch(start));
    }
    console.log(formatResults(apps));
  } finally {
    await rm(root, { recursive: true, force: true });
  }
});
