import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer, text } from 'node:stream/consumers';
import { afterAll, describe, expect, it } from 'vitest';
import { openPackageWithText, withInsertions } from '../../files/slicer/add-text.ts';
import { placeEjection } from '../../files/slicer/end-code.ts';
import { openBgcodeText } from '../../files/slicer/plate-gcode.ts';
import { fixturePath, listFixtures, samplePath, zip } from '../../files/slicer/testing/files.ts';
import { read } from '../../files/slicer/testing/read.ts';
import {
  externalFixture,
  listExternalFixtures,
  needsExternalFixtures,
} from '../support/external-fixtures.ts';

const ADDITION = { addedText: 'EJECT ; schön' };
const ADDED = /\n; Ejection, added by PrintRaft\n[^]*\n; End of ejection\n;*\n/;
/** Follows the last command if the nozzle was heated again. */
const CLOSING = /\nM104 S0\n(?![^]*^[A-Z])/m;
const fixtures = [
  ...listFixtures().map(fixturePath),
  ...listExternalFixtures('slicer').map((name) => externalFixture('slicer', name)),
];
const directory = mkdtempSync(join(tmpdir(), 'add-text-'));
afterAll(() => rmSync(directory, { recursive: true }));

async function add(bytes: Buffer, chunkBytes: number, isPackaged = false) {
  const chunks = () =>
    Readable.from(
      Array.from({ length: Math.ceil(bytes.length / chunkBytes) }, (_, n) =>
        bytes.subarray(n * chunkBytes, (n + 1) * chunkBytes),
      ),
    );
  return text(withInsertions(chunks(), await placeEjection(chunks(), isPackaged, ADDITION)));
}

describe('text that is added to G-code', () => {
  const END = '; EXECUTABLE_BLOCK_END\n';
  it.each<[before: string, after: string, isPackaged?: true]>([
    ['G28\nM84', ''],
    [`G1 X1 E1 ; ${'x'.repeat(600)}\r\nM107\r\n`, '; off\r\n  M84\r\nM107'],
    ['\nG28\r\n  M84 ; off\r\n', '\r\n  ; a = 1\r\n; b'],
    [`G28\n; ${'x'.repeat(600)}\nPRINT_END\n`, `; ${'y'.repeat(600)}\n`],
    [`G28\n${END}G1 X1\n`, END],
    [`; end = \\n${END}G28\n`, `${END}G1 X1\n${END}`, true],
  ])('begins after the same command, however the file is split: %#', async (before, after, isPackaged) => {
    for (const chunkBytes of [1, 2, 7, 300, 9_999])
      expect((await add(Buffer.from(before + after), chunkBytes, isPackaged)).split(ADDED)).toEqual([
        before,
        after,
      ]);
  });

  it.each([samplePath('spacer.gcode'), ...fixtures.filter((path) => /(?<!_head)\.gcode$/.test(path))])(
    'leaves %s as its slicer wrote it',
    async (path) => {
      const original = readFileSync(path);
      const result = await add(original, 65_536);
      const [before = '', rest = ''] = result.split(ADDED);
      const after = ADDED.exec(result)?.[0].includes('M109') ? rest.replace(CLOSING, '') : rest;
      expect(before + after === (await text(Readable.from([original])))).toBe(true);
      expect(after).not.toMatch(/^G1 X.* E[.\d]/m);
      expect(before.slice(-300)).not.toMatch(/^M84/m);
      expect(before).not.toMatch(/^; EXECUTABLE_BLOCK_END/m);
      expect((await read(Buffer.from(result))).plates).toEqual((await read(original)).plates);
    },
  );
});

it('adds text to binary G-code, once that is decoded', async () => {
  const open = () => openBgcodeText(fixturePath('bgcode/heatshrink12-meatpack.bgcode'));
  const sent = await text(withInsertions(open(), await placeEjection(open(), false, ADDITION)));
  const [before = '', after = ''] = sent.split(ADDED);
  expect(before).toMatch(/^G1X.*E[.\d]/m);
  expect(after).not.toMatch(/^G1X.*E[.\d]/m);
  expect(sent).toMatch(/\nG90\nG1 Z5\.\d+\nEJECT/);
});

it('also covers files from real slicers', needsExternalFixtures('slicer'), () => {
  expect(fixtures).toContainEqual(expect.stringMatching(/\.ufp$/));
});

describe('text that is added to a 3MF', () => {
  const unzip = (...args: string[]) => execFileSync('unzip', args, { maxBuffer: 2 ** 26 }).toString('latin1');
  const entry = (path: string, name: string) => unzip('-p', path, name.replace(/[[\]]/g, '\\$&'));
  const packages = fixtures.filter((path) => path.endsWith('.gcode.3mf'));

  it.skipIf(spawnSync('unzip').error !== undefined).each([samplePath('parts-box.gcode.3mf'), ...packages])(
    'changes one plate of %s and its checksum, as Info-ZIP reads it',
    async (path) => {
      const index = (await read(readFileSync(path))).plates.at(-1)?.index ?? 0;
      const copy = join(directory, 'copy.3mf');
      const name = `Metadata/plate_${index}.gcode`;
      const bytes = await buffer(await openPackageWithText(path, index, ADDITION));
      writeFileSync(copy, bytes);
      expect(unzip('-t', copy)).toContain('No errors');
      const names = unzip('-Z1', path).trim().split('\n');
      expect(unzip('-Z1', copy).trim().split('\n')).toEqual(names);
      expect(names.filter((entryName) => entry(copy, entryName) !== entry(path, entryName)).sort()).toEqual(
        [name, `${name}.md5`].filter((entryName) => names.includes(entryName)),
      );
      const gcode = entry(copy, name);
      expect(gcode.replace(ADDED, '') === entry(path, name)).toBe(true);
      const [before = '', after = ''] = gcode.split(ADDED);
      expect([/^; EXECUTABLE_BLOCK_END/m.test(before), /^G[01] /m.test(after)]).toEqual([false, false]);
      if (names.includes(`${name}.md5`))
        expect(entry(copy, `${name}.md5`)).toBe(
          createHash('md5').update(gcode, 'latin1').digest('hex').toUpperCase(),
        );
      expect(bytes.equals(await buffer(await openPackageWithText(path, index, ADDITION)))).toBe(true);
    },
  );

  it('fails if the plate is missing, or another entry is damaged', async () => {
    const path = join(directory, 'damaged.3mf');
    const bytes = zip({ 'Metadata/plate_1.gcode': 'G28\n', 'a.txt': 'a' });
    // The last entry's checksum in the directory.
    bytes.writeUInt32LE(1, bytes.lastIndexOf('PK\x01\x02') + 16);
    writeFileSync(path, bytes);
    await expect(openPackageWithText(path, 2, ADDITION)).rejects.toMatchObject({ code: 'damaged' });
    await expect(buffer(await openPackageWithText(path, 1, ADDITION))).rejects.toMatchObject({
      code: 'damaged',
    });
  });
});
