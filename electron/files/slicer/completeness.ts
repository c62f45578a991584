/**
 * Checks whether a file has been written to its end. This is stricter than parsing, for files that may still be
 * growing.
 *
 * A 3MF or a UFP needs its ZIP directory and every checksum, and binary G-code every checksum and the end of its
 * program. Text G-code must have no NUL bytes, and a footer, `M73 P100` or end code after the last layer. If a writer
 * stalls for 30 s between the end of the program and the end of its comments, the file is taken as it is, and the
 * finished one counts as another export.
 */
import { open } from 'node:fs/promises';
import type { FileMetadata } from '#shared/domain/files/schema.ts';
import { Archive } from './archive.ts';
import { decodeBgcode, type ReadAt, readerOf } from './bgcode.ts';
import { reachesEnd } from './ending.ts';
import { blameFile, SlicedFileError } from './errors.ts';
import { readExcerpt } from './excerpt.ts';
import { HEAD_BYTES, TAIL_BYTES } from './gcode.ts';

/** With `likely`, the program can be taken as it is, but nothing shows that no more will follow. */
type Completeness = 'certain' | 'likely' | 'incomplete';

/** The last line that PrusaSlicer, OrcaSlicer and Cura write. */
const LAST_LINE = /\n(?:; \w{1,20}_config = end|; CONFIG_BLOCK_END|;SETTING_3 .{0,200}"\})\s{1,16}$/;
/** FlashForge's slicer puts the totals first, so nothing follows the commands. */
const LAST_COMMAND = /\n; EXECUTABLE_BLOCK_END\s{1,16}$/;
const LAST_LINE_BYTES = 256;

function hasLastLine(gcode: string): boolean {
  const ending = gcode.slice(-LAST_LINE_BYTES);
  return LAST_LINE.test(ending) || (LAST_COMMAND.test(ending) && gcode.includes('\n; filament used [mm] = '));
}

async function judgeText(read: ReadAt, size: number, mayBeCut: boolean): Promise<Completeness> {
  // A copy may set the size first, and fill in the contents in any order.
  for (let at = 0; at < size; at += HEAD_BYTES)
    if ((await read(at, HEAD_BYTES)).includes(0)) return 'incomplete';
  const { head, tail } = await readExcerpt(read, size);
  const gcode = head + (tail ?? '');
  if (!reachesEnd(gcode)) return mayBeCut ? 'likely' : 'incomplete';
  return hasLastLine(gcode) ? 'certain' : 'likely';
}

/** The format has no end marker, so a cut between two blocks shows only in the program. */
async function judgeBinary(read: ReadAt, size: number): Promise<Completeness> {
  let ending: Buffer[] = [];
  for await (const block of decodeBgcode(read, size))
    ending = [...ending.slice(-1), block.subarray(-TAIL_BYTES)];
  return reachesEnd(Buffer.concat(ending).toString()) ? 'certain' : 'incomplete';
}

async function judgeArchive(archive: Archive): Promise<Completeness> {
  for (const name of archive.names) {
    // Reading an entry to its end checks its checksum.
    const chunks = archive.chunks(name);
    while (!(await chunks.next()).done);
  }
  return 'certain';
}

/**
 * Reads the whole file, which must have been parsed as `format`.
 * @param mayBeCut whether parsing has found that the program shows no end, or that the model's surface is open
 * @throws the system's error if the file cannot be read
 */
export async function judgeCompleteness(
  path: string,
  format: FileMetadata['format'],
  mayBeCut = false,
): Promise<Completeness> {
  // Reading a model refuses one that is cut, as far as its format tells. An OBJ can end anywhere.
  if (format === 'step' || format === 'stl' || format === 'obj')
    return mayBeCut || format === 'obj' ? 'likely' : 'certain';
  const file = await open(path);
  try {
    if (format === '3mf' || format === 'ufp') return await Archive.open(path, judgeArchive);
    const { size } = await file.stat();
    const read = readerOf(file);
    return await (format === 'bgcode' ? judgeBinary(read, size) : judgeText(read, size, mayBeCut));
  } catch (error) {
    if (blameFile(error, 'damaged') instanceof SlicedFileError) return 'incomplete';
    throw error;
  } finally {
    await file.close();
  }
}
