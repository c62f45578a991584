import { mkdir, readdir, readFile, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { MAX_UPLOAD_BYTES } from '#shared/contract/limits.ts';
import { createTempDir } from '../test/support/fixtures.ts';
import { CliError } from './errors.ts';
import { writeExportFile, readImportFile } from './files.ts';

const outcomeOf = (promise: Promise<unknown>) =>
  promise.then(
    () => 'done',
    (cause: unknown) => (cause instanceof CliError ? [cause.reason, cause.message] : cause),
  );

describe('writeExportFile', () => {
  it('replaces an existing file', async () => {
    const directory = await createTempDir();
    const path = join(directory, 'spools.csv');
    await writeFile(path, 'old');
    expect(await writeExportFile(path, () => Promise.resolve('new ü'))).toBe(6);
    expect(await readFile(path, 'utf8')).toBe('new ü');
    expect(await readdir(directory)).toEqual(['spools.csv']);
  });

  it('keeps the existing file if the download fails', async () => {
    const directory = await createTempDir();
    const path = join(directory, 'spools.csv');
    await writeFile(path, 'old');
    const failure = new CliError('unavailable', 'unreachable');
    expect(await outcomeOf(writeExportFile(path, () => Promise.reject(failure)))).toEqual([
      'unavailable',
      'unreachable',
    ]);
    expect([await readFile(path, 'utf8'), await readdir(directory)]).toEqual(['old', ['spools.csv']]);
  });

  it('does not download if the file cannot be created', async () => {
    const path = join(await createTempDir(), 'no', 'spools.csv');
    let downloads = 0;
    const download = () => Promise.resolve(`asked ${++downloads}`);
    expect(await outcomeOf(writeExportFile(path, download))).toEqual([
      'usage',
      `Cannot create ${path}: the file or folder does not exist.`,
    ]);
    expect(downloads).toBe(0);
  });

  it('does not replace a folder or device', async () => {
    const directory = await createTempDir();
    await mkdir(join(directory, 'folder'));
    const folder = join(directory, 'folder');
    expect(await outcomeOf(writeExportFile(folder, () => Promise.resolve('x')))).toEqual([
      'usage',
      `Cannot create ${folder}: it is a folder.`,
    ]);
    if (process.platform !== 'win32')
      expect(await outcomeOf(writeExportFile('/dev/null', () => Promise.resolve('x')))).toEqual([
        'usage',
        'Cannot create /dev/null: it is not a regular file.',
      ]);
    expect(await readdir(directory)).toEqual(['folder']);
  });

  it('removes its temporary file if the rename fails', async () => {
    const directory = await createTempDir();
    const path = join(directory, 'spools.csv');
    // A folder with the same name appears during the download.
    const outcome = await outcomeOf(writeExportFile(path, () => mkdir(path).then(() => 'x')));
    expect(outcome).toMatchObject(['fault', expect.stringMatching(/^Cannot write/)]);
    expect(await readdir(directory)).toEqual(['spools.csv']);
  });

  it('rethrows internal errors', async () => {
    const directory = await createTempDir();
    const fault = new TypeError('x is not a function');
    expect(await outcomeOf(writeExportFile(join(directory, 'x.csv'), () => Promise.reject(fault)))).toBe(
      fault,
    );
    expect(await readdir(directory)).toEqual([]);
  });
});

it('readImportFile reports an unreadable file as a usage error', async () => {
  const directory = await createTempDir();
  expect(await outcomeOf(readImportFile(join(directory, 'x.csv')))).toEqual([
    'usage',
    `Cannot read ${join(directory, 'x.csv')}: the file or folder does not exist.`,
  ]);
  expect(await outcomeOf(readImportFile(directory))).toEqual([
    'usage',
    `Cannot read ${directory}: it is a folder.`,
  ]);
});

it('readImportFile stops just past the upload limit', async () => {
  const path = join(await createTempDir(), 'film.csv');
  await writeFile(path, '');
  await truncate(path, 3 * 2 ** 30);
  expect((await readImportFile(path)).length).toBe(MAX_UPLOAD_BYTES + 1);
});
