/** Adds commands to a program while it is streamed. The stored file is never changed. */
import { createHash } from 'node:crypto';
import { PassThrough, Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import type { Addition } from '#shared/domain/ejection/schema.ts';
import { Archive } from './archive.ts';
import { type Insertion, placeEjection } from './end-code.ts';
import { SlicedFileError } from './errors.ts';
import { plateEntry } from './three-mf.ts';

type Chunks = AsyncIterable<Buffer>;

/** A fixed time, so that every workstation writes the same archive. */
const ENTRY = { mtime: new Date(2020, 0), forceDosTimestamp: true };

/** Inserts `text` at a byte offset, which may be the end. */
async function* withText(chunks: Chunks, { at, text }: Insertion): Chunks {
  let before = at;
  for await (const chunk of chunks) {
    if (before < 0 || before >= chunk.length) yield chunk;
    else yield Buffer.concat([chunk.subarray(0, before), Buffer.from(text), chunk.subarray(before)]);
    before -= chunk.length;
  }
  if (before === 0) yield Buffer.from(text);
}

/** Applies insertions, which must be in ascending order. */
export const withInsertions = (chunks: Chunks, insertions: readonly Insertion[]): Chunks =>
  insertions.reduceRight(withText, chunks);

/** Streams a copy of a sliced 3MF in which one plate ejects its part. The caller must consume or destroy it. */
export function openPackageWithText(path: string, plateIndex: number, addition: Addition): Promise<Readable> {
  const name = plateEntry(plateIndex);
  return new Promise((resolve, reject) => {
    Archive.open(path, async (archive) => {
      if (!archive.names.includes(name)) throw new SlicedFileError('damaged');
      const insertions = await placeEjection(archive.chunks(name), true, addition);
      const gcode = () => withInsertions(archive.chunks(name), insertions);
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
export async function repack(
  archive: Archive,
  output: PassThrough,
  contentOf: (name: string) => Chunks | Buffer[],
  { compresses = true, mtime = ENTRY.mtime } = {},
) {
  const zip = new ZipFile();
  const fail = (error: Error) => output.destroy(error);
  let source: Readable | undefined;
  zip.on('error', fail);
  try {
    for (const name of archive.names.filter((entryName) => !entryName.endsWith('/'))) {
      const { path, isCompressed } = archive.describe(name);
      zip.addReadStreamLazy(path, { ...ENTRY, mtime, compress: compresses && isCompressed }, (provide) => {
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
