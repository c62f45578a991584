/** The check, on files that the real programs sliced. Each stands for both the profile and the slice. */
import { readFile } from 'node:fs/promises';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import type { Plate } from '#shared/domain/files/schema.ts';
import { externalFixture, needsExternalFixtures } from '../../../test/support/external-fixtures.ts';
import { readSlicedFile } from '../../slicer/sliced-file.ts';
import { withScan } from '../../usage/correct.ts';
import { Scanner } from '../../usage/scanner.ts';
import type { PlacedObject } from '../slicer.ts';
import { imitatedProfile, ORCA } from '../testing/imitation.ts';
import { differencesOf } from './check.ts';
import type { Expected } from './expected.ts';
import { readGcode } from '../gcode.ts';
import { executedIn, patternsOf } from '../gcode-template.ts';

type Sample = Readonly<{ text: string; summary: Plate; object: PlacedObject }>;

const cube = (x: number, y: number, mm: number): PlacedObject => ({
  name: 'copy1',
  x: [x, x + mm],
  y: [y, y + mm],
  heightMm: mm,
});

/** The objects are where each file's own list of boxes has them. */
const FILES = {
  x1: ['bambustudio-2.4_two-plates.gcode.3mf', 1, cube(115.2, 115.2, 25.6)],
  x1Sphere: ['bambustudio-2.4_two-plates.gcode.3mf', 2, cube(115.2, 115.2, 25.6)],
  a1: ['bambustudio-2.4_four-filaments.gcode.3mf', 1, cube(123, 123, 10)],
  orca: ['orcaslicer-2.3.1_third-slot.gcode', 1, cube(-5, -5, 10)],
} as const;

async function load(name: keyof typeof FILES): Promise<Sample> {
  const [file, index, object] = FILES[name];
  const path = externalFixture('slicer', file);
  const bytes = await readFile(path);
  const gcode = file.endsWith('.3mf') ? unzipSync(bytes)[`Metadata/plate_${index}.gcode`] : bytes;
  const summary = (await readSlicedFile(path)).metadata.plates[index - 1];
  if (!gcode || !summary) throw new Error(`${file} lacks plate ${index}`);
  return { text: strFromU8(gcode), summary, object };
}

const samples = new Map<keyof typeof FILES, Promise<Sample>>();
const sample = (name: keyof typeof FILES) => samples.getOrInsertComputed(name, load);

async function check(original: Sample, { text, summary, object }: Sample, changes: Partial<Expected> = {}) {
  const profile = await readGcode([Buffer.from(original.text)]);
  const scanner = new Scanner();
  scanner.write(Buffer.from(text));
  const tools = original.summary.filaments.map(({ tool }) => tool);
  const expected = {
    profile,
    settings: profile.settings,
    tools,
    objects: [object],
    ejects: false,
    ...changes,
  };
  return differencesOf(expected, await readGcode([Buffer.from(text)]), withScan(summary, scanner.finish()));
}

const setting = (key: string, value: string) =>
  [new RegExp(`^; ${key} = .*`, 'm'), `; ${key} = ${value}`] as const;

describe('the check', needsExternalFixtures('slicer'), () => {
  it.each(['x1', 'a1', 'orca'] as const)('passes %s as it was sliced', async (name) => {
    expect(await check(await sample(name), await sample(name))).toEqual([]);
  });

  it.each(['x1', 'a1', 'orca'] as const)(
    "asks for every command that %s's templates always give",
    async (name) => {
      const gcode = await readGcode([Buffer.from((await sample(name)).text)]);
      for (const part of ['start', 'end'] as const) {
        const patterns = patternsOf(gcode.settings.get(`machine_${part}_gcode`) ?? '');
        expect(patterns).not.toEqual([]);
        expect(executedIn(gcode[part], patterns)).toEqual(patterns);
      }
    },
  );

  it('passes a list whose spaces the program has changed', async () => {
    const orca = await sample('orca');
    const text = orca.text.replace(...setting('thumbnails', '48x48/PNG,300x300/PNG'));
    expect(await check({ ...orca, text }, orca)).toEqual([]);
  });

  it('passes another object that was sliced with the same settings', async () => {
    expect(await check(await sample('x1'), await sample('x1Sphere'))).toEqual([]);
  });

  it.each([
    [
      'x1',
      ...setting('printer_model', 'Bambu Lab A1'),
      'otherPrinter',
      'printer_model: Bambu Lab X1 Carbon → Bambu Lab A1',
    ],
    ['x1', ...setting('nozzle_diameter', '0.6'), 'otherPrinter', 'nozzle_diameter: 0.4 → 0.6'],
    [
      'a1',
      ...setting('curr_bed_type', 'Cool Plate'),
      'otherPrinter',
      'curr_bed_type: Textured PEI Plate → Cool Plate',
    ],
    [
      'orca',
      ...setting('filament_type', 'PLA;PLA;ABS;PLA'),
      'otherFilament',
      'filament_type: PLA;PLA;PLA;PLA → PLA;PLA;ABS;PLA',
    ],
    ['x1', ...setting('nozzle_temperature', '260'), 'otherTemperature', 'nozzle_temperature: 220 → 260'],
    ['x1', ...setting('machine_start_gcode', 'G28'), 'otherGcode', 'machine_start_gcode'],
    ['a1', ...setting('change_filament_gcode', ''), 'otherGcode', 'change_filament_gcode'],
    ['orca', ...setting('sparse_infill_density', '20%'), 'otherSettings', 'sparse_infill_density: 15% → 20%'],
    ['orca', ...setting('printer_notes', 'For Emma'), 'otherSettings', 'printer_notes'],
    ['x1', /^; wall_loops = .*\n/m, '', 'otherSettings', 'wall_loops: 2 → –'],
    ['x1', /^(?=; wall_loops)/m, '; file_start_gcode = M500\n', 'otherGcode', 'file_start_gcode'],
    ['x1', /^G0 X239 E15.*\n/m, '', 'otherGcode', 'machine_start_gcode: G0'],
    ['x1', /^(M17\n)(M400 S1\n)/m, '$2$1', 'otherGcode', 'machine_start_gcode: M400'],
    ['a1', /^G28 X/m, '; G28 X', 'otherGcode', expect.stringContaining('machine_start_gcode') as unknown],
    ['x1', /^M620 S255\n/m, '', 'otherGcode', 'machine_end_gcode: M620'],
    ['orca', /^END_PRINT\n/m, '', 'otherGcode', 'machine_end_gcode: END_PRINT'],
    ['x1', /^M190 S55/m, 'M190 S100', 'otherTemperature', 'bed: 55 → 55, 100'],
    [
      'orca',
      'EXTRUDER_TEMP=220',
      'EXTRUDER_TEMP=0',
      'otherTemperature',
      'START_PRINT EXTRUDER_TEMP: 220 → 0',
    ],
    ['x1', /^M73 L9$/m, 'M104 S0', 'otherTemperature', 'nozzle: 220 → 0'],
    ['a1', /^M73 L9$/m, 'M140 S110', 'otherTemperature', 'bed: 65 → 110'],
    ['x1', /^M104 S0 .*/m, 'M104 S200', 'otherTemperature', 'nozzle: 0 → 200'],
    ['orca', /^T2$/m, 'T0', 'otherTools', '3 → 1'],
    ['orca', /^T2\n/m, '', 'otherTools', '3 → '],
    ['x1', /^M620 S0A/m, 'M620 S1A', 'otherTools', '1 → 1, 2'],
    ['x1', /^; CONFIG_BLOCK_END/m, '', 'badOutput', ''],
    ['orca', /^; generated by .*/m, '', 'badOutput', ''],
    ['orca', /^G1 X.* E.*/gm, '', 'badOutput', ''],
    ['orca', 'G1 X-4.6 Y-4.6 E', 'G1 X-40 Y-4.6 E', 'otherObjects', 'X-5 Y-5'],
  ] as const)('refuses %s with %s replaced by %j', async (name, from, to, code, detail) => {
    const original = await sample(name);
    const text = original.text.replace(from, to);
    expect(text === original.text).toBe(false);
    expect((await check(original, { ...original, text }))[0]).toEqual({ code, detail });
  });

  it.each([
    ['elsewhere', [cube(127, 123, 10)]],
    ['larger', [cube(118, 118, 20)]],
    ['taller', [{ ...cube(123, 123, 10), heightMm: 14 }]],
    ['lower', [{ ...cube(123, 123, 10), heightMm: 6 }]],
    ['one of two', [cube(123, 123, 10), cube(140, 123, 10)]],
  ])('refuses an object that was to be %s', async (_, objects) => {
    const a1 = await sample('a1');
    expect((await check(a1, a1, { objects }))[0]?.code).toBe('otherObjects');
  });

  it.each([
    ['x1', /^(?=M17 X0.8)/m, 'G1 X128 Y250 F6000\nG1 Y0 F300\n', 'G1'],
    ['a1', /$/, '\nG0 X-10 F5000\nG0 Y186.5 F2000\n', 'G0'],
    ['orca', /^(?=END_PRINT$)/m, 'PUSH_OFF\n', 'PUSH_OFF'],
  ] as const)(
    'refuses to slice without the ejection that a script added to %s',
    async (name, at, gcode, detail) => {
      const sliced = await sample(name);
      const profile = { ...sliced, text: sliced.text.replace(at, gcode) };
      expect(await check(profile, sliced, { ejects: true })).toEqual([{ code: 'addedEjection', detail }]);
      expect(await check(profile, sliced)).toEqual([]);
      expect(await check(sliced, sliced, { ejects: true })).toEqual([]);
    },
  );

  it("passes an ejection that is in the end template, where a lower part skips the profile's highest push", async () => {
    const orca = await sample('orca');
    const template = String.raw`{if max_layer_z > 41}\nG1 Z{max_layer_z - 40}\nG1 Y0 F300\n{endif}\nG1 Z1\nG1 Y0 F600\nEND_PRINT`;
    const pushing = (gcode: string) => ({
      ...orca,
      text: orca.text
        .replace(...setting('machine_end_gcode', template))
        .replace(/^(?=END_PRINT$)/m, `${gcode}G1 Z1\nG1 Y0 F600\n`),
    });
    expect(await check(pushing('G1 Z20\nG1 Y0 F300\n'), pushing(''), { ejects: true })).toEqual([]);
  });

  it('passes a slice without the scarf seam that one object of the profile had', async () => {
    const x1 = await sample('x1');
    const text = x1.text.replace(...setting('has_scarf_joint_seam', '1'));
    expect(text === x1.text).toBe(false);
    expect(await check({ ...x1, text }, x1)).toEqual([]);
  });

  it("refuses objects that have each other's names", async () => {
    const a1 = await sample('a1');
    const profile = await readGcode([Buffer.from(a1.text)]);
    const objects = [cube(10, 10, 10), { ...cube(30, 10, 10), name: 'copy2' }];
    const plateWith = (...names: string[]): Plate => ({
      ...a1.summary,
      objectCount: 2,
      scan: { heightMm: 10, repeats: 1, objects },
      labelled: objects.map(({ x, y }, position) => ({ x, y, name: names[position] ?? '' })),
    });
    const expected = { profile, settings: profile.settings, tools: [0, 1, 2, 3], objects, ejects: false };
    expect(differencesOf(expected, profile, plateWith('copy1', 'copy2'))).toEqual([]);
    expect(differencesOf(expected, profile, plateWith('copy2', 'copy1'))).toHaveLength(2);
  });

  it('lets a later version add, drop, repeat and respell ordinary settings, but not change one or drop a vital one', async () => {
    const x1 = await sample('x1');
    const text = x1.text
      .replace('; BambuStudio 02.04.00.70', '; BambuStudio 02.08.01.55')
      .replace('; ironing_pattern = zig-zag', '; ironing_pattern = rectilinear')
      .replace('; wall_loops = 2', '; wall_count = 2')
      .replace('; bridge_speed = 50', '; bridge_speed = 50,50');
    expect(await check(x1, { ...x1, text })).toEqual([]);
    expect(await check(x1, { ...x1, text: text.replace(...setting('layer_height', '0.28')) })).toEqual([
      { code: 'olderProfile', detail: 'layer_height: 0.2 → 0.28' },
    ]);
    expect(await check(x1, { ...x1, text: text.replace(/^; nozzle_diameter.*\n/m, '') })).toEqual([
      { code: 'otherPrinter', detail: 'nozzle_diameter: 0.4 → –' },
    ]);
  });
});

it("finds a template's commands outside its conditions, with room for its placeholders", () => {
  const template = String.raw`G28 ; home\n{if a > 1}\nG29\n{if b}M1{endif}\n{else}\nM2\n{endif}\nM140 S[bed] T{tool[0]}\n{macro}\nM73 P0\nG90`;
  expect(patternsOf(template)).toEqual([['G28'], ['M140 S', ' T', ''], ['G90']]);
});

it('reads the same from G-code in any pieces, and with the line ends of Windows', async () => {
  const { gcode } = imitatedProfile(ORCA, { printer_model: 'Voron' }, [1, 0]);
  const bytes = Buffer.from(gcode.replaceAll('\n', '\r\n'));
  const pieces = Array.from({ length: Math.ceil(bytes.length / 7) }, (_, at) =>
    bytes.subarray(7 * at, 7 * at + 7),
  );
  const whole = await readGcode([Buffer.from(gcode)]);
  expect(whole).toMatchObject({ version: '2.4.2', tools: [1, 0], end: ['M400', 'M140 S0', 'M104 S0'] });
  expect(await readGcode(pieces)).toEqual(whole);
});
