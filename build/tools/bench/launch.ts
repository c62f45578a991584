/** `npm run bench -- launch`: compares the time to a usable window with that of an empty Electron app. */
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { WebSocket } from 'ws';
import { z } from 'zod';
import { type RunningApp, runApp } from '#electron/test/support/app-process.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';
import { startShop } from '#electron/test/support/shop-processes.ts';
import { until } from '#electron/test/support/until.ts';
import { sampleShop } from '#shared/sample/shop.ts';
import { stageElectron } from '../test/electron-layout.ts';
import { findRuntime, runWithElectron } from '../test/electron-runtime.ts';
import type { Measurements } from './benchmarks.ts';
import { formatResults } from './report.ts';

const ROUNDS = 7;
const TIMEOUT_MS = 60_000;

const EMPTY_APP = {
  'package.json': '{ "name": "empty", "main": "main.cjs" }',
  'index.html': '<p class="today-row"><button>Ready</button></p>',
  'main.cjs': `const { app, BrowserWindow } = require('electron');
    app.setPath('userData', __dirname);
    app.whenReady().then(() => new BrowserWindow({ width: 1280, height: 800 }).loadFile('index.html'));`,
};

/** In PrintRaft, this is a task's button on Today. */
const IS_USABLE = `document.querySelector('.today-row button')?.offsetWidth > 0`;
const Targets = z.array(z.object({ webSocketDebuggerUrl: z.string() }));
const Usable = z.object({ result: z.object({ result: z.object({ value: z.literal(true) }) }) });

/** Polls over the bare DevTools protocol, because attaching Playwright would slow down both apps. */
async function timeLaunch(start: () => RunningApp): Promise<Measurements> {
  const startedAt = performance.now();
  const app = start();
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
  socket.terminate();
  await app.kill('SIGTERM');
  return { 'Launch to a usable window (ms)': ms };
}

await runWithElectron(import.meta.url, async () => {
  const shop = await startShop({ workstations: 1, apps: () => true });
  try {
    await seedAsOwner(shop.url(1), sampleShop());
    await shop.app(1).kill('SIGTERM');
    const directory = join(shop.root, 'empty');
    await mkdir(directory);
    for (const [name, text] of Object.entries(EMPTY_APP)) await writeFile(join(directory, name), text);
    const executable = await stageElectron(await findRuntime(), directory, join(shop.root, 'electron'));
    const startPrintRaft = () => {
      shop.spawn(1);
      return shop.app(1);
    };
    const apps = [
      { name: 'PrintRaft', start: startPrintRaft, rounds: new Array<Measurements>() },
      { name: 'empty', start: () => runApp({ executable, args: [] }), rounds: new Array<Measurements>() },
    ];
    // The first launch fills the caches.
    for (const { start } of apps) await timeLaunch(start);
    for (let round = 0; round < ROUNDS; round++)
      for (const { start, rounds } of apps) rounds.push(await timeLaunch(start));
    console.log(formatResults(apps));
  } finally {
    await shop.stopAll();
  }
});
