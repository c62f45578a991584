import { readFileSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { binaryStlOf, box } from '../models/testing/models.ts';
import { samplePath } from '../slicer/testing/files.ts';
import { sha256 } from './testing/gcode.ts';
import { TestShop } from './testing/test-shop.ts';

const LID = binaryStlOf(box(30, 20, 10));
const BASE = binaryStlOf(box(30, 20, 5));
const TEXT = Buffer.from('Hello');

async function add(bytes: Uint8Array, attachRest = false) {
  const { library, directory } = await new TestShop().start('a');
  const result = await library
    .add('request.zip', Readable.from([bytes]), { unpack: true, attachRest })
    .catch((error: unknown) => error);
  return { result, stored: await readdir(directory) };
}

it('adds the models in any folder, and names what it skips', async () => {
  const { result } = await add(
    zipSync({
      'Parts/Gehäuse.STL': LID,
      'Parts/old/copy.stl': LID,
      'base.stl': BASE,
      '__MACOSX/._base.stl': TEXT,
      'drawing.pdf': TEXT,
      'empty.stl': new Uint8Array(),
      'more.zip': zipSync({ 'inner.stl': binaryStlOf(box(1, 1, 1)) }),
    }),
  );
  expect(result).toMatchObject({
    file: { name: 'Gehäuse.STL' },
    zip: {
      files: [sha256(LID), sha256(BASE)],
      skipped: [
        { name: 'drawing.pdf', code: 'unsupportedFile' },
        { name: 'empty.stl', code: 'emptyFile' },
        { name: 'more.zip', code: 'unsupportedFile' },
      ],
    },
  });
});

it('counts identical models, and keeps the other files as attachments if it is asked to', async () => {
  const legs = Object.fromEntries([1, 2, 3, 4].map((n) => [`leg${n}.stl`, LID]));
  const { result, stored } = await add(zipSync({ ...legs, 'top.stl': BASE, 'docs/Notes.txt': TEXT }), true);
  expect(result).toMatchObject({
    zip: {
      files: [sha256(LID), sha256(BASE)],
      repeats: [LID, LID, LID].map((leg) => sha256(leg)),
      attachments: [{ id: sha256(TEXT), name: 'Notes.txt' }],
      skipped: [],
    },
  });
  expect(stored).toContain(sha256(TEXT));
});

it('adds both models if their names differ only in letter case', async () => {
  const { result } = await add(zipSync({ 'part.stl': LID, 'Part.stl': BASE }));
  expect(result).toMatchObject({ zip: { files: [sha256(LID), sha256(BASE)], skipped: [] } });
});

it('skips a model whose checksum is wrong', async () => {
  const bytes = Buffer.from(zipSync({ 'lid.stl': LID, 'base.stl': BASE }, { level: 0 }));
  bytes.write('!', 200);
  expect((await add(bytes)).result).toMatchObject({
    zip: { files: [sha256(BASE)], skipped: [{ name: 'lid.stl', code: 'damagedFile' }] },
  });
});

it('takes a renamed 3MF as one file', async () => {
  const { result } = await add(readFileSync(samplePath('parts-box.gcode.3mf')));
  expect(result).toMatchObject({ file: { format: '3mf' } });
  expect(result).not.toHaveProperty('zip');
});

it.each([
  ['a path that leaves it', () => zipSync({ 'lid.stl': LID, '../../base.stl': BASE }), 'unsafeArchive'],
  ['a bomb', () => zipSync({ 'lid.stl': LID, 'big.stl': new Uint8Array(17 * 1024 ** 2) }), 'unsafeArchive'],
  [
    'too many files',
    () => zipSync(Object.fromEntries(Array.from({ length: 201 }, (_, n) => [`${n}.stl`, LID]))),
    'tooManyInZip',
  ],
  ['no model', () => zipSync({ 'drawing.pdf': TEXT }), 'nothingInZip'],
  ['no end', () => zipSync({ 'lid.stl': LID }).slice(0, -30), 'damagedFile'],
])('refuses one with %s, and keeps nothing', async (_, bytes, code) => {
  expect(await add(bytes())).toMatchObject({ result: { code }, stored: [] });
});
