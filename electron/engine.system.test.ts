/** What `engine.ts` does to V8, as it is built: the flags are V8's own, and may mean something else to its next version. */
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { cp, mkdtemp, readdir, readFile, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { recordsOf } from './in-directory.ts';
import { NODE_FLAGS } from './node-flags.ts';
import { layout } from './storage/files.ts';
import { DIST } from './testing/run-entry.ts';
import { startShop } from './testing/shop-processes.ts';
import { until } from './testing/until.ts';

const run = promisify(execFile);

/** Says how many MB the heap took at most for 300,000 objects, each replaced ten times. */
const CHURN = `
  const kept = new Array(300_000);
  let most = 0;
  for (let n = 0; n < 10 * kept.length; n++) {
    kept[n % kept.length] = { n, some: [n, n, n] };
    if (n % 10_000 === 0) most = Math.max(most, process.memoryUsage().heapTotal);
  }
  console.log(most / 2 ** 20);
`;

it.each(['headless', 'start'])(
  'what %s imports first makes the heap less than half as large for the same work',
  async (entry) => {
    const text = await readFile(join(DIST, 'node', `${entry}.js`), 'utf8');
    // But for the bundler's few lines of helpers.
    const first = /require\("(?!\.\/rolldown)(.+?)"/.exec(text)?.[1];
    expect(first).toBeDefined();
    const flags = ['--import', pathToFileURL(join(DIST, 'node', first ?? '')).href];
    const megabytes = async (nodeArgs: readonly string[]) =>
      Number((await run(process.execPath, [...nodeArgs, '--eval', CHURN])).stdout);
    expect(await megabytes(flags)).toBeLessThan((await megabytes([])) / 2);
  },
);

it('a start takes what the one before compiled', async () => {
  const shop = await startShop({ workstations: 1 });
  onTestFinished(() => shop.stopAll());
  const directory = join(DIST, 'node');
  const caches = (await readdir(directory)).filter((name) => name.endsWith('.cache'));
  const written = () => Promise.all(caches.map(async (name) => (await stat(join(directory, name))).mtimeMs));
  const before = await written();
  await shop.restart(1);
  expect(before).not.toEqual([]);
  // What V8 does not take is written anew.
  expect(await written()).toEqual(before);
});

it('the first start with a snapshot keeps what it compiled for that, too', async () => {
  // A program of its own: other tests have started today's with snapshots.
  const directory = await mkdtemp(join(tmpdir(), 'printraft-program-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const isCache = (name: string) => name.endsWith('.cache');
  await cp(join(DIST, 'node'), directory, { recursive: true, filter: (name) => !isCache(name) });
  const keptBytes = async () => {
    const caches = (await readdir(directory)).filter(isCache);
    const files = await Promise.all(caches.map((name) => stat(join(directory, name))));
    return files.reduce((sum, { size }) => sum + size, 0);
  };
  const shop = await startShop({ workstations: 1, program: () => join(directory, 'headless.js') });
  onTestFinished(() => shop.stopAll());
  const before = await keptBytes();

  const add = async () => {
    const headers = { 'content-type': 'application/json' };
    const body = JSON.stringify({ id: randomUUID(), company: 'Prusa', model: 'MK4' });
    const response = await fetch(`${shop.url(1)}/api/v1/printers`, { method: 'POST', headers, body });
    expect(await response.json()).toEqual({ success: true });
  };
  // As many as it takes for a snapshot at rest.
  for (let n = 0; n < 50; n++) await Promise.all(Array.from({ length: 50 }, add));
  const snapshots = layout(recordsOf(shop.directory(1))).snapshots;
  await until('a snapshot', async () => (await readdir(snapshots)).some((name) => name.endsWith('.snap')));
  await shop.restart(1);
  expect(await keptBytes()).toBeGreaterThan(before);
});

/** What `headless` consists of, in the order in which it is loaded. */
async function partsOfHeadless(): Promise<readonly string[]> {
  const directory = join(DIST, 'node');
  const text = await readFile(join(directory, 'headless.js'), 'utf8');
  return Array.from(text.matchAll(/require\("\.\/(.+?)"/g), ([, name = '']) => join(directory, name));
}

/** What a script prints in a Node that is started as a workstation's is, and has loaded those modules. */
async function saidAfter(modules: readonly string[], script: string): Promise<string> {
  const required = modules.flatMap((name) => ['--require', name]);
  const args = [...NODE_FLAGS, '--expose-internals', ...required, '--eval', script];
  return (await run(process.execPath, args)).stdout.trim();
}

/** Says how many MB new objects have once many of them have stayed: at first, and where that may grow. V8 keeps that room twice. */
const ROOM = `
  const v8 = require('node:v8');
  const room = () => v8.getHeapSpaceStatistics().find((one) => one.space_name === 'new_space').space_size / 2 ** 21;
  const many = () => Array.from({ length: 2_000_000 }, (_, n) => ({ n }));
  many();
  const first = room();
  v8.setFlagsFromString('--semi-space-growth-factor=2');
  many();
  console.log(first, room());
`;

it('new objects have the room that Node was told, although those flags are taken back', async () => {
  expect(await saidAfter(await partsOfHeadless(), ROOM)).toBe('4 8');
});

/** Says which of Node's own modules were compiled from their text. */
const COMPILED = `
  const { internalBinding } = require('internal/test/binding');
  console.log([...internalBinding('builtins').getCacheUsage().compiledWithoutCache].join('\\n'));
`;

it('a start takes the modules of Node as Node has compiled them', async () => {
  const parts = await partsOfHeadless();
  const compiledFor = async (modules: readonly string[]) => (await saidAfter(modules, COMPILED)).split('\n');
  // What it takes to get at the flags, and what is only another name for a global.
  const unavoidable = await compiledFor(['node:v8', 'node:module', 'node:process']);
  const compiled = await compiledFor(parts);
  expect(parts.length).toBeGreaterThan(1);
  expect(compiled.filter((name) => !unavoidable.includes(name))).toEqual([]);
});

it('V8 knows every flag that it is given', async () => {
  const shop = await startShop({ workstations: 1 });
  onTestFinished(() => shop.stopAll());
  const started = shop.process(1);
  await started.kill('SIGTERM');
  expect(started.stderr).not.toContain('flag');
});
