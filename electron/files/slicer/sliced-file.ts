/**
 * Reads what a slicer wrote into a file. See docs/development/orders-and-parts.md#the-library.
 *
 * Only the two ends of large G-code are read here, and the scan reads the rest later. Until then, the object count may
 * be null, and a tool that only the commands in the middle name is missed. The end of a 3MF's large G-code is not
 * judged, because the archive's directory and checksum stand for it.
 */
import { open } from 'node:fs/promises';
import type { FileMetadata } from '#shared/domain/files/schema.ts';
import { Archive } from './archive.ts';
import { type ReadAt, readBgcode, readerOf } from './bgcode.ts';
import { blameFile, SlicedFileError } from './errors.ts';
import { readExcerpt } from './excerpt.ts';
import { withFlushing } from './flush.ts';
import { readGcode } from './gcode.ts';
import { modelFormat } from './model-format.ts';
import { type RawFile, toMetadata } from './raw.ts';
import { is3mf, read3mf } from './three-mf.ts';
import { bestThumbnail, embeddedImages, type Thumbnail } from './thumbnails.ts';
import { isUfp, readUfp } from './ufp.ts';

export interface SlicedFile {
  metadata: FileMetadata;
  /** Each plate's thumbnail, by plate index. At most 1 MiB each. */
  thumbnails: Map<number, Thumbnail>;
}

function readPackage(archive: Archive): Promise<RawFile> {
  if (isUfp(archive)) return readUfp(archive);
  archive.assertRelativeNames();
  if (is3mf(archive)) return read3mf(archive);
  throw new SlicedFileError('unknownFormat');
}

const CHUNK_BYTES = 256 * 1024;

export async function* chunksOf(read: ReadAt, size: number): AsyncGenerator<Buffer> {
  for (let at = 0; at < size; at += CHUNK_BYTES) yield await read(at, CHUNK_BYTES);
}

async function readText(read: ReadAt, size: number): Promise<RawFile> {
  const excerpt = await readExcerpt(read, size);
  const print = readGcode(excerpt);
  const thumbnail = await bestThumbnail(embeddedImages(excerpt.head + (excerpt.tail ?? '')));
  const filaments = await withFlushing(print, () => chunksOf(read, size));
  return { format: 'gcode', plates: [{ ...print, filaments, index: 1, thumbnail }] };
}

async function readAnyFormat(path: string, read: ReadAt, size: number): Promise<RawFile> {
  if (size === 0) throw new SlicedFileError('empty');
  const start = await read(0, Math.min(size, CHUNK_BYTES));
  const magic = start.toString('latin1', 0, 4);
  if (magic === 'PK\x03\x04') return Archive.open(path, readPackage);
  if (magic === 'GCDE') return readBgcode(read, size);
  const format = modelFormat(start, size);
  if (format !== null) return { format, plates: [] };
  if (start.subarray(0, 1024).includes(0)) throw new SlicedFileError('unknownFormat');
  return readText(read, size);
}

/**
 * Reads G-code, binary G-code, 3MF or UFP, whatever the file is called. A model is only recognised, and has no plates.
 * @throws SlicedFileError if the content is at fault, or the system's error if the file cannot be read.
 */
export async function readSlicedFile(path: string): Promise<SlicedFile> {
  const file = await open(path);
  const read = readerOf(file);
  try {
    const stats = await file.stat();
    // Windows reports a folder's size as 0, so nothing else would run into the system's error.
    if (stats.isDirectory()) await read(0, 1);
    const raw = await readAnyFormat(path, read, stats.size);
    return {
      metadata: toMetadata(raw),
      thumbnails: new Map(
        raw.plates.flatMap(({ index, thumbnail }) => (thumbnail ? [[index, thumbnail]] : [])),
      ),
    };
  } catch (error) {
    throw blameFile(error, 'damaged');
  } finally {
    await file.close();
  }
}
