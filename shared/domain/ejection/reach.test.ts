import { describe, expect, it } from 'vitest';
import type { Plate, PlateObject } from '../files/schema.ts';
import type { Printer } from '../model.ts';
import { automaticShop } from '../testing/dispatch.ts';
import { fileRecord, plate } from '../testing/files.ts';
import { clearedArea, needsReachAnswer, reachObstacle } from './reach.ts';
import { snippetFor } from './snippet.ts';

const BASE = automaticShop('P1').printer('P1');

/** Lines are separated by `|`. */
const printerWith = (snippet: string, fields: Partial<Printer> = {}): Printer => ({
  ...BASE,
  selfClearing: true,
  widthMm: 220,
  depthMm: 220,
  ejectSnippet: snippet.replaceAll('|', '\n'),
  ...fields,
});

const pushes = (...lanes: number[]) =>
  `G1 Y220|G1 Z{max(max_layer_z - 20, 1)}|${lanes.map((x) => `G1 X${x}|G1 Y0|G1 Y220`).join('|')}`;
const ONE_PUSH = 'G1 X110 Y220|G1 Z{max(max_layer_z - 20, 1)}|G1 Y0';
const LIFT_AND_RESTORE = 'SAVE_GCODE_STATE NAME=eject|G91|G1 Z2|RESTORE_GCODE_STATE NAME=eject';
const SWEEP = pushes(20, 56, 92, 128, 164, 200);

/** An object of 30 × 30 mm around a point. */
const at = (x: number, y: number, heightMm = 48): PlateObject => ({
  x: [x - 15, x + 15],
  y: [y - 15, y + 15],
  heightMm,
});
const plateOf = (...objects: PlateObject[]) =>
  plate({ scan: { heightMm: Math.max(...objects.map((object) => object.heightMm)), repeats: 1, objects } });
const COLUMNS = plateOf(at(40, 60), at(110, 60), at(110, 140), at(180, 140));

function judge(printer: Printer, subject: Plate) {
  const gcode = snippetFor(printer, subject, subject.scan?.heightMm ?? null);
  return typeof gcode === 'string' ? reachObstacle(printer, subject, gcode) : gcode.problem;
}

describe('plain moves', () => {
  it.each([
    ['one push and a column', ONE_PUSH, plateOf(at(110, 60), at(125, 140))],
    ['a sweep and three columns', SWEEP, COLUMNS],
    ['a push in two speeds', 'G1 X110 Y220|G1 Z1|G1 Y100 F300|G4 P500|G1 Y1 F3000', plateOf(at(110, 140))],
    ['relative moves', 'G1 X110 Y220 Z60|G91|G1 Z-50|G1 Y-220', plateOf(at(110, 140))],
    ['a push to the side', 'G1 X0 Y140|G1 Z1|G1 X220', plateOf(at(60, 140), at(110, 150))],
    ['a slanting push', 'G1 X220 Y220|G1 Z1|G1 X0 Y0', plateOf(at(60, 70), at(150, 140))],
    ['a push after a saved state', `${LIFT_AND_RESTORE}|${ONE_PUSH}`, plateOf(at(110, 60))],
    ['lower case and comments', 'g1 x110 y220 ; not x0|g1z1|; G1 Z90|g01 y0', plateOf(at(110, 60))],
    ['a push and then homing', `${ONE_PUSH}|G28 X Y`, plateOf(at(110, 60))],
  ])('clear the plate for %s', (_, snippet, subject) => {
    expect(judge(printerWith(snippet), subject)).toBeNull();
  });

  it.each([
    ['beside the push', ONE_PUSH, COLUMNS],
    ['that the head only grazes', ONE_PUSH, plateOf(at(140, 60))],
    ['between two lanes', pushes(40, 180), COLUMNS],
    ['under a push that suits its tall neighbour', SWEEP, plateOf(at(40, 60), at(180, 60, 10))],
    ['under a push at a fixed height', 'G1 X110 Y220|G1 Z10|G1 Y0', plateOf(at(110, 60, 8))],
    ['behind the beginning of the push', 'G1 X110 Y120|G1 Z1|G1 Y0', plateOf(at(110, 170))],
    ['on which the head comes down', 'G1 X110 Y120|G1 Z1|G1 Y0', plateOf(at(110, 115))],
    ['that is only moved along an edge', 'G1 X25 Y220|G1 Z1|G1 X20 Y100', plateOf(at(25, 160))],
    [
      'beside a push that is absolute again',
      `G1 X100 Y220|G1 Z1|${LIFT_AND_RESTORE}|G1 X10|G1 Y-2|G90|G1 Y220|G1 Y0`,
      plateOf(at(110, 60)),
    ],
    [
      'under a push from a restored height',
      'G1 X110 Y220 Z20|SAVE_GCODE_STATE|G1 Z1|RESTORE_GCODE_STATE MOVE=1|G1 Y0',
      plateOf(at(110, 60, 8)),
    ],
    ['that is left 25 mm from the edge', 'G1 X110 Y220|G1 Z1|G1 Y25', plateOf(at(110, 140))],
    ['that is left 10 mm from the side', 'G1 X0 Y140|G1 Z1|G1 X210', plateOf(at(110, 140))],
    ['that is only moved along the bed', 'G1 X110 Y220|G1 Z1|G1 Y90', plateOf(at(110, 140))],
  ])('miss a part %s, whatever a person has said', (_, snippet, subject) => {
    expect(judge(printerWith(snippet, { clears: 'plate' }), subject)).toBe('outOfReach');
  });

  it('reach further with a wide scraper', () => {
    expect(judge(printerWith(ONE_PUSH, { pusherWidthMm: 150 }), COLUMNS)).toBeNull();
  });

  it('have to sweep everything if the objects are not known, unless there is only one', () => {
    const footprint: [number, number][] = [
      [60, 160],
      [60, 160],
    ];
    const plates = [
      plate({ objectCount: 1, scan: { heightMm: 48, repeats: 1, footprint } }),
      plate({ objectCount: 4, scan: { heightMm: 48, repeats: 1, footprint } }),
      plate({ objectCount: 1, scan: { heightMm: 48, repeats: 1 } }),
    ];
    const verdicts = (snippet: string) => plates.map((sliced) => judge(printerWith(snippet), sliced));
    expect(verdicts(ONE_PUSH)).toEqual([null, 'placeUnknown', 'placeUnknown']);
    expect(verdicts(SWEEP)).toEqual([null, null, null]);
  });
});

describe.each<[string, string, Partial<Printer>?]>([
  ['a macro', 'EJECT'],
  ['a sweep after a macro', `PREPARE|${SWEEP}`],
  ['a macro for flat parts', `{if max_layer_z < 5}|SCRAPE|{else}|${SWEEP}|{endif}`],
  ['an arc', 'G1 X110 Y220|G1 Z1|G2 X110 Y0 R200'],
  ['inches', 'G20|G1 X4 Y8|G1 Z0.1|G1 Y0'],
  ['Bambu Lab’s guarded move', 'G1 X110 Y220|G1 Z1|G380 S2 Z75|G1 Y0'],
  ['a sweep that the printer may skip', `M1002 judge_flag eject|M622 J1|${SWEEP}|M623`],
  ['one of Marlin’s macros', 'G1 X110 Y220|G1 Z1|M810|G1 Y0'],
  ['a push after parking', 'G1 X110 Y220|G1 Z1|M125|G1 Y0'],
  ['a push after homing, which may lift the head', 'G1 Z1|G28 X Y|G1 X110 Y220|G1 Y0'],
  ['a push from an unknown place', 'G1 Z1|G1 Y0'],
  ['moves above the parts', 'G1 X110 Y220|G1 Z{max_layer_z + 1}|G1 Y0'],
  ['a plate changer', SWEEP, { stackSize: 8 }],
])('%s', (_, snippet, fields) => {
  const saying = (answer: Partial<Printer>) => printerWith(snippet, { ...fields, ...answer });

  it('clears no more than a person has said', () => {
    const left = saying({ clears: 'area', clearsToXMm: 130 });
    expect(judge(saying({}), COLUMNS)).toBe('reachUnknown');
    expect(judge(saying({ clears: 'plate' }), COLUMNS)).toBeNull();
    expect(judge(left, COLUMNS)).toBe('outOfReach');
    expect(judge(left, plateOf(at(40, 60), at(110, 140)))).toBeNull();
    expect(clearedArea(left)).toEqual({ minX: 0, maxX: 130, minY: 0, maxY: 220 });
  });

  it('is asked about until a person answers, and goes on meanwhile if it did before', () => {
    const answers = [null, 'assumed', 'plate', 'area'] as const;
    expect(answers.map((clears) => needsReachAnswer(saying({ clears })))).toEqual([true, true, false, false]);
    expect(judge(saying({ clears: 'assumed' }), COLUMNS)).toBeNull();
  });
});

describe('the cleared area', () => {
  it.each([
    ['one push', ONE_PUSH, { minX: 90, maxX: 130, minY: 0, maxY: 200 }],
    ['a sweep', SWEEP, { minX: 0, maxX: 220, minY: 0, maxY: 200 }],
    ['lanes with a gap', pushes(30, 120, 160), { minX: 100, maxX: 180, minY: 0, maxY: 200 }],
    ['a push to the side', 'G1 X0 Y140|G1 Z1|G1 X220', { minX: 20, maxX: 220, minY: 120, maxY: 160 }],
    [
      'a push through the middle of the parts',
      'G1 X{first_layer_center_no_wipe_tower[0]} Y220|G1 Z1|G1 Y0',
      { minX: 90, maxX: 130, minY: 0, maxY: 200 },
    ],
  ])('of %s leaves room for the head', (_, snippet, area) => {
    expect(clearedArea(printerWith(snippet))).toEqual(area);
    expect(needsReachAnswer(printerWith(snippet))).toBe(false);
  });

  it('is no limit if the whole plate is cleared, or if a person clears it', () => {
    expect(clearedArea(printerWith('EJECT', { clears: 'plate' }))).toBeNull();
    expect(clearedArea(printerWith('EJECT'))).toBeNull();
    expect(clearedArea(printerWith(ONE_PUSH, { selfClearing: false }))).toBeNull();
  });

  it('is what a person has said for a profile that ejects by itself', () => {
    const printer = printerWith(SWEEP, { clears: 'area', clearsFromXMm: 50 });
    expect(clearedArea(printer, fileRecord('profile', { ejects: true }))).toMatchObject({ minX: 50 });
  });
});
