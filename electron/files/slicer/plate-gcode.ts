/** The plain G-code inside another format, for printers that cannot read that, or to add to it. */
import { open } from 'node:fs/promises';
import { PassThrough, Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { FileMetadata } from '#shared/domain/files/schema.ts';
import { Archive } from './archive.ts';
import { decodeBgcode, readerOf } from './bgcode.ts';
import { SlicedFileError } from './errors.ts';
import { plateEntry } from './three-mf.ts';
import { UFP_GCODE } from './ufp.ts';

/** Streams one plate of a 3MF or a UFP. The caller must consume or destroy the stream, which fails if the checksum is wrong. */
export function openPlateGcode(
  path: string,
  format: FileMetadata['format'],
  plateIndex: number,
): Promise<Readonly<{ sizeBytes: number; stream: Readable }>> {
  const name = format === 'ufp' ? UFP_GCODE : plateEntry(plateIndex);
  return new Promise((resolve, reject) => {
    Archive.open(path, async (archive) => {
      if (!archive.names.includes(name)) throw new SlicedFileError('damaged');
      const stream = new PassThrough();
      resolve({ sizeBytes: archive.size(name), stream });
      await pipeline(archive.chunks(name), stream);
    }).catch(reject);
  });
}

/** Streams the commands of binary G-code, without its pictures and settings. */
export function openBgcodeText(path: string): Readable {
  async function* decode() {
    const file = await open(path);
    try {
      yield* decodeBgcode(readerOf(file), (await file.stat()).size);
    } finally {
      await file.close();
    }
  }
  return Readable.from(decode(), { objectMode: false });
}
