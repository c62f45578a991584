import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { emptyPlace } from './testing/place.ts';
import { ENGLISH } from '../shared/words/words.ts';
import { fileTrouble } from './file-trouble.ts';
import { openBeside } from './write-beside.ts';

let folder = '';
let place = '';
beforeEach(async () => {
  folder = await emptyPlace();
  place = join(folder, 'spools.csv');
});

const reasonOf = (act: Promise<unknown>) =>
  act.then(
    () => 'done',
    (cause: unknown) => fileTrouble(ENGLISH, cause),
  );

describe("openAtomicFile", () => {
  it("replaces the target only on commit", async () => {
    await writeFile(place, 'of yesterday');
    const file = await openBeside(place);
    await file.write('one, ');
    await file.write(Buffer.from('two'));
    expect(await readFile(place, 'utf8')).toBe('of yesterday');
    await file.keep();
    await file.drop();
    expect([await readFile(place, 'utf8'), await readdir(folder)]).toEqual(['one, two', ['spools.csv']]);
  });

  it("leaves nothing behind on discard", async () => {
    const file = await openBeside(place);
    await file.write('x');
    await file.drop();
    expect(await readdir(folder)).toEqual([]);
  });

  it("does not clash with user files or concurrent writers", async () => {
    await writeFile(`${place}.part`, 'mine');
    const [one, other] = await Promise.all([openBeside(place), openBeside(place)]);
    await Promise.all([one.write('1'.repeat(50)), other.write('2'.repeat(100))]);
    await one.keep();
    await other.keep();
    expect(await readFile(place, 'utf8')).toBe('2'.repeat(100));
    expect(await readFile(`${place}.part`, 'utf8')).toBe('mine');
    expect(await readdir(folder)).toEqual(['spools.csv', 'spools.csv.part']);
  });

  it("refuses to replace a directory or a special file", async () => {
    await mkdir(place);
    expect(await reasonOf(openBeside(place))).toBe('it is a folder');
    if (process.platform !== 'win32')
      expect(await reasonOf(openBeside('/dev/null'))).toBe('it is not a regular file');
    expect(await readdir(folder)).toEqual(['spools.csv']);
  });

  it("reports why the file cannot be created", async () => {
    expect(await reasonOf(openBeside(join(folder, 'no', 'x.csv')))).toBe('the file or folder does not exist');
  });
});

it("describeFsError describes only system errors", () => {
  expect(fileTrouble(ENGLISH, new TypeError('x is not a function'))).toBeNull();
  expect(
    fileTrouble(ENGLISH, Object.assign(new TypeError('no'), { code: 'ERR_INVALID_ARG_TYPE' })),
  ).toBeNull();
  expect(fileTrouble(ENGLISH, Object.assign(new Error('no'), { code: 'ENODEV' }))).toBe(
    'system error ENODEV',
  );
});
