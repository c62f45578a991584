/** A template reads the files that it brings, and installed libraries and fonts, but no others. */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { readModel } from '../../../files/models/read.ts';
import { SliceError } from '../../../files/slicing/program.ts';
import { slicerScript, SlicingShop } from '../../../files/slicing/testing/slicing-shop.ts';
import { RENDERING } from '../../../files/templates/trade.ts';
import { createTempDir } from '../../support/fixtures.ts';
import { until } from '../../support/until.ts';
import { lacksOpenScad, OPENSCAD, readCase, renderAlone } from './openscad.ts';

type Files = Record<string, string | Buffer>;

const zipOf = (files: Files) =>
  zipSync(Object.fromEntries(Object.entries(files).map(([name, bytes]) => [name, Buffer.from(bytes)])), {
    level: 0,
  });

/** Resolves with the model's size, or with the problem. */
async function make(source: string, files?: Files, program = OPENSCAD) {
  const zipPath = files && join(await createTempDir(), 'tag.zip');
  if (zipPath) await writeFile(zipPath, zipOf(files));
  try {
    const { path, warnings } = await renderAlone({ source }, program, zipPath);
    return { sizeMm: (await readModel({ path, format: 'stl' })).mesh?.sizeMm, warnings };
  } catch (error) {
    if (error instanceof SliceError) return error.problem;
    throw error;
  }
}

/** An installed font under a name that no computer has. The name is stored in one byte a letter, and in two. */
async function unknownFont(): Promise<Buffer> {
  const font = await readFile('/usr/share/fonts/truetype/dejavu/DejaVuSerif.ttf', 'latin1');
  const wide = (name: string) => Array.from(name).join('\0');
  return Buffer.from(
    font.replaceAll('DejaVu', 'Zzyzxx').replaceAll(wide('DejaVu'), wide('Zzyzxx')),
    'latin1',
  );
}

const SVG =
  '<svg xmlns="http://www.w3.org/2000/svg" width="20mm" height="10mm" viewBox="0 0 20 10"><rect width="20" height="10"/></svg>';

describe.skipIf(lacksOpenScad)('a template', { timeout: 60_000 }, () => {
  it('takes its picture and library from its ZIP file, from whichever folder it is in', async () => {
    const source = 'include <../Lib/height.scad>\nlinear_extrude(height) import("Größe.svg");';
    const files = {
      'a.scad': '',
      'my tag/tag.scad': source,
      'my tag/Größe.svg': SVG,
      'Lib/height.scad': 'height = 3;',
    };
    expect(await make(source, files)).toEqual({ sizeMm: [20, 10, 3], warnings: [] });
  });

  it('is tried in the font from its ZIP file, on a computer that did not get the upload', async () => {
    const source = 'name = "Sam";\nlinear_extrude(1) text(name, font = "Zzyzxx Serif", $fn = 4);';
    expect(await make(source.replace('"Sam"', 'str("I")'))).toEqual({ code: 'font', detail: 'Zzyzxx Serif' });
    const shop = new SlicingShop();
    const { library } = await shop.start('node-2');
    const bytes = zipOf({ 'tag.scad': source, 'fonts/Own.TTF': await unknownFont() });
    const { file } = await library.add('tag.zip', Readable.from([bytes]), { template: true, unpack: true });
    await shop.startProgram(RENDERING, 'node-1', OPENSCAD);
    shop.do({ type: 'part.addTemplate', id: 'T', name: 'Tag', source, zip: file.id });
    await until('it has been tried', () => shop.parts.get('T')?.samples.length === 2, 60_000);
    expect([...shop.parts.keys()]).toEqual(['T']);
  });

  it.each(['DejaVuSans-Bold.ttf', '/nowhere/DejaVuSans-Bold.ttf'])(
    'is drawn in the installed font if it lacks %s',
    async (name) => {
      const source = readCase('font-beside')
        .replace('DejaVuSans-Bold.ttf', name)
        .replace('"Sam"', 'str("I")');
      expect(await make(source)).toEqual({ sizeMm: [60, 16, 3], warnings: [] });
    },
  );

  it('uses an installed library', async () => {
    const libraries = await createTempDir();
    await mkdir(join(libraries, 'shapes'));
    await writeFile(join(libraries, 'shapes', 'die.scad'), 'module die() cube(16);');
    const program = await slicerScript(`OPENSCADPATH=${libraries} exec ${OPENSCAD} "$@"`);
    expect(await make('use <shapes/die.scad>\ndie();', undefined, program)).toMatchObject({
      sizeMm: [16, 16, 16],
    });
  });

  it.each([
    ['include <nowhere.scad>\ncube(5);', 'nowhere.scad'],
    ['use <write/Write.scad>\ncube(5);', 'write/Write.scad'],
    ['cube(5); linear_extrude(1) import("logo.svg");', 'logo.svg'],
  ])('names the file that %s lacks', async (source, detail) => {
    expect(await make(source)).toEqual({ code: 'lacksFile', detail });
  });

  it.each([
    'include <FOLDER/private.scad>\nassert(false, word);',
    'use <FOLDER/private.scad>\ncube(5);',
    'include <UP/FOLDER/private.scad>\nassert(false, word);',
    'include <own.txt>\nassert(false, word);',
    'linear_extrude(height = 1, file = "FOLDER/private.dxf");',
    'rotate_extrude(file = "UP/FOLDER/private.dxf");',
    'surface(str("FOLDER/private", ".scad"));',
    'assert(false, dxf_dim(file = "FOLDER/private.dxf", name = "a"));',
  ])('is refused, and quotes nothing, with %s', async (statement) => {
    const folder = await createTempDir();
    await writeFile(join(folder, 'private.scad'), 'word = "swordfish";');
    await writeFile(join(folder, 'private.dxf'), '0\nEOF\n');
    const source = statement.replace('UP/', '../'.repeat(12)).replace('FOLDER', folder);
    expect(await make(source, { 'own.txt': `include <${folder}/private.scad>` })).toEqual({
      code: 'readsFile',
      detail: expect.stringMatching(/private\.(?:scad|dxf)$/) as string,
    });
  });
});
