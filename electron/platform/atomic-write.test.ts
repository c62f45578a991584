import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { createTempDir } from '../test/support/fixtures.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { describeFsError } from './fs-errors.ts';
import { openAtomicFile } from './atomic-write.ts';

let folder = '';
let path = '';
beforeEach(async () => {
  folder = await createTempDir();
  path = join(folder, 'spools.csv');
});

const reasonOf = (act: Promise<unknown>) =>
  act.then(
    () => 'done',
    (cause: unknown) => describeFsError(ENGLISH, cause),
  );

describe('openAtomicFile', () => {
  it('replaces the target only on commit', async () => {
    await writeFile(path, 'of yesterday');
    const file = await openAtomicFile(path);
    await file.write('one, ');
    await file.write(Buffer.from('two'));
    expect(await readFile(path, 'utf8')).toBe('of yesterday');
    await file.commit();
    await file.discard();
    expect([await readFile(path, 'utf8'), await readdir(folder)]).toEqual(['one, two', ['spools.csv']]);
  });

  it('leaves nothing behind on discard', async () => {
    const file = await openAtomicFile(path);
    await file.write('x');
    await file.discard();
    expect(await readdir(folder)).toEqual([]);
  });

  it('does not clash with user files or concurrent writers', async () => {
    await writeFile(`${path}.part`, 'mine');
    const [first, second] = await Promise.all([openAtomicFile(path), openAtomicFile(path)]);
    await Promise.all([first.write('1'.repeat(50)), second.write('2'.repeat(100))]);
    await first.commit();
    await second.commit();
    expect(await readFile(path, 'utf8')).toBe('2'.repeat(100));
    expect(await readFile(`${path}.part`, 'utf8')).toBe('mine');
    expect(await readdir(folder)).toEqual(['spools.csv', 'spools.csv.part']);
  });

  it('refuses to replace a directory or a special file', async () => {
    await mkdir(path);
    expect(await reasonOf(openAtomicFile(path))).toBe('it is a folder');
    if (process.platform !== 'win32')
      expect(await reasonOf(openAtomicFile('/dev/null'))).toBe('it is not a regular file');
    expect(await readdir(folder)).toEqual(['spools.csv']);
  });

  it('reports why the file cannot be created', async () => {
    expect(await reasonOf(openAtomicFile(join(folder, 'no', 'x.csv')))).toBe(
      'the file or folder does not exist',
    );
  });
});

it('describeFsError describes only system errors', () => {
  expect(describeFsError(ENGLISH, new TypeError('x is not a function'))).toBeNull();
  expect(
    describeFsError(ENGLISH, Object.assign(new TypeError('no'), { code: 'ERR_INVALID_ARG_TYPE' })),
  ).toBeNull();
  expect(describeFsError(ENGLISH, Object.assign(new Error('no'), { code: 'ENODEV' }))).toBe(
    'system error ENODEV',
  );
});
