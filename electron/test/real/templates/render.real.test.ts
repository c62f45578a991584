/** Each way in which OpenSCAD makes a wrong part and exits with 0 gives the right part here, or a reason. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { ParameterValue } from '#shared/domain/templates/parameters.ts';
import { renderingsOf } from '#shared/domain/templates/tasks.ts';
import { order } from '#shared/domain/testing/orders.ts';
import { readModel } from '../../../files/models/read.ts';
import { binaryStlOf, box } from '../../../files/models/testing/models.ts';
import { SliceError } from '../../../files/slicing/program.ts';
import { slicerScript, SlicingShop } from '../../../files/slicing/testing/slicing-shop.ts';
import { letteringIn } from '../../../files/templates/output.ts';
import { RENDERING } from '../../../files/templates/trade.ts';
import { listDirectory } from '../../../platform/files.ts';
import { createTempDir } from '../../support/fixtures.ts';
import { until } from '../../support/until.ts';
import { lacksOpenScad, NAME_TAG, OPENSCAD, renderAlone } from './openscad.ts';

/** Without a plate, which takes nearly all the time, and without assertions. */
const LETTERS = `name = "Alex"; font = "Liberation Sans"; size = 10; // [4:20]
linear_extrude(1) text(name, font = font, size = size, $fn = 4);`;

const UNREADABLE = expect.stringContaining('values.json') as string;

const signal = new AbortController().signal;

async function make(given: Record<string, ParameterValue>, source = LETTERS, program = OPENSCAD) {
  const values = Object.entries(given).map(([parameter, value]) => ({ parameter, value }));
  try {
    const { path } = await renderAlone({ source, values }, program);
    const { mesh } = await readModel({ path, format: 'stl' });
    const texts = letteringIn(
      await readFile(join(path, '..', 'printraft-template.csg'), 'utf8'),
      '2021.01',
    )?.map(({ text }) => text);
    return { sizeMm: mesh?.sizeMm, texts, bytes: await readFile(path) };
  } catch (error) {
    if (error instanceof SliceError) return error.problem;
    throw error;
  }
}

describe.skipIf(lacksOpenScad)('a template', { timeout: 60_000 }, () => {
  it('has its program found on the PATH', async () => {
    expect(await RENDERING.locate('OpenSCAD', [], signal)).toMatchObject({
      version: expect.stringMatching(/^20\d\d\./) as string,
    });
  });

  it('that hangs holds up no other, and is stopped when it is replaced', async () => {
    const shop = new SlicingShop();
    const { directory } = await shop.startProgram(RENDERING, 'node-1', OPENSCAD);
    const endless = 'function f(n) = n < 2 ? 1 : f(n - 1) + f(n - 2);\ncube(f(80));';
    shop.do(
      { type: 'part.addTemplate', id: 'Endless', name: 'Endless', source: endless },
      { type: 'part.addTemplate', id: 'Cube', name: 'Cube', source: 'cube(20);' },
      order(
        'A',
        [1, 2, 3].map((quantity) => ({ part: 'Endless', quantity })),
      ),
      order(
        'B',
        [1, 2].map((quantity) => ({ part: 'Cube', quantity })),
      ),
    );
    const models = () => [...shop.parts.values()].flatMap(({ model }) => model?.fileId ?? []);
    await until('the cubes are made', () => new Set(models()).size === 2, 60_000);
    expect(renderingsOf(shop).map((task) => task.order)).toEqual(['A', 'A', 'A']);
    shop.do(
      { type: 'order.cancel', id: 'A' },
      { type: 'part.setTemplate', id: 'Endless', source: 'cube(9);' },
    );
    await until('it has been tried', () => shop.parts.get('Endless')?.samples.length === 1, 60_000);
    await until('OpenSCAD has ended', async () => (await listDirectory(directory)).length === 0);
  });

  it('makes the name tag in the size that is asked for, and the same each time', async () => {
    const values = { name: 'Jo', length: 50, hole: false };
    const tag = await make(values, NAME_TAG);
    expect(tag).toMatchObject({ texts: ['Jo'], sizeMm: [50, 22, expect.closeTo(2.8)] });
    expect(await make(values, NAME_TAG)).toEqual(tag);
  });

  it.each([
    ['quotes', `O'Neil "Jo"`],
    ['backslashes', 'a\\nb\\'],
    ['markup and a formula', '=1+<b>&amp;'],
    ['accents', 'Zoë Åse'],
    ['a number', '007'],
    ['the sample itself', 'Alex'],
    ['200 characters', 'il'.repeat(100)],
  ])('draws %s as plain text', async (_, name) => {
    expect(await make({ name })).toMatchObject({ texts: [name] });
  });

  it('joins a letter and its accent', async () => {
    expect(await make({ name: 'Zoe\u0308' })).toMatchObject({ texts: ['Zoë'] });
  });

  it.each(['"; import("FILE"); "', 'A"; import("FILE"); x="'])(
    'takes %s for text, and reads no file',
    async (attempt) => {
      const file = join(await createTempDir(), 'tall.stl');
      await writeFile(file, binaryStlOf(box(5, 5, 50)));
      const name = attempt.replace('FILE', file);
      expect(await make({ name })).toMatchObject({
        texts: [name],
        sizeMm: [expect.anything(), expect.anything(), 1],
      });
    },
  );

  it.each(['import(name);', 'surface(file = name);'])('is refused if it has %s', async (statement) => {
    const name = join(await createTempDir(), 'tall.stl');
    await writeFile(name, binaryStlOf(box(5, 5, 50)));
    expect(await make({ name }, `name = "a.stl";\n${statement}`)).toEqual({
      code: 'readsFile',
      detail: 'tall.stl',
    });
  });

  it.each([
    ['Hebrew', 'שרה', 'DejaVu Sans'],
    ['Arabic', 'سارة', 'DejaVu Sans'],
    ['Chinese', '小明', 'WenQuanYi Micro Hei'],
    ["the system's fallback font by its name", 'Jo', 'DejaVu Sans'],
    ['the default font', 'Jo', ''],
  ])('draws %s', async (_, name, font) => {
    expect(await make({ name, font })).toMatchObject({ texts: [name] });
  });

  it.each([
    ['an emoji', { name: 'Emma 😀' }, 'glyph', '😀'],
    ['Chinese', { name: '小明' }, 'glyph', '小 明'],
    ['Arabic', { name: 'سا' }, 'glyph', 'س ا'],
    ['Hebrew in a font without it', { name: 'שר', font: 'WenQuanYi Micro Hei' }, 'glyph', 'ש ר'],
    ['a line break', { name: 'Emma\nMay' }, 'glyph', '↵'],
    ['a font of coloured emoji', { name: '😀', font: 'Noto Color Emoji' }, 'glyph', '😀'],
    [
      'a text that names another font',
      { name: '", size = 1, font = "DejaVu Sans", direction = "☃' },
      'glyph',
      '☃',
    ],
    ['a missing font', { name: 'Emma', font: 'Pacifico Nowhere:style=Bold' }, 'font', 'Pacifico Nowhere'],
    ['Hebrew after Latin', { name: 'Sara שרה', font: 'DejaVu Sans' }, 'direction', ''],
    ['a year after Hebrew', { name: 'שרה 2027', font: 'DejaVu Sans' }, 'direction', ''],
    ['a lone surrogate', { name: 'Emma\ud83d' }, 'template', UNREADABLE],
    ['an unknown parameter', { name: 'Emma', colour: 'red' }, 'ignored', 'colour'],
    ['a decimal comma', { name: 'Emma', size: '12,5' }, 'ignored', 'size'],
    ['no value for the name', { size: 12 }, 'unfilled', 'name'],
  ])('says why it cannot draw %s', async (_, values, code, detail) => {
    expect(await make(values)).toEqual({ code, detail });
  });

  it.each([
    ['is missing', 'rm -f printraft-values.json', 'template', UNREADABLE],
    ['is broken', 'echo { > printraft-values.json', 'template', UNREADABLE],
    ['has another set', 'sed -i s/order/other/ printraft-values.json', 'ignored', 'name'],
    ['is cut short', 'sed -i s/Emma/Em/ printraft-values.json', 'ignored', 'name'],
  ])('never makes the sample if the parameter file %s', async (_, damage, code, detail) => {
    const program = await slicerScript(`${damage}; exec ${OPENSCAD} "$@"`);
    expect(await make({ name: 'Emma' }, LETTERS, program)).toEqual({ code, detail });
  });

  it.each([
    ['', 'The name is empty'],
    ['  ', 'The name has only spaces'],
    ['a'.repeat(500), 'The name has more than 24 characters'],
  ])("gives the template's own reason against name %#", async (name, detail) => {
    expect(await make({ name }, NAME_TAG)).toEqual({ code: 'template', detail });
  });

  it.each([
    ['a syntax error', 'cube(', /syntax error/],
    ['no shape', 'a = 1;', /empty/],
    ['a flat shape', 'square(5);', /not a 3D object/],
    ['an unknown module', 'cube(5); sphear(5);', /sphear/],
  ])('fails with %s', async (_, source, detail) => {
    expect(await make({}, source)).toEqual({
      code: 'template',
      detail: expect.stringMatching(detail) as string,
    });
  });
});
