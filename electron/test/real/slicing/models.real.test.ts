/** What PrusaSlicer does with awkward and hostile models, and what PrintRaft makes of that. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { LibraryPlate } from '#shared/domain/parts/plates.ts';
import type { SliceSettings } from '#shared/domain/parts/schema.ts';
import {
  binaryStlOf,
  box,
  meshXml,
  modelXml,
  type Solid,
  textStlOf,
  threeMfOf,
} from '../../../files/models/testing/models.ts';
import { fixturePath } from '../../../files/slicer/testing/files.ts';
import { createTempDir } from '../../support/fixtures.ts';
import { heightOf, openShop } from './open-shop.ts';
import { lacksSlicer, provenFile, STEP_SAMPLE } from './prusa-slicer.ts';

const CLIP = box(15, 10, 2);

/** A roof on a thin post, which cannot be printed without supports. */
function table(): Solid {
  const post = box(4, 4, 10);
  const roof = box(30, 30, 1);
  return {
    vertices: [...post.vertices, ...roof.vertices.map(([x = 0, y = 0, z = 0]) => [x - 13, y - 13, z + 10])],
    faces: [...post.faces, ...roof.faces.map((face) => face.map((n) => n + 8))],
  };
}

const gramsOf = (plate?: LibraryPlate) => (plate?.filaments[0]?.weightMg ?? NaN) / 1_000;

describe.skipIf(lacksSlicer)('a model', () => {
  it('gets as many copies as fit, however many are ordered', async () => {
    const { shop, slice } = await openShop();
    const { plates, gcode } = await slice(binaryStlOf(box(60, 60, 0.6)), 30);
    expect(plates).toMatchObject([{ quantity: 9, slice: { isFull: true } }]);
    expect(gcode.match(/^EXCLUDE_OBJECT_DEFINE/gm)).toHaveLength(9);
    expect([...shop.jobs.values()]).toMatchObject([{ parts: 30, copies: 4 }]);
    expect((await slice(binaryStlOf(box(14, 4, 0.9)), 5_000)).plates).toMatchObject([{ quantity: 100 }]);
  });

  it.each([
    ['wide', box(300, 10, 2)],
    ['tall', box(10, 10, 300)],
  ])('that is too %s fails with that reason', async (_, solid) => {
    const { slice } = await openShop();
    const problem = { code: 'tooLarge' };
    expect(await slice(binaryStlOf(solid), 3)).toMatchObject({
      state: { code: 'failed', problem },
      plates: [],
    });
  });

  it('whose objects lie too far apart is left to be sliced by hand', async () => {
    const { slice } = await openShop();
    const items = '<item objectid="1"/><item objectid="1" transform="1 0 0 0 1 0 0 0 1 215 215 0"/>';
    const { state } = await slice(threeMfOf(modelXml(`<object id="1">${meshXml(CLIP)}</object>`, items)));
    expect(state).toMatchObject({ code: 'failed', problem: { code: 'spreadOut' } });
  });

  it('is turned on the bed if it fits only that way', async () => {
    const { slice } = await openShop(await provenFile('Box', { 'bed-shape': '0x0,250x0,250x150,0x150' }));
    expect((await slice(binaryStlOf(box(10, 230, 0.6)))).plates).toHaveLength(1);
  });

  it('that needs supports has the warning, and gets supports, infill or another side on request', async () => {
    const sliceTable = async (settings: Partial<SliceSettings>) =>
      (await (await openShop()).slice(binaryStlOf(table()), 1, settings)).plate;
    const plain = await sliceTable({});
    expect(plain?.slice?.warnings).toEqual([expect.stringMatching(/Consider enabling supports/)]);
    expect(gramsOf(await sliceTable({ supports: true }))).toBeGreaterThan(1.2 * gramsOf(plain));
    expect((await sliceTable({ down: 'top' }))?.slice?.warnings).toEqual([]);
    const { slice } = await openShop();
    const solid = await slice(binaryStlOf(box(20, 20, 10)), 1, { infillPercent: 100 });
    expect(gramsOf(solid.plate)).toBeCloseTo(4.96, 0);
  });

  it('in inches waits for a person, one in metres fails, and both are sliced once they are scaled', async () => {
    const { slice } = await openShop();
    expect(await slice(binaryStlOf(box(2, 2, 1)))).toMatchObject({
      state: { code: 'review' },
      warnings: ['inches'],
    });
    expect(await slice(binaryStlOf(box(0.02, 0.01, 0.002)))).toMatchObject({
      state: { code: 'failed' },
      warnings: ['metres'],
    });
    expect(
      heightOf((await slice(binaryStlOf(box(1, 1, 0.1)), 1, { scalePercent: 2_540 })).plate),
    ).toBeCloseTo(2.5, 0);
    expect(
      heightOf((await slice(binaryStlOf(box(0.02, 0.01, 0.003)), 1, { scalePercent: 100_000 })).plate),
    ).toBeCloseTo(3, 0);
  });

  it('with an open mesh is sliced, with a warning of ours', async () => {
    const { slice } = await openShop();
    expect(await slice(binaryStlOf({ ...CLIP, faces: CLIP.faces.slice(1) }))).toMatchObject({
      state: null,
      warnings: ['open'],
    });
  });

  it.each([
    ['empty', binaryStlOf({ vertices: [], faces: [] })],
    ['random', Buffer.from(Array.from({ length: 684 }, (_, n) => (n * n * 31) % 256))],
    ['not numbers', binaryStlOf(box(NaN, NaN, NaN))],
  ])('that is %s never reaches the slicer', async (_, bytes) => {
    const { add } = await openShop();
    await expect(add('model.stl', bytes)).rejects.toMatchObject({ name: 'LibraryError' });
  });
});

describe.skipIf(lacksSlicer)('a profile', () => {
  it.each([
    ['labels no objects', { 'gcode-label-objects': 'disabled' }, 3],
    [
      'takes only one object',
      { 'spiral-vase': 1, perimeters: 1, 'top-solid-layers': 0, 'fill-density': '0%' },
      1,
    ],
    ['writes binary G-code', { 'binary-gcode': 1, 'gcode-flavor': 'marlin2', 'layer-gcode': 'G92 E0' }, 3],
  ])('that %s gives a plate', async (_, settings, quantity) => {
    const { slice } = await openShop(await provenFile('Box', settings));
    expect(await slice(binaryStlOf(CLIP), 3)).toMatchObject({ state: null, plates: [{ quantity }] });
  });

  it.each([
    [
      'is in its end G-code gives a plate',
      'G1 Z1\nG1 Y0 F600',
      '',
      { state: null, plates: [{ quantity: 2 }] },
    ],
    [
      'was added by a script gives no plate without it',
      '',
      'G1 Z1\nG1 Y0 F600\n',
      { state: { code: 'failed', problem: { code: 'addedEjection' } }, plates: [] },
    ],
  ])('whose ejection %s', async (_, inSettings, added, expected) => {
    const sliced = await provenFile('Box', { 'end-gcode': `M104 S0\n${inSettings}\nM84` });
    const { shop, slice } = await openShop(Buffer.from(String(sliced).replace(/^(?=M84$)/m, added)));
    const [id = ''] = shop.files.keys();
    shop.do({ type: 'file.edit', id, ejects: true });
    expect(await slice(binaryStlOf(CLIP), 2)).toMatchObject(expected);
  });

  it('from another computer is used as it is', async () => {
    const { slice } = await openShop(readFileSync(fixturePath('prusaslicer-klipper.gcode')));
    expect(await slice(binaryStlOf(CLIP), 2)).toMatchObject({ state: null, plates: [{ quantity: 2 }] });
  });
});

describe.skipIf(lacksSlicer)('a hostile file', () => {
  const HEAT = 'M104 S499';
  const object = (name: string) => modelXml(`<object id="1" name="${name}">${meshXml(CLIP)}</object>`);

  it.each([
    [
      'custom G-code in a 3MF',
      threeMfOf(object('clip'), {
        'Metadata/Prusa_Slicer_custom_gcode_per_print_z.xml': `<custom_gcodes_per_print_z><code print_z="0.65" type="4" extruder="1" color="" extra="${HEAT}" gcode="${HEAT}"/><mode value="SingleExtruder"/></custom_gcodes_per_print_z>`,
      }),
    ],
    ['line breaks in an object’s name', threeMfOf(object(`clip&#10;${HEAT}&#10;`))],
    [
      'settings in a 3MF',
      threeMfOf(object('clip'), {
        'Metadata/Slic3r_PE.config': `; generated by PrusaSlicer\n; end_gcode = ${HEAT}\n`,
      }),
    ],
    ['the name of a solid', textStlOf(CLIP, HEAT)],
    [
      'a name in a STEP file',
      lacksSlicer
        ? ''
        : readFileSync(STEP_SAMPLE, 'latin1').replace(/PRODUCT\('/g, `$&a\\X\\0A${HEAT}\\X\\0A`),
    ],
  ])('cannot add G-code through %s', async (_, model) => {
    const { slice } = await openShop(await provenFile('Box', { 'gcode-label-objects': 'octoprint' }));
    const { gcode } = await slice(model, 2);
    expect(gcode).toContain('; printing object part.stl');
    expect(gcode).not.toContain('S499');
  });

  it('cannot add G-code through its name', async () => {
    const { add, slice } = await openShop();
    await expect(add(`clip\n${HEAT}\n.stl`, binaryStlOf(CLIP))).rejects.toMatchObject({
      code: 'badFileName',
    });
    const { gcode } = await slice(binaryStlOf(CLIP), 1, {}, `--post-process=${HEAT}.stl`);
    expect([gcode.includes('G28'), gcode.includes('S499')]).toEqual([true, false]);
  });

  it('runs no command, from a model or from a profile', async () => {
    const mark = join(await createTempDir(), 'ran');
    const setting = `; post_process = "touch ${mark}"`;
    const proven = (await provenFile('Box')).toString();
    expect(proven).toMatch(/^; post_process = $/m);
    const { slice } = await openShop(Buffer.from(proven.replace(/^; post_process = $/m, setting)));
    const model = threeMfOf(object('clip'), {
      'Metadata/Slic3r_PE.config': `; generated by PrusaSlicer\n${setting}\n`,
    });
    expect((await slice(model)).plates).toHaveLength(1);
    expect(existsSync(mark)).toBe(false);
  });
});
