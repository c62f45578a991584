import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { createTempDir } from '../../test/support/fixtures.ts';
import { layOut, TEMPLATE_FILE } from './folder.ts';

/** Resolves with the template as OpenSCAD gets it. */
async function laidOut(source: string, font = ''): Promise<string> {
  const directory = await createTempDir();
  const zipPath = join(directory, 'files.zip');
  await writeFile(zipPath, zipSync({ 'own.ttf': strToU8(font) }));
  const { cwd } = await layOut(join(directory, 'template'), source, zipPath);
  return readFile(join(cwd, TEMPLATE_FILE), 'utf8');
}

it("follows an included file even if it has a font's name", async () => {
  await expect(laidOut('include <own.ttf>', 'include <../other.scad>')).rejects.toMatchObject({
    problem: { code: 'readsFile', detail: '../other.scad' },
  });
});

it('leaves out a font from outside, also if a comment has the same line', async () => {
  expect(await laidOut('// use <../other.ttf>\nuse <../other.ttf>\ncube(1);')).not.toMatch(/^use <\.\./m);
});
