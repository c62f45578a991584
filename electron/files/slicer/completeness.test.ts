import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createTempDir } from '../../test/support/fixtures.ts';
import { judgeCompleteness } from './completeness.ts';
import { fixturePath, listFixtures, samplePath } from './testing/files.ts';
import {
  externalFixture,
  listExternalFixtures,
  needsExternalFixtures,
} from '../../test/support/external-fixtures.ts';

const fixtures = listExternalFixtures('slicer');
const FILES = [
  ...['first-aid-sign.gcode', 'spacer.gcode', 'parts-box.gcode.3mf', 'pen-cup.ufp'].map(
    (name) => [name, readFileSync(samplePath(name))] as const,
  ),
  ...listFixtures().map((name) => [name, readFileSync(fixturePath(name))] as const),
  ...fixtures
    // The moves of the other two were cut at their source.
    .filter((name) => /\.(?:b?gcode|gcode\.3mf|ufp)$/.test(name) && !/_head|_qoi/.test(name))
    .map((name) => [name, readFileSync(externalFixture('slicer', name))] as const),
];

async function judge(name: string, bytes: Uint8Array | string) {
  const path = join(await createTempDir(), name);
  await writeFile(path, bytes);
  const format =
    (['3mf', 'ufp', 'bgcode'] as const).find((extension) => name.endsWith(`.${extension}`)) ?? 'gcode';
  return judgeCompleteness(path, format);
}

it('also covers files from real slicers', needsExternalFixtures('slicer'), () => {
  expect(fixtures).toContainEqual(expect.stringMatching(/\.ufp$/));
});

describe.each(FILES)('%s', (name, bytes) => {
  it('is complete', async () => {
    const isMarked = !/^(?:spacer|creality|idea|simplify|super|slic3r|cura-marlin|cura-ulti)/.test(name);
    expect(await judge(name, bytes)).toBe(isMarked ? 'certain' : 'likely');
  });

  it('is incomplete if it is cut, padded or has a hole', async () => {
    // The first half of a binary file is metadata, which parsing checks. A small text ends in as much of settings.
    const end = name.endsWith('.gcode') ? bytes.lastIndexOf('\nG1 ') : bytes.length;
    const middle = name.endsWith('.bgcode') ? end - 1_000 : end >> 1;
    const damaged = [
      ...[1, 100, middle].map((at) => bytes.subarray(0, bytes.indexOf('\n', at) + 1)),
      Buffer.from(bytes).fill(0, middle),
      Buffer.from(bytes).fill(0, middle, middle + 512),
    ];
    for (const copy of damaged) expect(await judge(name, copy)).toBe('incomplete');
  });
});

it.each([
  ['G28\nG1 X1 Y1 E1\n', 'incomplete'],
  ['M104 S0\nM84\n', 'incomplete'],
  ['M104 S0\nG28\nG1 X1 Y1 E1\n', 'incomplete'],
  ['G28\nG1 X1 Y1 E1\nM104 S0\n', 'likely'],
])('judges %j from an unknown slicer %s', async (gcode, expected) => {
  expect(await judge('a.gcode', gcode)).toBe(expected);
});

it('notices that binary G-code was cut between two blocks', async () => {
  const block = (text: string) => {
    // An uncompressed G-code block without an encoding or a checksum.
    const header = Buffer.alloc(10);
    header.writeUInt16LE(1);
    header.writeUInt32LE(text.length, 4);
    return Buffer.concat([header, Buffer.from(text)]);
  };
  const start = Buffer.concat([Buffer.from('GCDE\x01\0\0\0\0\0'), block('M73 P50\nG1 X1 Y1 E1\n')]);
  expect(await judge('a.bgcode', start)).toBe('incomplete');
  expect(await judge('a.bgcode', Buffer.concat([start, block('M73 P100\n')]))).toBe('certain');
});
