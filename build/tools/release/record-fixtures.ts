/** Makes a format's fixtures with the build that wrote it. See electron/test/released/README.md. */
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { DAY_MS } from '#shared/lib/time.ts';
import { WooStore } from '#electron/stores/testing/woo-store.ts';
import { extract, fixturePaths, KEYS, type Recording, unzip } from '#electron/test/released/fixtures.ts';
import type { ShopApi } from '#electron/test/released/shop-api.ts';
import { until } from '#electron/test/support/until.ts';
import { addPeople, type Shop, startLastPrint, STEPS } from './fill-shop.ts';
import { OldBuild } from './old-build.ts';

const IMPORTED = ['filaments', 'spools', 'printers', 'tasks', 'parts', 'products', 'orders', 'jobs'];
const LISTS = [...IMPORTED, 'prints', 'files', 'activity', 'stock', 'users', 'tokens', 'secrets', 'channels'];

const PLAN = {
  ...STEPS,
  paths: [...LISTS, 'settings', 'stores', 'profiles'].map((name) => `/${name}`),
  /** The exports that a shop can import, by fixture. Products and orders come last, because they use up job IDs. */
  exports: {
    'exports-json': { 'shop.json': '/export' },
    'exports-csv': Object.fromEntries(
      ['filament', 'printers', 'spools', 'jobs', 'products', 'orders'].map((name) => [
        `${name}.csv`,
        `/export/${name}`,
      ]),
    ),
  },
};

export type Release = Readonly<{ format: number; commit: string; checkout: string }>;

const zip = (files: Record<string, Uint8Array>) => zipSync(files, { level: 9 });

/** Leaves out the automatic backups and the reserved space, which would multiply its size. */
function zipFolder(directory: string): Uint8Array {
  const names = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(directory, join(parentPath, name)).replaceAll('\\', '/'))
    .filter((name) => !name.startsWith('backups/') && name !== 'records/reserve');
  return zip(Object.fromEntries(names.sort().map((name) => [name, readFileSync(join(directory, name))])));
}

const lastIndex = async (api: ShopApi) => Number((await api.get('/printers'))['index']);

function snapshotIndex(directory: string): number {
  const folder = join(directory, 'records', 'snapshots');
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.snap')) : [];
  return Math.max(0, ...names.map((name) => Number.parseInt(name)));
}

/** An idle workstation takes a snapshot after 2,500 commands. These change nothing. */
async function takeSnapshot(api: ShopApi, directory: string): Promise<number> {
  const index = await lastIndex(api);
  const commands = Array.from({ length: 500 }, () => ({ type: 'printer.edit', id: 'X1C-1' }));
  for (let n = 0; n < 5; n += 1) await api.send('POST', '/commands', { type: 'batch', commands });
  await until('a snapshot', () => snapshotIndex(directory) > index);
  return snapshotIndex(directory);
}

/** Each export comes after the library's files, because its jobs and products name them. */
async function readExports(api: ShopApi, paths: Record<string, string>): Promise<Uint8Array> {
  const library = (await api.list('/files')).map(({ id, name }) => [name, `/files/${String(id)}/content`]);
  const files: Record<string, Uint8Array> = {};
  for (const [n, [name, path]] of [...library, ...Object.entries(paths)].entries())
    files[`${n + 1}-${String(name)}`] = await api.bytes(String(path));
  return zip(files);
}

/** Runs the shop until it is killed, and returns the contents of each fixture's ZIP file. */
async function runShop(build: OldBuild, scratch: string, plan: typeof PLAN) {
  await using cleanups = new AsyncDisposableStack();
  const store = await WooStore.start((cleanup) => cleanups.defer(cleanup));
  const { demo, directory } = await build.startDemo();
  cleanups.defer(() => demo.signal('SIGKILL'));
  const { workstation, api } = await build.startWorkstation(directory, [], store.env, 'hold-ending.cjs');
  cleanups.defer(() => workstation.signal('SIGKILL'));
  const broken = cleanups.use(createServer((_, response) => response.writeHead(503).end()));
  await once(broken.listen(0, '127.0.0.1'), 'listening');
  const brokenUrl = `http://127.0.0.1:${(broken.address() as AddressInfo).port}`;
  const shop: Shop = { api, build, store, scratch, brokenUrl };

  for (const step of plan.inSnapshot) await step(shop);
  const covered = await takeSnapshot(api, directory);
  const keys = await addPeople(shop);
  for (const step of plan.inLog) await step(shop);

  const files: Record<string, Uint8Array> = {};
  files['exports-csv'] = await readExports(api, plan.exports['exports-csv']);
  for (const step of plan.afterCsv) await step(shop);
  files['exports-json'] = await readExports(api, plan.exports['exports-json']);
  const { url } = await api.send('POST', '/backups', { passphrase: KEYS.passphrase });
  files['backup'] = await api.bytes(String(url).replace('/api/v2', ''));

  workstation.send('hold');
  await workstation.waitForMessage('holding');
  const print = await startLastPrint(shop);
  await workstation.waitForMessage('held');
  await until('the ending is saved', () =>
    readFileSync(join(directory, 'print-endings.json')).includes(print),
  );
  await workstation.kill();
  if (snapshotIndex(directory) !== covered) throw new Error('A snapshot covers the log. Try again.');
  files['folder'] = zipFolder(directory);
  return { files, keys, print, at: Date.now() };
}

/** Resolves once the shop has done what it does on its own, such as scanning files. */
async function settled(api: ShopApi): Promise<void> {
  await until('the shop is idle', async () => {
    const before = await lastIndex(api);
    await delay(2_000);
    return before === (await lastIndex(api));
  });
}

/** Asks for the lists, a report of the last 60 days, and each file and photo. */
async function ask(api: ShopApi, paths: readonly string[], photos: readonly string[] = []) {
  await settled(api);
  const day = (daysAgo: number) => new Date(Date.now() - daysAgo * DAY_MS).toISOString().slice(0, 10);
  const files = (await api.list('/files')).map(({ id }) => `/files/${String(id)}/content`);
  const report = `/reports?by=printer&from=${day(60)}&to=${day(1)}`;
  return api.answers([...paths, report, ...files, ...photos]);
}

/** Writes nothing unless every fixture could be made. Returns the paths that it wrote. */
export async function recordFixtures({ format, commit, checkout }: Release, plan = PLAN): Promise<string[]> {
  await using scratch = await mkdtempDisposable(join(tmpdir(), 'printraft-release-'));
  const inScratch = (name: string) => join(scratch.path, name);
  const build = new OldBuild(checkout, scratch.path);
  const { files, keys, print, at } = await runShop(build, scratch.path, plan);
  for (const [name, bytes] of Object.entries(files)) writeFileSync(inScratch(`${name}.zip`), bytes);

  /** Opens a fixture with the build that wrote it, now that its printers and its store are gone. */
  async function reopen(
    name: string,
    args: string[],
    question: (api: ShopApi) => Promise<Recording['answers']>,
  ) {
    const env = { PRINTRAFT_BACKUP_PASSPHRASE: KEYS.passphrase };
    const { workstation, api } = await build.startWorkstation(inScratch(name), args, env, 'offline.ts');
    return question(api).finally(() => workstation.kill());
  }

  const folder = inScratch('folder.zip');
  const backup = inScratch('backup.zip');
  for (const name of ['folder', 'copy']) extract(folder, inScratch(name));
  const stored = await build.readFolder(inScratch('copy'));
  const empty = Object.keys(stored.records).filter((table) => stored.records[table]?.length === 0);
  if (empty.length > 0) throw new Error(`The shop has no ${empty.join(', ')}. Add some in fill-shop.ts.`);
  const photos = Object.keys(unzip(folder)).flatMap((name) => {
    const [, id] = /^photos\/\d+-(.+)\.jpg$/.exec(name) ?? [];
    return id === undefined ? [] : `/prints/${id}/photo`;
  });

  const recordings: Record<string, Omit<Recording, 'commit' | 'at'>> = {
    folder: {
      ...keys,
      stored,
      form: await build.readForm(),
      answers: await reopen('folder', [], async (api) => {
        await until(
          'the ending is booked',
          async () => (await api.get(`/prints/${print}`))['outcome'] === 'done',
        );
        return ask(api, plan.paths, photos);
      }),
    },
    backup: {
      token: keys.token,
      stored: await build.readBackup(backup),
      answers: await reopen('backup', ['--restore', backup, '--name', 'Office'], (api) =>
        ask(api, plan.paths),
      ),
    },
  };
  for (const name of Object.keys(plan.exports)) {
    const answers = await reopen(name, ['--create', 'Shop', '--name', 'Office'], async (api) => {
      await api.importAll(unzip(inScratch(`${name}.zip`)));
      await settled(api);
      return api.answers(IMPORTED.map((list) => `/${list}`));
    });
    recordings[name] = { answers };
  }

  return Object.entries(files).flatMap(([name, bytes]) => {
    const { path, recordingPath } = fixturePaths(format, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, bytes);
    writeFileSync(recordingPath, gzipSync(JSON.stringify({ commit, at, ...recordings[name] }), { level: 9 }));
    return [path, recordingPath];
  });
}
