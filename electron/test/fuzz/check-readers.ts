/** What must hold for every file, however damaged or hostile. It needs no test runner, so any fuzzer can call it. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { PlateLayout } from '#shared/contract/printer-control.ts';
import { FileMetadata, type Plate } from '#shared/domain/files/schema.ts';
import { openPackageWithText, withInsertions } from '../../files/slicer/add-text.ts';
import { placeEjection } from '../../files/slicer/end-code.ts';
import { decodeBgcode } from '../../files/slicer/bgcode.ts';
import { judgeCompleteness } from '../../files/slicer/completeness.ts';
import { blameFile, SlicedFileError } from '../../files/slicer/errors.ts';
import { openPlateGcode } from '../../files/slicer/plate-gcode.ts';
import { readLayout } from '../../files/slicer/plate-layout.ts';
import { readSlicedFile } from '../../files/slicer/sliced-file.ts';
import { MAX_IMAGE_BYTES } from '../../files/slicer/thumbnails.ts';
import { profileOfScan } from '../../files/usage/build.ts';
import { scanPlate } from '../../files/usage/read.ts';
import { Scanner } from '../../files/usage/scanner.ts';
import { decodeProfile, encodeProfile } from '../../files/usage/stored.ts';

const MAX_GROWTH_KIB = 256 * 1024;
const ADDITION = { addedText: 'EJECT' };

/** Undefined if the file is refused. Processor time is measured, because a busy machine does not add to it. */
export async function attempt<T>(read: () => Promise<T>, maxMs: number): Promise<T | undefined> {
  const before = process.resourceUsage();
  const result = await read().catch((error: unknown) => {
    if (!(error instanceof SlicedFileError)) throw error;
    // The readers blame any error on the file, which would hide their own bugs.
    if (error.cause instanceof TypeError) throw error.cause;
    return undefined;
  });
  const after = process.resourceUsage();
  const ms = Math.round((after.userCPUTime - before.userCPUTime) / 1000);
  assert(ms < maxMs, `${String(read)} took ${ms} ms`);
  assert(after.maxRSS - before.maxRSS < MAX_GROWTH_KIB, `${String(read)} took too much memory`);
  return result;
}

async function addText(gcode: Buffer, isPackaged: boolean): Promise<void> {
  const split = (at: number) => Readable.from([gcode.subarray(0, at), gcode.subarray(at)]);
  const insertions = await placeEjection(split(gcode.length >> 1), isPackaged, ADDITION);
  let expected = gcode;
  for (const { at, text } of insertions.toReversed()) {
    assert(at === 0 || at === gcode.length || gcode[at - 1] === 10, 'The text would break a line');
    expected = Buffer.concat([expected.subarray(0, at), Buffer.from(text), expected.subarray(at)]);
  }
  const changed = await buffer(withInsertions(split(insertions[0]?.at ?? 0), insertions));
  assert(expected.equals(changed), 'The G-code was changed');
}

async function unpack(path: string, format: FileMetadata['format'], plate: Plate): Promise<Buffer> {
  if (format === '3mf' || format === 'ufp')
    return buffer((await openPlateGcode(path, format, plate.index)).stream);
  const file = await readFile(path);
  if (format === 'gcode') return file;
  const read = (at: number, length: number) => Promise.resolve(file.subarray(at, at + length));
  return buffer(decodeBgcode(read, file.length)).catch((error: unknown) => {
    throw blameFile(error, 'damaged');
  });
}

async function checkPlate(path: string, format: FileMetadata['format'], plate: Plate, maxMs: number) {
  const profile = (await attempt(() => scanPlate({ path, format, plate }), maxMs))?.profile;
  assert(profile !== undefined && decodeProfile(encodeProfile(profile)) !== undefined, 'Invalid profile');
  const gcode = await attempt(() => unpack(path, format, plate), maxMs);
  // `scanPlate` answers any exception with null, even one from a bug.
  if (gcode && profile === null) {
    const scanner = new Scanner();
    scanner.write(gcode);
    profileOfScan(scanner.finish(), plate.filaments);
  }
  if (gcode) await attempt(() => addText(gcode, format === '3mf'), maxMs);
  if (format !== '3mf') return;
  PlateLayout.optional().parse(await attempt(() => readLayout(path, plate.index), maxMs));
  await attempt(async () => buffer(await openPackageWithText(path, plate.index, ADDITION)), maxMs);
}

/**
 * Gives a file to every reader that it would reach in the library, and returns whether it was accepted.
 * @param maxMs for each reader
 */
export async function checkReaders(path: string, maxMs = 2000): Promise<boolean> {
  const file = await attempt(() => readSlicedFile(path), maxMs);
  if (!file) return false;
  // The metadata is replicated, so it must also survive encoding.
  assert.deepEqual(FileMetadata.parse(JSON.parse(JSON.stringify(file.metadata))), file.metadata);
  const { format, plates } = file.metadata;
  assert(await attempt(() => judgeCompleteness(path, format), maxMs));
  for (const plate of plates) {
    const size: number = file.thumbnails.get(plate.index)?.bytes.length ?? 0;
    assert(plate.thumbnail === size > 0 && size <= MAX_IMAGE_BYTES, 'Invalid thumbnail');
    await checkPlate(path, format, plate, maxMs);
  }
  return true;
}
