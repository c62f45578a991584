import { expect, test } from 'vitest';
import { plate } from '#shared/domain/testing/files.ts';
import type { LabelledObject } from '#shared/domain/files/schema.ts';
import { measureObjects } from './labelled.ts';
import { Scanner } from './scanner.ts';

const ANN = 'PT0007BCDF1';
const BOB = 'PT0008GHJK1';

/** The first object takes 2 mm along the front, and the second 4 mm behind it. */
function measure(first: string, second: string, labelled: LabelledObject[] = [], head = '') {
  const scanner = new Scanner();
  const moves = [first, 'G1 X10 Y10 Z0.2', 'G1 X30 Y10 E2', second, 'G1 X10 Y50', 'G1 X30 Y50 E4'];
  scanner.write(
    Buffer.from([head, 'G90', 'M83', ';LAYER_CHANGE', ';TYPE:Perimeter', ...moves, ''].join('\n')),
  );
  const scan = scanner.finish();
  return scan && measureObjects(plate({ labelled }), scan).labelled;
}

const BOTH = [
  { name: ANN, lengthMm: 2, x: [10, 31], y: [10, 11] },
  { name: BOB, lengthMm: 4, x: [10, 31], y: [50, 51] },
];

test.each([
  ['Klipper', (name: string) => `EXCLUDE_OBJECT_START NAME=${name.toLowerCase()}_id_0_copy_0`],
  ['OctoPrint', (name: string) => `; printing object ${name} id:0 copy 0`],
  ['Cura', (name: string) => `;MESH:${name}`],
])('objects are found by their labels for %s', (_, label) => {
  expect(measure(label(ANN), label(BOB))).toMatchObject(BOTH);
});

test('a numbered object gets its name from the program, or from the summary', () => {
  const numbered = measure(
    'M486 S0',
    'M486 S1',
    [],
    `M486 S0\nM486 A${ANN}\nM486 S1\nM486 A${BOB}\nM486 S-1`,
  );
  expect(numbered).toMatchObject(BOTH.map((object, position) => ({ ...object, label: String(position) })));
  const start = (id: number) => `; start printing object, unique label id: ${id}`;
  const listed = [
    { name: BOB, label: '91' },
    { name: ANN, label: '80' },
  ];
  expect(measure(start(80), start(91), listed)).toMatchObject(BOTH);
});

test('an object that is listed but never printed is left out, and one that is listed twice stays doubled', () => {
  const label = `EXCLUDE_OBJECT_START NAME=${ANN}`;
  const listed = [ANN, ANN, BOB].map((name) => ({ name }));
  expect(measure(label, label, listed)?.map(({ name }) => name)).toEqual([ANN, ANN]);
});

test("a plate without any of PrintRaft's names lists nothing", () => {
  expect(measure(';MESH:cube', ';MESH:cone')).toBeUndefined();
});
