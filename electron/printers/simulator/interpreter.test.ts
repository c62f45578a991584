import { readFileSync } from 'node:fs';
import { zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '../../files/slicer/testing/files.ts';
import { interpret } from './interpreter.ts';
import { type Program, type Step, totalMm } from './program.ts';
import { unpackGcode } from './unpack.ts';
import { externalFixture, needsExternalFixtures } from '../../test/support/external-fixtures.ts';

/** Interprets lines that are separated by `|`. */
const run = (lines: string) => interpret(Buffer.from(lines.replaceAll('|', '\r\n')));
const read = (content: Buffer, plate?: number) => interpret(unpackGcode(content, plate)!);

/** Hundredths of a millimetre, for each value that extrudes. */
function mmBy(key: keyof Step, { steps }: Program) {
  const extruding = steps.filter(({ mm }) => mm > 0);
  const extrudedMm = (value: unknown) => totalMm(extruding.filter((step) => step[key] === value));
  const values = [...new Set(extruding.map((step) => step[key]))];
  return Object.fromEntries(values.map((value) => [String(value), Number(extrudedMm(value).toFixed(2))]));
}

it.each([
  ['absolute extrusion', 'G1 X1 E2|G1 E5.5', { 0: 5.5 }],
  ['relative extrusion', 'M83|G1 E2|  G0 X1 E.5 ; E100', { 0: 2.5 }],
  ['G91 until G90', 'G1 E2|G91|G1 E1|G90|G1 E4', { 0: 4 }],
  ['G90 after M83', 'M83|G90|G1 E2|G1 E2', { 0: 4 }],
  ['G92', 'G1 E5|G92 E0|G1 E2|G92 Z0|G1 E3|G92|G1 E1|G92 E10|G1 E11', { 0: 10 }],
  ['retractions', 'M83|G1 E5|G1 E-2|G1 E1|G1 E3|G10|G11|G1 E-4', { 0: 7 }],
  ['arcs', 'M83|G2 X1 I1 E1|G3 X2 J1 E2', { 0: 3 }],
  ['lines without spaces', 'M83|G1X1E1F900|G1E2', { 0: 3 }],
  ['E in other commands', 'M83|G1 E1|M203 E60|G29 E1|M620.11 S1 E18|M117 G1 E5', { 0: 1 }],
  ['flow rates', 'M83|M221 S50|G1 E2|M221 S|M221 T1 S200|G1 E2|T1|G1 E2', { 0: 2, 1: 4 }],
  ['a retraction for each tool', 'M83|G1 E5|G1 E-2|T1|G1 E3|T0|G1 E3', { 0: 6, 1: 3 }],
  ['priming before the first tool', 'M83|G1 E5|T2|;LAYER_CHANGE|G1 E1', { 2: 6 }],
  ['tool 0 without T0', 'M83|;LAYER_CHANGE|G1 E5|T2|G1 E1', { 0: 5, 2: 1 }],
  [
    'a Bambu Lab filament change',
    'M83|T0|G1 E1|M620 S1A|G1 E-1|T1 H-1|;VG1 E40 F200|M621 S1A|T1000|G1 E2|T255',
    { 0: 1, 1: 42 },
  ],
  ['stated lengths', 'G21|; filament used [mm] = 12.5, 0.00, 3', { 0: 12.5, 2: 3 }],
  ['stated metres', ';Filament used: 1.5m, 0.25m', { 0: 1500, 1: 250 }],
  ['moves rather than a stated length', '; filament used [mm] = 99|G1 E1', { 0: 1 }],
])('follows %s', (_, lines, expected) => {
  expect(mmBy('tool', run(lines))).toEqual(expected);
});

it.each([';LAYER_CHANGE', ';LAYER:7', '; CHANGE_LAYER', '; layer 1, Z = 0.2', ';LAYER_CHANGE|;LAYER:1'])(
  'counts layers by "%s"',
  (mark) => {
    const program = run(`M83|G1 E1|${mark}|G1 E2|;LAYER_COUNT:9|; layer end|${mark}|G1 E3`);
    expect(program.layers).toBe(2);
    expect(mmBy('layer', program)).toEqual({ 0: 1, 1: 2, 2: 3 });
  },
);

it.each([
  ['EXCLUDE_OBJECT_START NAME=cube_1', 'EXCLUDE_OBJECT_END NAME=cube_1', 'CUBE_1'],
  ['M486 S3|M486 AClip S9', 'M486 S-1', '3'],
  ['; start printing object, unique label id: 81', '; stop printing object, unique label id: 81', '81'],
])('finds the object in "%s"', (start, end, name) => {
  const program = run(`M83|G1 E1|${start}|G1 E2|${end}|G1 E4`);
  expect(program.objects).toEqual([name]);
  expect(mmBy('object', program)).toEqual({ null: 5, [name]: 2 });
});

it('keeps a long file small', () => {
  const program = run(`M83|${'G1 X100 Y100 E0.1|'.repeat(50_000)}`);
  expect(program.steps.length).toBeLessThan(2100);
  expect(program.steps.at(-1)?.end).toBe(1);
  expect(mmBy('tool', program)).toEqual({ 0: 5000 });
});

it('reads one plate of a 3MF', () => {
  const plates = {
    'Metadata/plate_2.gcode': Buffer.from('G1 E2'),
    'Metadata/plate_3.gcode': Buffer.from('G1 E3'),
  };
  const archive = Buffer.from(zipSync(plates));
  expect(totalMm(read(archive).steps)).toBe(2);
  expect(totalMm(read(archive, 3).steps)).toBe(3);
  expect(unpackGcode(archive, 1)).toBeNull();
});

it.each(['PK\x03\x04 cut off', 'GCDE\x01\0\0\0\x01\0\x01'])(
  'finds no G-code in the damaged file %j',
  (text) => {
    expect(unpackGcode(Buffer.from(text))).toHaveLength(0);
  },
);

it.each([
  ['first-aid-sign.gcode', { 0: 1144.36, 1: 197.86 }, 10],
  ['parts-box.gcode.3mf', { 0: 6621.03 }, 104],
  ['pen-cup.ufp', { 0: 6886.43 }, 171],
])('extrudes what the slicer of %s calculated', (name, expected, layers) => {
  const program = read(readFileSync(new URL(`../../cli/demo/samples/${name}`, import.meta.url)));
  expect(mmBy('tool', program)).toEqual(expected);
  expect(program.layers).toBe(layers);
});

it.each([
  ['prusaslicer-xl.bgcode', { 0: 622.68, 2: 114.52 }],
  ['bgcode/stored-plain.bgcode', { 0: 36.7 }],
  ['bgcode/deflate-meatpack.bgcode', { 0: 36.7 }],
  ['bgcode/heatshrink11-meatpack-comments.bgcode', { 0: 36.7 }],
  ['bambustudio-two-plates.gcode.3mf', { 0: 600, 2: 450 }],
])('unpacks %s', (name, stated) => {
  expect(mmBy('tool', read(readFileSync(fixturePath(name))))).toEqual(stated);
});

describe('files from real slicers', needsExternalFixtures('slicer'), () => {
  const load = (name: string, plate?: number) => read(readFileSync(externalFixture('slicer', name)), plate);

  // The last figure allows for priming and loading, which slicers count only in part.
  it.each([
    ['prusaslicer-2.8.1.bgcode', 1, { 0: 252.22 }, 0],
    ['prusaslicer-2.8.1_qoi.gcode', 1, { 0: 3269.4 }, 0],
    ['orcaslicer-2.3.1_third-slot.gcode', 1, { 2: 229.97 }, 0],
    ['superslicer-2.3.56.gcode', 1, { 0: 264.59 }, 0],
    ['crealityprint-4.3.8.gcode', 1, { 0: 2007.59 }, 0],
    ['cura-4.5.0.ufp', 1, { 0: 501.57 }, 25],
    ['prusaslicer-2.5.0_two-of-five-tools.gcode', 1, { 0: 400.85, 2: 98.63 }, 100],
    ['bambustudio-2.4_two-plates.gcode.3mf', 1, { 0: 2227.86 }, 110],
    ['bambustudio-2.4_two-plates.gcode.3mf', 2, { 0: 1290.88 }, 110],
    ['bambustudio-2.4_four-filaments.gcode.3mf', 1, { 0: 74.87, 1: 50.19, 2: 90.87, 3: 25.09 }, 125],
  ])('extrudes what %s states for plate %i', (name, plate, stated, primingMm) => {
    const actual = mmBy('tool', load(name, plate));
    expect(Object.keys(actual)).toEqual(Object.keys(stated));
    for (const [tool, mm] of Object.entries(stated)) {
      expect(actual[tool]).toBeGreaterThan(mm - 0.05);
      expect(actual[tool]).toBeLessThan(mm + primingMm + 0.05);
    }
  });

  it('feeds only the first of four filaments until layer 8', () => {
    const { steps, layers, unloads } = load('bambustudio-2.4_four-filaments.gcode.3mf');
    const firstLayerOf = (tool: number) => steps.find((step) => step.tool === tool && step.mm > 0)?.layer;
    expect([0, 1, 3, 2].map(firstLayerOf)).toEqual([0, 8, 26, 33]);
    expect({ layers, unloads }).toEqual({ layers: 50, unloads: true });
  });
});
