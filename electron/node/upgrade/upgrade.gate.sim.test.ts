/** What a conversion keeps and survives. `electron/test/released` compares the records themselves. */
import { cpSync, existsSync } from 'node:fs';
import type * as Fs from 'node:fs/promises';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { FORMAT } from '#shared/contract/format.ts';
import { KeyFiles, keyIdOf } from '../../cluster/secrets/key-files.ts';
import { inspect } from '../../cluster/storage/inspect.ts';
import { storagePaths } from '../../cluster/storage/paths.ts';
import { decrypt } from '../../platform/aes-gcm.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { extract, fixturePaths, KEYS } from '../../test/released/fixtures.ts';
import { createTempDir, readTree } from '../../test/support/fixtures.ts';
import { recordsDir, shopKeysDir } from '../data-dir/access.ts';
import { readStoredState } from '../data-dir/export-records.ts';
import { readOwner, writeOwner } from '../data-dir/owner-file.ts';
import { keyIdsIn } from './upgrade-records.ts';
import { formatOf } from './folder-format.ts';
import { frozenReader } from './frozen-reader.ts';
import { reader } from './reader.ts';
import { earlierRelease } from './releases.ts';
import { upgradeBackup } from './upgrade-backup.ts';
import { finishUpgrade, upgradeFolder } from './upgrade-folder.ts';

type Hook = (operation: string, path: string) => void;
const hooks = vi.hoisted((): { before?: Hook; after?: Hook } => ({}));
vi.mock('node:fs/promises', async (original) => {
  const fs = await original<typeof Fs>();
  const watched = (['rename', 'rm', 'copyFile'] as const).map((name) => {
    const call = async (path: string, ...rest: unknown[]) => {
      hooks.before?.(name, path);
      await Reflect.apply(fs[name], fs, [path, ...rest]);
      hooks.after?.(name, path);
    };
    return [name, call] as const;
  });
  return { ...fs, ...Object.fromEntries(watched) };
});

function unhook(): void {
  delete hooks.before;
  delete hooks.after;
}
afterEach(unhook);

const STAGING = `upgrade-${FORMAT}`;
const upgrade = (directory: string) => upgradeFolder({ directory, log: testLogger() });
const posix = (path: string) => path.replaceAll('\\', '/');

/** @param without parts that only slow a test down */
async function oldFolder(format: number, without: readonly string[] = ['files', 'photos', 'backups']) {
  const directory = await createTempDir();
  extract(fixturePaths(format, 'folder').path, directory);
  for (const name of without) await rm(join(directory, name), { recursive: true, force: true });
  return directory;
}

/** The files of a folder, apart from the space that it reserves. */
async function filesIn(directory: string, ignored = /reserve$/): Promise<Record<string, string>> {
  const files = [...(await readTree(directory))].map(([name, text]) => [posix(name), text] as const);
  return Object.fromEntries(files.filter(([name]) => !ignored.test(name)));
}

async function readAsRelease(format: number, directory: string) {
  const copy = await createTempDir();
  cpSync(directory, copy, { recursive: true });
  return frozenReader(earlierRelease(format)!).readFolder(copy);
}

async function newestSegment(directory: string): Promise<string> {
  const { log } = storagePaths(recordsDir(directory));
  return join(log, (await readdir(log)).sort().at(-1)!);
}

it.each([12, 13])(
  'keeps the term, vote, position and every other file of format %i, and reports its steps',
  async (format) => {
    const directory = await oldFolder(format, []);
    const others = () => filesIn(directory, /^(shop\.json|records\/(log|snapshots|reserve))/);
    const before = await others();
    const stored = await readAsRelease(format, directory);
    const steps: string[] = [];

    await upgradeFolder({ directory, log: testLogger(), onUpgradeStep: (step) => steps.push(step) });

    const { hardState, snapshots, entries, marked } = await inspect(recordsDir(directory));
    expect(hardState).toMatchObject({ term: stored.hardState.term, vote: stored.hardState.vote });
    expect(snapshots.newest?.meta).toMatchObject(stored.meta);
    expect([entries, marked, formatOf(directory)]).toEqual([[], null, FORMAT]);
    expect(await others()).toEqual(before);
    expect(steps).toEqual(['reading', 'converting', 'saving', 'checking']);
    // The next release freezes this reader.
    expect(await reader.readFolder(directory)).toMatchObject({
      meta: stored.meta,
      hardState,
      damaged: false,
    });
  },
);

it('is untouched, or converted and refused by the old build, after a crash at any point', async () => {
  const directory = await oldFolder(8);
  const before = await filesIn(directory);
  const copies = await createTempDir();
  const steps: string[] = [];
  hooks.before = hooks.after = (operation, path) => {
    if (operation === 'copyFile') return;
    cpSync(directory, join(copies, String(steps.length)), {
      recursive: true,
      filter: (name) => !/reserve/.test(name),
    });
    steps.push(`${operation} ${posix(relative(directory, path))}`);
  };
  await upgrade(directory);
  unhook();
  const after = await filesIn(directory);

  const commit = steps.lastIndexOf(`rename ${STAGING}/shop.json`);
  expect(steps.slice(commit)).toEqual(
    expect.arrayContaining(['rename records/log', `rename ${STAGING}/print-endings.json`, `rm ${STAGING}`]),
  );
  for (const [n, step] of steps.entries()) {
    const crashed = join(copies, String(n));
    expect(formatOf(crashed), step).toBe(n < commit ? 8 : FORMAT);
    if (n < commit) expect(await filesIn(crashed, /^upgrade-|reserve$/), step).toEqual(before);
    await finishUpgrade(crashed);
    expect(await filesIn(crashed), step).toEqual(n < commit ? before : after);
  }
});

it('ignores a folder that another program has put among the records', async () => {
  const directory = await oldFolder(8);
  await mkdir(join(storagePaths(recordsDir(directory)).log, '.AppleDouble'));
  await upgrade(directory);
  expect(formatOf(directory)).toBe(FORMAT);
});

describe('a full disk', () => {
  function fillAt(operation: string, pattern: RegExp): void {
    hooks.before = (name, path) => {
      if (name === operation && pattern.test(posix(path)))
        throw Object.assign(new Error('full'), { code: 'ENOSPC' });
    };
  }

  it.each([
    ['copying the log', 'copyFile', /records\/log/],
    ['saving the snapshot', 'rename', /records\/snapshots\//],
    ['committing', 'rename', /shop\.json$/],
  ])('while %s leaves the folder to the old build, and says so', async (_name, operation, pattern) => {
    const directory = await oldFolder(12);
    const before = await filesIn(directory);
    fillAt(operation, pattern);
    await expect(upgrade(directory)).rejects.toThrow(
      `The disk that holds the data folder ${directory} is full. The data could not be updated for this version of PrintRaft, and has been left as it is for the previous version.`,
    );
    expect(await filesIn(directory)).toEqual(before);
  });

  it('after the commit says that the next start finishes', async () => {
    const directory = await oldFolder(12);
    fillAt('rename', /records\/log$/);
    await expect(upgrade(directory)).rejects.toThrow(
      /is full\. The data has been updated, and no longer opens/,
    );
    unhook();
    await finishUpgrade(directory);
    expect((await readStoredState(directory)).shop.jobs.size).toBeGreaterThan(0);
  });
});

describe('a damaged log', () => {
  it('is converted as far as it is intact, and stays marked as damaged', async () => {
    const directory = await oldFolder(12);
    const whole = await readAsRelease(12, directory);
    const segment = await newestSegment(directory);
    const lines = (await readFile(segment, 'utf8')).split('\n');
    await writeFile(segment, lines.with(-6, 'scratched').join('\n'));

    await upgrade(directory);

    const { marked, lastIndex, hardState } = await inspect(recordsDir(directory));
    const { damaged } = storagePaths(recordsDir(directory));
    expect(lastIndex).toBeLessThan(whole.meta.index);
    expect((await readStoredState(directory)).shop.jobs.size).toBeGreaterThan(0);
    expect(hardState).toMatchObject({ term: whole.hardState.term, vote: whole.hardState.vote });
    expect(marked?.[0]?.message).toContain(damaged);
    expect(JSON.stringify(marked)).not.toContain(STAGING);
    expect(await readFile(join(damaged, (await readdir(damaged))[0]!), 'utf8')).toContain('scratched');
  });

  it('is left untouched if it has lost its vote', async () => {
    const directory = await oldFolder(12);
    const { log } = storagePaths(recordsDir(directory));
    for (const name of await readdir(log)) await writeFile(join(log, name), 'scratched\nscratched\n');
    const before = await filesIn(directory);
    await expect(upgrade(directory)).rejects.toMatchObject({
      detail: {
        code: 'upgradeFailed',
        params: { detail: { code: 'voteLost', params: { directory: recordsDir(directory) } } },
      },
    });
    expect(await filesIn(directory)).toEqual(before);
  });
});

it.each([
  ['missing', (records: string) => rm(records, { recursive: true }), /is missing: .* left as it is/],
  [
    'another computer’s',
    async (records: string) => writeOwner(records, { ...(await readOwner(records))!, node: 'other' }),
    /belongs to another computer .* left as it is/,
  ],
])(
  'stays in its format if the records are %s, so that the right ones can be put back',
  async (_, spoil, message) => {
    const directory = await oldFolder(12);
    await spoil(recordsDir(directory));
    const before = await filesIn(directory);
    await expect(upgrade(directory)).rejects.toThrow(message);
    expect(await filesIn(directory)).toEqual(before);
  },
);

it('converts a workstation that has joined, but has no records yet', async () => {
  const directory = await oldFolder(12, ['files', 'records']);
  const path = join(directory, 'shop.json');
  await writeFile(path, JSON.stringify({ ...JSON.parse(await readFile(path, 'utf8')), started: false }));
  await upgrade(directory);
  expect(formatOf(directory)).toBe(FORMAT);
  expect(await inspect(recordsDir(directory))).toMatchObject({
    lastIndex: 0,
    hardState: { term: 0 },
    marked: null,
  });
});

it.each([
  ['the shop key', true],
  ['a key of its own while the shop key is out of reach', false],
])('seals a camera’s query of format 8 with %s', async (_name, hasKey) => {
  const directory = await oldFolder(8);
  const [shopKeyFile] = await readdir(shopKeysDir(directory));
  if (!hasKey) await rm(shopKeysDir(directory), { recursive: true });

  await upgrade(directory);

  const { printers, secrets } = (await readStoredState(directory)).shop;
  const [name] = [...printers.values()].flatMap(
    ({ connection }) => connection?.cameraPathSecretNames?.at(-1) ?? [],
  );
  const { id, keyId, ciphertext } = secrets.get(name)!;
  const key = await new KeyFiles(shopKeysDir(directory), undefined, testLogger()).get(keyId);
  expect(decrypt(key!, ciphertext, id).toString()).toBe(KEYS.cameraQuery);
  expect(`${keyId}.json` === shopKeyFile).toBe(hasKey);
  expect(`${[...secrets.values()][0]?.keyId}.json`).toBe(shopKeyFile);
  expect(existsSync(join(directory, STAGING))).toBe(false);
});

it('gives a camera’s path and query a new key if a backup of format 8 is restored without its secrets', async () => {
  const { records } = await readAsRelease(8, await oldFolder(8));
  const upgraded = await upgradeBackup(earlierRelease(8)!, records, 0, null);
  expect(keyIdsIn(records).length).toBeGreaterThan(1);
  expect(keyIdsIn(upgraded.records)).toEqual(Array(2).fill(keyIdOf(upgraded.key!)));
});
