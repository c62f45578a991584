import { describe, expect, it } from 'vitest';
import { Scanner } from './scanner.ts';

/** Lines are separated by `|`. */
function scan(gcode: string) {
  const scanner = new Scanner();
  scanner.write(Buffer.from(`M83|${gcode}`.replaceAll('|', '\n')));
  return scanner.finish()!;
}

const box = (x: number, ...heights: number[]) =>
  heights.map((z) => `;LAYER_CHANGE|G1 Z${z}|G1 X${x} Y5 E10|G1 X${x + 9} Y5 E10`).join('|');

describe('the height', () => {
  it.each([
    ['objects that are printed in turn', `${box(0, 0.2, 35)}|G1 Z40|${box(50, 0.2, 6)}|G1 Z80`, 35],
    ['a spiral', ';LAYER:0|G1 X1 Y1 Z0.2 E1|G2 X2 Y2 Z7.25 I1 J1 E1', 7.25],
    ['a full circle', ';LAYER:0|G1 Z3|G2 I5 E1', 3],
    ['relative moves', 'G1 Z1|G91|G1 X1 E1|G1 Z2|G1 X1 E1|G1 Z10|G90', 3],
    ['an origin that G92 has moved', 'G1 Z20|G1 X1 E1|G92 Z0|G1 Z5|G1 X2 E1', 25],
    ['homing of X and Y only', 'G1 Z4|G1 X1 E1|G28 X Y ; not Z|G1 X2 E1', 4],
    ['priming in the air', `G1 Z15|G1 X20 E9|${box(0, 0.2, 2)}`, 2],
    ['priming where homing ends', 'G28|G1 X20 E9|G1 Z2|G1 X1 E1', 2],
    ['a purge on the spot', `${box(0, 0.2)}|G1 Z9|G1 E50|${box(0, 2)}`, 2],
    ['a purge in the chute', `${box(0, 0.2)}|M620 S1A|G1 Z9|G1 X-48 E50|M621 S1A|G1 Z2|G1 X1 E1`, 2],
    ['a lift that undoes a retraction', `${box(0, 2)}|G1 E-1|G1 X5 Z9 E1`, 2],
    ['a purge in the end code', `${box(0, 2)}|;TYPE:Custom|G1 Z50|G1 X0 E5`, 2],
    ['a wipe tower', `${box(0, 2)}|;TYPE:Wipe tower|G1 Z2.2|G1 X90 E5`, 2.2],
    ['a part that no comment marks', `G1 Z30|G1 X1 E900|${box(0, 2)}`, 30],
    ['no Z at all', ';LAYER:0|G1 X1 E1', null],
    ['printing after Z was homed again', `${box(0, 2)}|G28|G91|G1 Z9|G1 X1 E1`, null],
  ])('is right for %s', (_, gcode, heightMm) => {
    expect(scan(gcode).heightMm).toBe(heightMm);
  });
});

it('finds where the parts are, apart from priming, travel and a wipe tower', () => {
  const gcode = `G1 X200 Y-3 Z0.2 E9|${box(20, 0.2)}|G1 X0 Y0|G1 X25 Y30 E1|;TYPE:Wipe tower|G1 X90 E5`;
  expect(scan(gcode).footprint).toEqual([
    [20, 29],
    [5, 30],
  ]);
  expect(scan('G1 X9 Y9 Z1 E1').footprint).toBeUndefined();
});

describe('the objects', () => {
  /** Two layers of a square of 10 mm. */
  const square = (x: number, top = 5) =>
    [0.2, top]
      .map((z) => `;LAYER_CHANGE|G1 X${x} Y20 Z${z}|G1 X${x + 10} E1|G1 Y30 E1|G1 X${x} E1|G1 Y20 E1`)
      .join('|');
  const label = (name: string) => `; printing object ${name}`;

  it.each([
    [
      'stand apart, each with its height',
      `${square(20)}|${square(60, 9)}`,
      ['20,31 20,31 5', '60,71 20,31 9'],
    ],
    ['are one if they touch', `${square(20)}|${square(31)}`, ['20,42 20,31 5']],
    [
      'are told apart by labels',
      `${label('a')}|${square(20)}|${label('b')}|${square(31)}`,
      ['20,31 20,31 5', '31,42 20,31 5'],
    ],
    [
      'are several under one label',
      `${label('a')}|${square(20)}|${square(60)}`,
      ['20,31 20,31 5', '60,71 20,31 5'],
    ],
    [
      'are not joined by a brim',
      `${square(20)}|${square(60)}|;TYPE:Skirt/Brim|G1 X20 E1`,
      ['20,31 20,31 5', '60,71 20,31 5'],
    ],
    [
      'include a wipe tower',
      `${square(20)}|;TYPE:Wipe tower|G1 X90|G1 X95 E1`,
      ['20,31 20,31 5', '90,96 20,21 5'],
    ],
    ['follow arcs, also around the origin', ';LAYER:0|G1 X-9.5 Y0 Z3|G2 I9.5 E1', ['-10,10 -10,10 3']],
    ['are unknown without comments', 'G1 X9 Y9 Z1 E1', []],
    ['are unknown on a plate that no printer has', `${square(20)}|${square(2000)}`, []],
  ])('%s', (_, gcode, expected) => {
    expect(scan(gcode).objects?.map(({ x, y, heightMm }) => `${x.join()} ${y.join()} ${heightMm}`)).toEqual(
      expected,
    );
  });
});

describe('repeats', () => {
  const plate = `${box(0, 0.2, 0.4)}|${box(50, 0.2, 0.4)}`;
  const program = `;TYPE:Custom|G28|G1 Z0.3|G1 X99 E9|${plate}|;TYPE:Custom|G1 Z50`;

  it.each([
    ['copies that are printed in turn', program, 1],
    ['a whole program', `${program}|${program}|${program}`, 3],
    ['a plate without its start code', `${program}|${plate}`, 2],
    ['a program without comments', `${program}|${program}`.replace(/;[^|]*/g, ''), 2],
    ['different plates that begin alike', `${program}|${box(0, 0.2, 0.4)}`, 1],
  ])('are counted for %s', (_, gcode, repeats) => {
    expect(scan(gcode).repeats).toBe(repeats);
  });
});

describe('the end of the last layer', () => {
  it.each([
    ['a retraction and a wipe', 'G1 E-1|G1 X3 E-0.5|G1 Z9|M104 S0'],
    ['an unload', 'G1 E8|G1 E-50'],
    ['ramming', ';TYPE:Wipe tower|G1 X90 E5'],
    ["a purge in PrusaSlicer's end code", ';TYPE:Custom|G1 X0 E5'],
    ["a purge in Cura's end code", ';TIME_ELAPSED:60|G1 X0 E5'],
    ["a purge in Simplify3D's end code", '; layer end|G1 X0 E5'],
  ])('comes before %s', (_, ending) => {
    const printing = `${box(0, 0.2, 2)}|`;
    const byte = `M83|${printing}`.length;
    const sizeBytes = byte + ending.length;
    expect(scan(printing + ending).draft.lastLayerEnd).toBe(byte / sizeBytes);
  });

  it('is the end of a file that has no end code, and unknown in one that lays nothing down', () => {
    expect(scan('PRINT_START|G1 X1 E1').draft.lastLayerEnd).toBe(1);
    expect(scan('G1 E5').draft.lastLayerEnd).toBeNull();
  });
});
