import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Plate, PlateFilament } from '#shared/domain/files/schema.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { readSlicedFile } from '../slicer/sliced-file.ts';
import { samplePath } from '../slicer/testing/files.ts';
import { withScan } from './correct.ts';
import { scanPlate } from './read.ts';
import { Scanner } from './scanner.ts';

/** Ten layers that take `mm` in all. */
const print = (mm: number, { x = 10, layerMm = 0.2, tool = 0 } = {}) =>
  Array.from(
    { length: 10 },
    (_, n) => `;LAYER:${n}\nT${tool}\nG1 X${x} Y5 Z${(n + 1) * layerMm} E${mm / 10}\n`,
  ).join('');
const PRIME = 'G1 X2 Y100 Z0.2 E10\n';
const FLAT = ';LAYER:0\nG1 X9 Y9 Z0.2 E3000\nG1 Z10\n';
const uncommented = (gcode: string) => gcode.replace(/;.*/g, '');
const pla = (fields: Partial<PlateFilament> = {}): PlateFilament => ({
  tool: 0,
  material: 'PLA',
  colourHex: null,
  weightMg: 9_000,
  lengthMm: 3_000,
  ...fields,
});

/** The grams of each filament, the hours and the objects. */
function figures(gcode: string, filaments = [pla()]) {
  const scanner = new Scanner();
  scanner.write(Buffer.from(`M83\n${gcode}`));
  const summary: Plate = { index: 1, estimateSeconds: 3_600, filaments, objectCount: 2, thumbnail: false };
  const plate = withScan(summary, scanner.finish());
  const grams = plate.filaments.map(({ weightMg }) => Math.round(weightMg! / 1_000));
  return [grams, plate.estimateSeconds! / 3_600, plate.objectCount];
}

describe('a summary', () => {
  it.each([
    ['start code', `G1 E130\n${print(3_000)}`],
    ['objects that are printed in turn', print(1_500) + print(1_500, { x: 50 })],
    ['volumes for E', print(3_000 * 2.405)],
    ['declared volumes', `${print(3_600)}${print(3_600, { x: 50 })}; use_volumetric_e = 1`],
    ['volumes after priming in the air', uncommented(`G1 X1 Z15 E9\n${print(3_000 * 2.405)}`)],
    ['an excerpt', print(100, { layerMm: 5 })],
    ['a damaged number', `${print(3_000)}G1 X1 E37420\n`],
  ])('stands for %s', (_, gcode) => {
    expect(figures(gcode)).toEqual([[9], 1, 2]);
  });

  it('stands if macros purge, or change the filament', () => {
    const filaments = [pla(), pla({ tool: 1 })];
    expect(figures(print(1_000) + print(1_000, { x: 50, tool: 1 }), filaments)).toEqual([[9, 9], 1, 2]);
    expect(figures(print(6_000), filaments)).toEqual([[9, 9], 1, 2]);
  });

  it.each<[string, string, PlateFilament[], unknown]>([
    ['a loop', print(3_000).repeat(3), [pla()], [[27], 3, 6]],
    ['a loop of volumes', print(3_000 * 2.405).repeat(2), [pla()], [[18], 2, 4]],
    ['a loop whose tool has updated it', print(1_000).repeat(3), [pla()], [[9], 1, 6]],
    ['a loop that is mostly flushed', print(1_000).repeat(2), [pla({ flushMg: 6_000 })], [[18], 2, 4]],
    ['different plates in a row', print(3_000) + print(9_000, { x: 50 }), [pla()], [[36], 4, 2]],
    ['a length that is too low', print(12_000), [pla()], [[36], 1, 2]],
    ['a length that is too high', print(1_000), [pla()], [[3], 1, 2]],
    ["a spool's weight", print(3_000), [pla({ weightMg: 1e6 })], [[9], 1, 2]],
    ["a spool's weight and no length", print(3_000), [pla({ weightMg: 1e6, lengthMm: null })], [[9], 1, 2]],
    ['no amount', print(3_000), [pla({ weightMg: null, lengthMm: null })], [[9], 1, 2]],
  ])('is replaced for %s', (_, gcode, filaments, expected) => {
    expect(figures(gcode, filaments)).toEqual(expected);
  });

  it.each([
    ['a priming line between them', Array(6).fill(print(3_000)).join(PRIME)],
    ['a shift', [1, 2, 3, 4, 5, 6].map((x) => print(3_000, { x })).join('')],
    ['no comments', uncommented(PRIME + print(3_000, { layerMm: 0.35 }).repeat(6))],
    ['one layer', FLAT.repeat(6)],
  ])('is multiplied for six loops with %s', (_, gcode) => {
    expect(figures(gcode)).toEqual([[54], expect.closeTo(6, 1), 12]);
  });

  it('is replaced for joined plates that are as long as its volume', () => {
    const plates = print(3_000) + print(4_200, { x: 50 });
    expect(figures(plates)).toEqual([[22], 2.4, 2]);
    expect(figures(plates.repeat(2))).toEqual([[43], 4.8, 4]);
  });

  it.each([
    [';TIME:3600', ';TIME:1800'],
    [
      '; estimated printing time (normal mode) = 1h 0m 0s',
      '; estimated printing time (normal mode) = 30m 0s',
    ],
    [
      '; model printing time: 55m; total estimated time: 1h',
      '; model printing time: 25m; total estimated time: 30m',
    ],
  ])('takes the sum of the times of joined plates, such as %s', (first, second) => {
    expect(figures(`${first}\n${print(3_000)}${second}\n${print(4_200)}`)).toEqual([[22], 1.5, 2]);
  });
});

it.each(['corner-bracket.gcode', 'spacer.gcode', 'first-aid-sign.gcode'])(
  'counts %s three times over',
  async (name) => {
    const read = async (gcode: string) => {
      const path = join(await createTempDir(), name);
      await writeFile(path, gcode);
      const { format, plates } = (await readSlicedFile(path)).metadata;
      return (await scanPlate({ path, format, plate: plates[0]! })).plate;
    };
    const gcode = readFileSync(samplePath(name), 'utf8');
    const once = await read(gcode);
    expect(await read(gcode.repeat(3))).toMatchObject({
      scan: { heightMm: once.scan?.heightMm, repeats: 3 },
      estimateSeconds: 3 * once.estimateSeconds!,
      objectCount: 3 * (once.objectCount ?? 1),
      filaments: once.filaments.map(({ lengthMm }) => ({
        lengthMm: expect.closeTo(3 * lengthMm!) as number,
      })),
    });
  },
);

describe('filament that is changed by hand', () => {
  /** The order of the tools, for a plate with a layer between each two of the changes. */
  function order(changes: readonly string[], tools = [0, 1], start = '') {
    const layer = (n: number) => `;LAYER_CHANGE\nG1 X${10 + n} Y5 Z${n + 1} E100\n`;
    const scanner = new Scanner();
    scanner.write(Buffer.from(`M83\n${start}\n${layer(0)}`));
    changes.forEach((change, n) => scanner.write(Buffer.from(`${change}\n${layer(n + 1)}`)));
    const filaments = tools.map((tool) => pla({ tool }));
    const summary: Plate = { index: 1, estimateSeconds: 60, filaments, objectCount: 1, thumbnail: false };
    return withScan(summary, scanner.finish()).scan?.changedByHand;
  }

  it.each([
    'M600\n; MANUAL_TOOL_CHANGE T1',
    'SWAP_FILAMENT\n; MANUAL_TOOL_CHANGE T1',
    'M600\nG1 E5\nT1',
    'T1\nM0 Change the filament',
    'M601\nT1',
    'PAUSE\nT1',
    '@pause\nT1',
    'M620 S1A\nM400 U1\nT1\nM621 S1A',
    'M600',
  ])('is found in %j', (change) => {
    expect(order([change])).toEqual([0, 1]);
  });

  it('is listed in the order of first use', () => {
    expect(order(['M600\nT0', 'M600\nT2', 'M600\nT1'], [0, 1, 2], `${PRIME}T2`)).toEqual([2, 0, 1]);
    expect(order(['M600', 'M600'], [0, 1, 3])).toEqual([0, 1, 3]);
  });

  it.each([
    ['a change without a pause', ['T1']],
    ['a wait for the moves to end', ['M400\nT1']],
    ['a pause for a magnet', ['M601', 'T1']],
    ['one change of two without a pause', ['M600\nT1', 'T0']],
    ['a change by a macro', ['CHANGE_TOOL TOOL=1']],
    ['a macro with a similar name', ['PAUSE_HEATER\nT1']],
  ])('is not found in %s', (_, changes) => {
    expect(order(changes, [0, 1], 'M0')).toBeUndefined();
  });

  it('is not found in a plate with one filament', () => {
    expect(order(['M600'], [0])).toBeUndefined();
  });
});
