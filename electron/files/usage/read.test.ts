import { readdirSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { interpret } from '../../printers/simulator/interpreter.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { openPlateGcode } from '../slicer/plate-gcode.ts';
import { readSlicedFile } from '../slicer/sliced-file.ts';
import { fixturePath, samplePath, zip } from '../slicer/testing/files.ts';
import { extrudedMm, locate, toolAt, type UsageProfile } from './profile.ts';
import { type ProfileRequest, scanPlate } from './read.ts';
import { largestError } from './testing/judge.ts';
import { externalFixture, needsExternalFixtures } from '../../test/support/external-fixtures.ts';

const fixture = (name: string) => externalFixture('slicer', name);

const readProfile = async (request: ProfileRequest) => (await scanPlate(request)).profile;
const UNSTATED = { index: 1, estimateSeconds: null, filaments: [], objectCount: null, thumbnail: false };

async function write(content: Uint8Array): Promise<string> {
  const path = join(await createTempDir(), 'file');
  await writeFile(path, content);
  return path;
}

async function firstPlate(path: string) {
  const { format, plates } = (await readSlicedFile(path)).metadata;
  return { path, format, plate: plates[0]! };
}
const profileOf = async (path: string) => (await readProfile(await firstPlate(path)))!;

function usedAt(profile: UsageProfile, layer: number | null, progress: number | null) {
  const used = extrudedMm(profile, 0, locate(profile, { fileShare: null, layer, progress })!, []);
  return Object.fromEntries([...used].map(([tool, mm]) => [tool, Math.round(mm)]));
}

/** @param startCodeMm what the start code and a changer's loading may add to a stated length */
async function expectAgreement(path: string, startCodeMm: number): Promise<void> {
  const { format, plates } = (await readSlicedFile(path)).metadata;
  for (const plate of plates) {
    const profile = (await readProfile({ path, format, plate }))!;
    expect(profile.tools).toEqual(plate.filaments.map(({ tool }) => tool));
    for (const { tool, lengthMm } of plate.filaments) {
      expect(profile.totalMm.get(tool)).toBeGreaterThan(lengthMm! - 1);
      expect(profile.totalMm.get(tool)).toBeLessThan(lengthMm! + 1 + startCodeMm);
    }
    if (format === 'bgcode') continue;
    const gcode =
      format === 'gcode'
        ? readFileSync(path)
        : await buffer((await openPlateGcode(path, format, plate.index)).stream);
    const program = interpret(gcode);
    expect(largestError(profile, program)).toBeLessThan(0.002);
    expect(largestError(profile, program, program.objects.slice(0, 1))).toBeLessThan(0.002);
  }
}

it.each(readdirSync(samplePath('')).filter((name) => /\.(gcode|3mf|ufp)$/.test(name)))(
  'agrees with the slicer and the simulated printer on %s',
  (name) => expectAgreement(samplePath(name), 0),
);

describe('each dialect', () => {
  it.each<[name: string, mm: Record<number, number>, layers: number, objects: string[]]>([
    ['bambustudio-two-nozzles.gcode.3mf', { 0: 600, 2: 450 }, 5, ['75', '300']],
    ['bambustudio-two-plates.gcode.3mf', { 0: 600, 2: 450 }, 5, ['75', '300']],
    ['crealityprint-4.gcode', { 0: 1000 }, 5, ['CLIP_STL', 'LID_STL']],
    ['cura-griffin.ufp', { 0: 6, 1: 9 }, 5, ['A_STL', 'B_STL']],
    ['cura-marlin.gcode', { 0: 16, 1: 24 }, 5, ['A_STL', 'B_STL']],
    ['cura-ultigcode.gcode', { 0: 6 }, 3, ['A_STL']],
    ['ideamaker.gcode', { 0: 1000 }, 5, ['CLIP_STL', 'LID_STL']],
    ['orcaslicer.gcode', { 2: 1000 }, 5, ['CLIP', 'LID']],
    ['prusaslicer-klipper.gcode', { 0: 37 }, 3, ['PART']],
    // The slicer leaves out the first loading of each filament: `parking_pos_retraction` plus `extra_loading_move`.
    ['prusaslicer-mmu.gcode', { 1: 62 + 90, 3: 74 + 90 }, 3, ['0']],
    ['prusaslicer-xl.bgcode', { 0: 623, 2: 115 }, 30, ['0', '1']],
    ['simplify3d.gcode', { 0: 1000 }, 5, []],
    ['slic3r.gcode', { 0: 19 }, 0, []],
    ['superslicer.gcode', { 0: 1000 }, 5, ['CLIP_ID_0_COPY_0', 'LID_ID_1_COPY_0']],
  ])('counts what %s states, without its help', async (name, mm, layers, objects) => {
    const request = await firstPlate(fixturePath(name));
    const profile = (await readProfile({ ...request, plate: UNSTATED }))!;
    expect(usedAt(profile, null, 1)).toEqual(mm);
    expect([profile.layers.slice(1).length, new Set(profile.objects)]).toEqual([layers, new Set(objects)]);
  });

  it.each(['bambustudio-two-plates.gcode.3mf', 'cura-marlin.gcode', 'orcaslicer.gcode'])(
    'agrees with the simulated printer on %s',
    (name) => expectAgreement(fixturePath(name), 0),
  );

  it('charges only the colour that has fed', async () => {
    const profile = await profileOf(fixturePath('bambustudio-two-plates.gcode.3mf'));
    expect(usedAt(profile, 3, 0.5)).toEqual({ 0: expect.closeTo(500, -2) as number });
    expect(usedAt(profile, 5, 0.9)).toEqual({ 0: 600, 2: expect.closeTo(350, -2) as number });
  });
});

describe('a 3MF that lists the filaments of each layer', () => {
  const plate = (gcode: string, lists: string) =>
    zip({
      'Metadata/plate_1.gcode': `G28\n${gcode}\n`,
      'Metadata/slice_info.config': `<config><plate><metadata key="index" value="1"/><metadata key="prediction" value="60"/>
        <filament id="1" type="PLA" used_m="9"/><filament id="3" type="PLA" used_g="2.983"/>
        <layer_filament_lists>${lists}</layer_filament_lists></plate></config>`,
    });
  const list = (tools: string, ranges: string) =>
    `<layer_filament_list filament_list="${tools}" layer_ranges="${ranges}"/>`;
  const LISTS = list('0', '0 39,50 89') + list('0 2', '40 49');

  it.each([
    ['extrudes nothing', ''],
    ['hides its tool changes', 'G1 X1 E100'],
  ])('has a profile if its G-code %s', async (_, gcode) => {
    const profile = await profileOf(await write(plate(gcode, LISTS)));
    expect(usedAt(profile, null, 0.3)).toEqual({ 0: 3000 });
    expect(usedAt(profile, 45, 0.99)).toEqual({ 0: expect.closeTo(4500, -1) as number, 2: 500 });
    expect(usedAt(profile, 90, 1)).toEqual({ 0: 9000, 2: 1000 });
    expect(toolAt(profile, locate(profile, { fileShare: null, layer: 45, progress: 0.99 })!)).toBe(2);
  });

  it('has one if its G-code is damaged', async () => {
    const bytes = plate('T0\nG1 E5\nT2\nG1 E9', LISTS);
    const request = await firstPlate(await write(bytes));
    bytes.fill(255, 55, 60);
    expect(usedAt((await readProfile({ ...request, path: await write(bytes) }))!, null, 0.3)).toEqual({
      0: 3000,
    });
  });

  it.each(['', list('0', '0 9'), list('0 2', '0 999999999')])(
    'has none with the list "%s"',
    async (lists) => {
      expect(await profileOf(await write(plate('', lists)))).toBeNull();
    },
  );
});

describe('binary G-code', () => {
  /** A file without checksums, with one uncompressed block of G-code. */
  function bgcode(encoding: number, data: readonly number[], size = data.length) {
    const header = Buffer.from([
      ...Buffer.from('GCDE'),
      1,
      0,
      0,
      0,
      0,
      0,
      1,
      0,
      0,
      0,
      size,
      0,
      0,
      0,
      encoding,
      0,
    ]);
    return Buffer.concat([header, Buffer.from(data)]);
  }
  const read = async (bytes: Buffer) =>
    readProfile({ path: await write(bytes), format: 'bgcode', plate: UNSTATED });
  const PACKED = [
    255,
    255,
    251,
    255,
    255,
    247,
    // `T2`, whose letter follows as a whole byte, and a padded line break.
    0x2f,
    84,
    0xcc,
    // `G1YZ2E12.5`, of which only `YZ` is not packed.
    0x1d,
    0xff,
    89,
    90,
    0xb2,
    0x21,
    0x5a,
    0xcc,
    255,
    255,
    250,
    ...Buffer.from('G1 E20\n'),
  ];

  it('is unpacked', async () => {
    expect((await read(bgcode(2, PACKED)))?.totalMm).toEqual(new Map([[2, 20]]));
    expect((await read(bgcode(1, PACKED.slice(0, -10))))?.totalMm).toEqual(new Map([[2, 12.5]]));
  });

  it('has no profile if it is cut short or in an unknown encoding', async () => {
    expect([await read(bgcode(2, PACKED, 200)), await read(bgcode(3, PACKED))]).toEqual([null, null]);
  });
});

describe('files from real slicers', needsExternalFixtures('slicer'), () => {
  it.each([
    ['bambustudio-2.4_four-filaments.gcode.3mf', 130],
    ['bambustudio-2.4_two-plates.gcode.3mf', 110],
    ['crealityprint-4.3.8.gcode', 0],
    ['cura-4.5.0.ufp', 22],
    ['ideamaker-4.2.0.gcode', 56],
    ['orcaslicer-2.3.1_third-slot.gcode', 0],
    ['prusaslicer-2.8.1.bgcode', 0],
    ['superslicer-2.3.56.gcode', 0],
  ])('agrees with the slicer and the simulated printer on %s', (name, mm) =>
    expectAgreement(fixture(name), mm),
  );

  it('counts binary G-code without the help of its stated length', async () => {
    const request = await firstPlate(fixture('prusaslicer-2.8.1.bgcode'));
    const profile = await readProfile({ ...request, plate: UNSTATED });
    expect([profile?.totalMm.get(0), profile?.objects, profile?.layers.length]).toEqual([
      expect.closeTo(252.2, 0),
      ['0'],
      32,
    ]);
  });

  it('charges only the colour that has fed', async () => {
    const profile = await profileOf(fixture('bambustudio-2.4_four-filaments.gcode.3mf'));
    for (const layer of [5, null]) expect(Object.keys(usedAt(profile, layer, 0.4))).toEqual(['0']);
    expect(Object.keys(usedAt(profile, 10, 0.48))).toEqual(['0', '1']);
  });
});

it.each([null, 0, 50, 51])('charges 50 g of black for half a sign, at layer %s', async (layer) => {
  const profile = await profileOf(join(import.meta.dirname, '../../test/cases/sign.gcode.3mf'));
  expect(usedAt(profile, layer, 0.5)).toEqual({ 0: Math.round((30_175.53 * 50) / 90) });
});
