import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { createTempDir } from '../../test/support/fixtures.ts';
import { parseTemplateZip } from './template-zip.ts';

const TEXT = Buffer.from('cube(5);');
const many = (length: number) => Object.fromEntries(Array.from({ length }, (_, n) => [`${n}.scad`, TEXT]));
const altered = () =>
  Buffer.from(
    Buffer.from(zipSync(many(1), { level: 0 }))
      .toString('latin1')
      .replace('cube', 'tube'),
    'latin1',
  );

it.each([
  ['a path that leads outside', () => zipSync({ '../tag.scad': TEXT }), 'unsafeArchive'],
  ['an absolute path', () => zipSync({ '/tag.scad': TEXT }), 'unsafeArchive'],
  ['2,001 files', () => zipSync(many(2_001), { level: 0 }), 'templateZipTooLarge'],
  ['a damaged file', altered, 'damagedFile'],
  ['a file and a folder of one name', () => zipSync({ a: TEXT, 'a/b': TEXT }), 'damagedFile'],
  ['such a pair further down', () => zipSync({ 'lib/A/b/c': TEXT, 'lib/a': TEXT }), 'damagedFile'],
  ['no directory', () => TEXT, 'damagedFile'],
])("refuses a template's ZIP file with %s", async (_, bytes, code) => {
  const path = join(await createTempDir(), 'tag.zip');
  await writeFile(path, bytes());
  await expect(parseTemplateZip(path)).rejects.toMatchObject({ code });
});
