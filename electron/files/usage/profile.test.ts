import { describe, expect, it } from 'vitest';
import { interpret } from '../../printers/simulator/interpreter.ts';
import { profileOfScan, type StatedFilament } from './build.ts';
import {
  buildProfile,
  extrudedMm,
  flowAt,
  knownObjects,
  locate,
  type Position,
  toolAt,
  type UsageProfile,
} from './profile.ts';
import { Scanner } from './scanner.ts';
import { decodeProfile, encodeProfile } from './stored.ts';
import { largestError } from './testing/judge.ts';

/** Lines may be separated by `|`. */
const bytesOf = (gcode: string) => Buffer.from(gcode.replaceAll('|', '\n'));
const stated = (lengths: Record<number, number>): StatedFilament[] =>
  Object.entries(lengths).map(([tool, lengthMm]) => ({
    tool: Number(tool),
    lengthMm,
    material: null,
    weightMg: null,
  }));
const build = (gcode: string, lengths = {}) => buildProfile(bytesOf(gcode), stated(lengths))!;
const rounded = (mm: ReadonlyMap<number, number>) =>
  Object.fromEntries([...mm].map(([tool, value]) => [tool, Math.round(value)]));
const repeat = (count: number, line: (n: number) => string) =>
  Array.from({ length: count }, (_, n) => line(n)).join('|');
const place = (profile: UsageProfile, position: Partial<Position>) =>
  locate(profile, { fileShare: null, layer: null, progress: null, ...position });
const usedAt = (profile: UsageProfile, position: Partial<Position>) =>
  rounded(extrudedMm(profile, 0, place(profile, position)!, []));

describe('counting', () => {
  it.each([
    [
      'absolute lengths and resets',
      'G1 E10|G1 E25|G92 E0|G1 E5|G92|G1 E5|G92 X0|G1 E6|G92 E100|G1 E104',
      { 0: 40 },
    ],
    ['retractions', 'M83|G1 E10|G1 E-4|G1 X1 E-1|G1 E5|G1 E2|G1 E-3', { 0: 12 }],
    ['a retraction across a reset', 'G1 E10|G1 E6|G92 E0|G1 E4|G1 E5', { 0: 11 }],
    ['both kinds of relative mode', 'G91|G1 E5|G1 E5|G90|G1 E11|M83|G90|G1 E5|M82|G1 E17', { 0: 17 }],
    ['arcs', 'M83|G2 X1 Y1 I1 J0 E4|G3 X0 Y0 R1 E5|G0 E1', { 0: 10 }],
    ['any spelling', 'M83\r|  g1 x1 e1\r|G01X1E2F300|N7 G1 E+3.*71|\tG1 E4;E100', { 0: 10 }],
    ['only moves', 'M83|G1 E1|M203 E50|G10 E5|G1.1 E5|; G1 E5|G1 X1 ; E5|M82.1|G1 E1|G1 E', { 0: 2 }],
    [
      'the flow',
      'M83|M221 S50|G1 E10|M221 S|M221 Z0|T1|G1 E10|M221 T0 S200|G1 E10|T0|G1 E10',
      { 0: 25, 1: 10 },
    ],
    ['volumes', 'M83|M200 D1.75|G1 E240.5|M200 D0|G1 E10', { 0: 110 }],
    ["the Ultimaker 2's volumes", ';FLAVOR:UltiGCode|G1 E638', { 0: 100 }],
    ["each tool's own retraction", 'M83|T0|G1 E9|G1 E-5|T1|G1 E7|T0|G1 E6', { 0: 10, 1: 7 }],
    ['no special tool numbers', 'M83|T2|G1 E5|T1000|G1 E5|T255|Tc|G1 E5', { 2: 15 }],
    ["the firmware's purges", 'M83|T0|G1 E5|T1 H0|;VG1 E41.5 F200|;VG1 E8.5|G1 E5', { 0: 5, 1: 55 }],
    ['priming as the first tool', 'M83|G1 E5|G1 E-1|T2|;LAYER:0|G1 E6', { 2: 10 }],
    ['a print that begins without a tool', 'M83|;LAYER:0|G1 E5|T2|G1 E6', { 0: 5, 2: 6 }],
  ])('follows %s', (_, gcode, expected) => {
    const profile = build(gcode);
    expect(rounded(profile.totalMm)).toEqual(expected);
    expect(profile.tools).toEqual(Object.keys(expected).map(Number));
  });

  it.each([
    ['nothing', ''],
    ['no extrusion', 'G28|G1 X5|G1 E-1|G1 E0'],
    ['zeroed bytes', 'G1 E1|\0\0\0|G1 E2'],
    ['an endless number', `G1 E1|G1 E${'9'.repeat(400)}`],
    ['an absurd total', `M83|${repeat(20, () => 'G1 E900000')}`],
  ])('gives no profile for %s', (_, gcode) => {
    expect(build(gcode)).toBeNull();
  });

  it('does not depend on how the bytes arrive', () => {
    const bytes = bytesOf(
      `M83|; ${'long '.repeat(500)}|;MESH:Würfel|${repeat(30, (n) => `;LAYER:${n}|T${n % 2}|G1 E1.5`)}`,
    );
    for (const size of [1, 7, 600]) {
      const scanner = new Scanner();
      for (let at = 0; at < bytes.length; at += size) scanner.write(bytes.subarray(at, at + size));
      expect(profileOfScan(scanner.finish(), [])).toEqual(buildProfile(bytes));
    }
  });

  it('tells the tool and the flow at a place', () => {
    const profile = build(
      'M83|T3|G1 E1|;LAYER:0|G1 E1|;LAYER:1|T1|M221 S95|G1 X100 Y100 E1|;LAYER:2|T5|G1 X100 Y100',
    );
    const places = [1, 2, 3].map((layer) => place(profile, { layer })!);
    expect([0, ...places].map((at) => toolAt(profile, at))).toEqual([3, 3, 1, null]);
    expect([0, ...places].map((at) => flowAt(profile, at))).toEqual([1, 1, 0.95, 0.95]);
  });
});

describe('stated lengths', () => {
  const TWO_TOOLS =
    'M83|T0|;LAYER:0|;MESH:a|G1 E100|;LAYER:1|T1|G1 E100|;LAYER:2|T0|G1 E100|;LAYER:3|T1|G1 E100';

  it('keeps the count if it is higher, or lower only by the flow that the file sets', () => {
    expect(rounded(build('M83|G1 E50|G1 E1000', { 0: 1000 }).totalMm)).toEqual({ 0: 1050 });
    expect(rounded(build('M83|M221 S95|G1 E1000', { 0: 1000 }).totalMm)).toEqual({ 0: 950 });
  });

  it('puts the purges of macros at the tool changes, outside the objects', () => {
    const profile = build(TWO_TOOLS, { 0: 280, 1: 360 });
    expect(usedAt(profile, { layer: 2, progress: 1 })).toEqual({ 0: 100, 1: 180 });
    expect(rounded(extrudedMm(profile, 0, 1, ['a']))).toEqual({ 0: 80, 1: 160 });
  });

  it('spreads a difference that purges cannot explain', () => {
    expect(usedAt(build(TWO_TOOLS, { 0: 2000, 1: 200 }), { layer: 1, progress: 1 })).toEqual({ 0: 1000 });
  });

  it('takes the only tool from the slicer, but does not guess when several change', () => {
    expect(rounded(build('PRINT_START TOOL=2|G1 E100', { 2: 100 }).totalMm)).toEqual({ 2: 100 });
    expect(build('G1 E100|CHANGE_TOOL TOOL=1|G1 E200', { 0: 100, 1: 100 })).toBeNull();
  });

  it('does not believe a move that takes more than the whole print', () => {
    expect(build('M83|G1 E500|G1 E37420|G1 E500', { 0: 1000 })).toBeNull();
  });
});

describe('objects', () => {
  it.each([
    ['Lid.stl_id_0', 'EXCLUDE_OBJECT_START NAME=Lid.stl_id_0', 'EXCLUDE_OBJECT_END NAME=Lid.stl_id_0'],
    ['MY LID', "EXCLUDE_OBJECT_START NAME='My lid'", 'EXCLUDE_OBJECT_END'],
    ['3', 'M486 S3 A"Lid S9"', 'M486 S-1'],
    ['81', '; start printing object, unique label id: 81', '; stop printing object, unique label id: 81'],
    [
      'WÜRFEL_STL_ID_0_COPY_1',
      '; printing object (Würfel).stl id:0 copy 1',
      '; stop printing object (Würfel).stl',
    ],
    ['lid_stl_1', ';MESH:lid.stl(1)', ';MESH:NONMESH'],
    ['LID_3MF', ';PRINTING: lid.3mf|;PRINTING_ID: 0', ';PRINTING: NON-OBJECT'],
    ['7', '; printing object lid id:0|M486 S7', 'M486 S-1|; printing object lid id:0'],
    [
      'LID',
      'EXCLUDE_OBJECT_START NAME=lid|; start printing object, unique label id: 5',
      'EXCLUDE_OBJECT_END',
    ],
  ])('skips %s', (name, start, end) => {
    const profile = build(`M83|G1 E1|${start}|G1 E10|${end}|G1 E100`);
    expect(profile.objects).toEqual([name.toUpperCase()]);
    expect(knownObjects(profile, ['other', name])).toEqual([name]);
    expect(rounded(extrudedMm(profile, 0, 1, ['other', name]))).toEqual({ 0: 101 });
  });

  it('leaves out a tool that only a skipped object uses', () => {
    const profile = build(`M83|${repeat(300, (n) => `T${n % 2}|M486 S${n % 2}|G1 E${1 + (n % 7)}`)}`);
    expect([...extrudedMm(profile, 0.1, 0.9, ['1']).keys()]).toEqual([0]);
  });
});

describe('locating', () => {
  /** Four layers of 100 mm. The first takes 70% of the time. */
  const layers = (mark: (n: number) => string) =>
    `M83|M73 P0|${repeat(400, (n) => `${n % 100 === 0 ? `${mark(n / 100)}|` : ''}M73 P${Math.floor(n < 100 ? n * 0.7 : 60 + n / 10)} R9|G1 X100.123 Y100.123 E1`)}|M73 P100|M73 P0`;
  const profile = build(layers(() => ';LAYER_CHANGE|;LAYER:9|; layer num/total_layer_count: 1/4'));

  it.each([
    [{ fileShare: 0.5, layer: 1, progress: 0.1 }, 200],
    [{ progress: 0.29 }, 42],
    [{ progress: 0.8 }, 205],
    [{ progress: 1 }, 400],
    [{ layer: 2 }, 150],
    [{ layer: 3, progress: 0.8 }, 205],
    [{ layer: 2, progress: 0.95 }, 200],
    [{ layer: 4, progress: 0.1 }, 300],
    [{ layer: 4, progress: 1 }, 400],
    [{ layer: 0, progress: 0.8 }, 205],
    [{ layer: 77, progress: 0.8 }, 205],
  ])('finds %o', (position, mm) => {
    expect(Math.abs(usedAt(profile, position)[0]! - mm)).toBeLessThanOrEqual(1);
  });

  it('begins at 0, ends at 1 and never goes back', () => {
    const places = Array.from({ length: 401 }, (_, n) => place(profile, { progress: n / 400 })!);
    expect([places[0], places.at(-1), places]).toEqual([0, 1, places.toSorted((a, b) => a - b)]);
  });

  it('says so if nothing tells', () => {
    expect([place(profile, {}), place(build('G1 E1'), { layer: 1 })]).toEqual([null, null]);
  });

  it.each(['M73 L', 'SET_PRINT_STATS_INFO CURRENT_LAYER='])('numbers the layers as %s does', (command) => {
    expect(usedAt(build(layers((n) => `;LAYER_CHANGE|${command}${n}`)), { layer: 2 })).toEqual({ 0: 250 });
  });

  it('goes by the bytes between the first and last command without M73', () => {
    const comments = repeat(500, () => '; thumbnail');
    const plain = build(`${comments}|M83|${repeat(1000, () => 'G1 E1')}|${comments}`);
    expect(usedAt(plain, { progress: 0.255 })).toEqual({ 0: 255 });
  });
});

describe('size and accuracy', () => {
  /** Objects differ in size and height, and each layer is printed one tool after the other. */
  function plate(layers: number, objects: number, tools: number): Buffer {
    const lines = ['M83'];
    for (let layer = 0; layer < layers; layer++) {
      lines.push(';LAYER_CHANGE');
      for (let tool = 0; tool < tools; tool++) {
        lines.push(`T${tool}`, 'G1 E3');
        for (let object = 0; object < objects; object++) {
          if (object % 3 === 0 && layer > layers / 2) continue;
          const mm =
            (1 + (object % 5) + ((layer * 7 + object) % 4)) * (layer < 4 ? 5 : 1) * (tool === 1 ? 0.01 : 1);
          lines.push(`M486 S${object}`, `G1 X1 E${mm.toFixed(3)}`, 'M486 S-1');
        }
      }
    }
    return Buffer.from(lines.join('\n'));
  }

  it.each([
    [60, 100, 1],
    [30, 100, 4],
    [300, 100, 1],
    [1000, 2, 8],
  ])('holds for %i layers of %i objects with %i tools', (layers, objects, tools) => {
    const gcode = plate(layers, objects, tools);
    const text = encodeProfile(buildProfile(gcode));
    expect(text.length).toBeLessThan(500_000);
    const profile = decodeProfile(text)!;
    const program = interpret(gcode);
    const errorWithout = (isSkipped: (object: number) => boolean) =>
      largestError(
        profile,
        program,
        program.objects.filter((name) => isSkipped(Number(name))),
      );
    expect(errorWithout(() => false)).toBeLessThan(0.002);
    expect(errorWithout((object) => object === 1)).toBeLessThan(0.002);
    expect(errorWithout((object) => object % 2 === 0)).toBeLessThan(0.005);
    expect(errorWithout((object) => object !== 1)).toBeLessThan(0.002);
  });

  it('stays small with any number of objects, layers and changes', () => {
    const profile = build(
      `M83|${repeat(12_000, (n) => `;LAYER:${n}|T${n % 32}|M221 S${50 + (n % 2) * 100}|M486 S${n}|G1 E1`)}`,
    );
    const text = encodeProfile(profile);
    expect(text.length).toBeLessThan(500_000);
    expect(decodeProfile(text)).toEqual(profile);
    expect([...profile.totalMm.values()].reduce((sum, mm) => sum + mm)).toBe(12_000);
  });

  it('adds up over many reports', () => {
    const profile = buildProfile(plate(60, 20, 2))!;
    for (const skipped of [[], ['3'], profile.objects.slice(1)]) {
      let mm = 0;
      for (let n = 0; n < 1000; n++) mm += extrudedMm(profile, n / 1000, (n + 1) / 1000, skipped).get(0) ?? 0;
      expect(mm / extrudedMm(profile, 0, 1, skipped).get(0)!).toBeCloseTo(1, 2);
    }
  });
});

it('refuses a stored profile that is damaged or from another version', () => {
  const text = encodeProfile(build('G1 E1|G1 E5'));
  const changed = [
    text.slice(0, -5),
    text.replace(/"version":\d+/, '"version":0'),
    text.replace('"values":[0,', '"values":[9,'),
  ];
  expect(changed.map(decodeProfile)).toEqual([undefined, undefined, undefined]);
  expect(decodeProfile(encodeProfile(null))).toBeNull();
});
