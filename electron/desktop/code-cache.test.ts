import { chmod, chown, readFile, stat, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { createTempDir } from '../test/support/fixtures.ts';
import { loadWithCodeCache } from './code-cache.ts';

/** A program of two bundles that require each other, launched once. */
async function setUp() {
  const folder = await createTempDir();
  const file = join(folder, 'cache', 'code-cache');
  const chunk = join(folder, 'chunk.cjs');
  await writeFile(join(folder, 'entry.cjs'), `exports.n = 1; exports.text = require('./chunk.cjs').text;`);
  await writeFile(
    chunk,
    `exports.text = require('node:path').extname('a.first') + require('./entry.cjs').n; // End`,
  );
  const modifiedAt = () =>
    stat(file, { bigint: true }).then(
      ({ mtimeNs }) => mtimeNs,
      () => null,
    );
  const launch = async () => {
    const before = await modifiedAt();
    const { exports, save } = loadWithCodeCache(join(folder, 'entry.cjs'), file);
    await save();
    return { text: (exports as { text: string }).text, isCompiled: (await modifiedAt()) !== before };
  };
  expect(await launch()).toEqual({ text: '.first1', isCompiled: true });
  return { folder, file, chunk, launch };
}

const change = async (path: string, edit: (text: string) => string) =>
  writeFile(path, edit(await readFile(path, 'latin1')), 'latin1');

type Damage = [string, (file: string) => Promise<void>];
const DAMAGE: Damage[] = [
  [
    'has a changed constant, which V8 would accept',
    (file) => change(file, (text) => text.replace('first', 'wrong')),
  ],
  ['is truncated', (file) => change(file, (text) => text.slice(0, -20))],
  ['is empty', (file) => writeFile(file, '')],
];
if (process.geteuid) DAMAGE.push(['others may write to', (file) => chmod(file, 0o666)]);
if (process.geteuid?.() === 0) DAMAGE.push(['belongs to another user', (file) => chown(file, 4711, 4711)]);

it.each(DAMAGE)('ignores and replaces a cache that %s', async (_, damage) => {
  const { file, launch } = await setUp();
  await damage(file);
  await utimes(file, 0, 0);
  expect(await launch()).toEqual({ text: '.first1', isCompiled: true });
  await utimes(file, 0, 0);
  expect(await launch()).toEqual({ text: '.first1', isCompiled: false });
});

it('ignores the cache of another build of the same length', async () => {
  const { chunk, launch } = await setUp();
  await change(chunk, (text) => text.replace('first', 'other'));
  expect(await launch()).toMatchObject({ text: '.other1' });
});

it('ignores the cache of another runtime', async () => {
  const { file, launch } = await setUp();
  await utimes(file, 0, 0);
  const versions = vi.spyOn(process, 'versions', 'get').mockReturnValue({ ...process.versions, v8: '1.0' });
  const launching = launch().finally(() => versions.mockRestore());
  expect(await launching).toMatchObject({ isCompiled: true });
});

it('runs where the cache cannot be saved', async () => {
  const { folder, chunk } = await setUp();
  const { exports, save } = loadWithCodeCache(join(folder, 'entry.cjs'), join(chunk, 'code-cache'));
  await save();
  expect(exports).toMatchObject({ text: '.first1' });
});
