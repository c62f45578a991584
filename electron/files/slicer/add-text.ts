/** Adds commands to the end of a program while it is streamed. The stored file is never changed. */
import { createHash } from 'node:crypto';
import { PassThrough, Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import { Archive } from './archive.ts';
import { SlicedFileError } from './errors.ts';
import { plateEntry } from './three-mf.ts';

type Chunks = AsyncIterable<Buffer>;

const BLOCK_END = /^; EXECUTABLE_BLOCK_END/m;
const COMMAND = /^\s*[^;\s]/;
/** The characters kept of an unfinished line: enough to tell a command from a comment. */
const LINE_START = 256;
/** A fixed time, so that every workstation writes the same archive. */
const ENTRY = { mtime: new Date(2020, 0), forceDosTimestamp: true };

/**
 * Returns the offset after a program's last command. The slicer's settings follow, and hosts look for them at the end.
 * @param isPackaged a Bambu Lab printer runs nothing after `; EXECUTABLE_BLOCK_END`
 */
export async function endOfCommands(chunks: Chunks, isPackaged: boolean): Promise<number> {
  let offset = 0;
  let end = 0;
  let unfinished = '';
  for await (const chunk of chunks) {
    const text = unfinished + chunk.toString('latin1');
    const stop = isPackaged ? text.search(BLOCK_END) : -1;
    const complete = stop >= 0 ? stop : text.lastIndexOf('\n') + 1;
    const found = lastCommandEnd(text, complete);
    if (found > 0) end = offset - unfinished.length + found;
    if (stop >= 0) return end;
    offset += chunk.length;
    unfinished = text.slice(complete, complete + LINE_START);
  }
  return COMMAND.test(unfinished) ? offset : end;
}

/** The offset after the last command line before `limit`, or 0 if there is none. */
function lastCommandEnd(text: string, limit: number): number {
  let to = limit;
  while (to > 0) {
    const from = to < 2 ? 0 : text.lastIndexOf('\n', to - 2) + 1;
    if (COMMAND.test(text.slice(from, to))) break;
    to = from;
  }
  return to;
}

/** Inserts `text` at a byte offset, which may be the end. */
export async function* withText(chunks: Chunks, at: number, text: string): Chunks {
  let before = at;
  for await (const chunk of chunks) {
    if (before < 0 || before >= chunk.length) yield chunk;
    else yield Buffer.concat([chunk.subarray(0, before), Buffer.from(text), chunk.subarray(before)]);
    before -= chunk.length;
  }
  if (before === 0) yield Buffer.from(text);
}

/** Streams a copy of a sliced 3MF with `text` after the last command of one plate. The caller must consume or destroy it. */
export function openPackageWithText(path: string, plateIndex: number, text: string): Promise<Readable> {
  const name = plateEntry(plateIndex);
  return new Promise((resolve, reject) => {
    Archive.open(path, async (archive) => {
      if (!archive.names.includes(name)) throw new SlicedFileError('damaged');
      const at = await endOfCommands(archive.chunks(name), true);
      const gcode = () => withText(archive.chunks(name), at, text);
      const md5 = createHash('md5');
      for await (const chunk of gcode()) md5.update(chunk);
      // Unless the checksum is in upper case, the printer refuses the file with HMS 0500-4003.
      const checksum = Buffer.from(md5.digest('hex').toUpperCase());
      const stream = new PassThrough();
      resolve(stream);
      await repack(archive, stream, (entry) => {
        if (entry === name) return gcode();
        return entry === `${name}.md5` ? [checksum] : archive.chunks(entry);
      });
    }).catch(reject);
  });
}

/** Writes the archive's entries in their order, one at a time. Any error destroys `output`. */
async function repack(archive: Archive, output: PassThrough, contentOf: (name: string) => Chunks | Buffer[]) {
  const zip = new ZipFile();
  const fail = (error: Error) => output.destroy(error);
  let source: Readable | undefined;
  zip.on('error', fail);
  try {
    for (const name of archive.names.filter((one) => !one.endsWith('/'))) {
      const { path, isCompressed } = archive.describe(name);
      zip.addReadStreamLazy(path, { ...ENTRY, compress: isCompressed }, (provide) => {
        source = Readable.from(contentOf(name), { objectMode: false }).on('error', fail);
        provide(null, source);
      });
    }
    zip.end();
    await pipeline(zip.outputStream, output);
  } catch (cause) {
    fail(new SlicedFileError('damaged', { cause }));
  } finally {
    source?.destroy();
  }
}
