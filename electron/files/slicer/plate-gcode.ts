/** The plain G-code inside a 3MF or UFP, for printers that cannot read the package. */
import { PassThrough, type Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { Archive } from './archive.ts';
import { SlicedFileError } from './errors.ts';
import { plateEntry } from './three-mf.ts';
import { UFP_GCODE } from './ufp.ts';

/** Streams one plate. The caller must consume or destroy the stream, which fails if the checksum is wrong. */
export function openPlateGcode(
  path: string,
  format: '3mf' | 'ufp',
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
