/** Computes the profile of a file on disk. This keeps a thread busy for seconds, so only the worker calls it. */
import { type FileHandle, open } from 'node:fs/promises';
import type { FileMetadata, Plate } from '#shared/domain/files/schema.ts';
import type { UsageProfile } from '../../api/usage-profile.ts';
import { Archive } from '../slicer/archive.ts';
import { decodeBgcode, readerOf } from '../slicer/bgcode.ts';
import { blameFile, SlicedFileError } from '../slicer/errors.ts';
import { plateEntry, readLayerRanges } from '../slicer/three-mf.ts';
import { UFP_GCODE } from '../slicer/ufp.ts';
import { profileOfLayers, profileOfScan } from './build.ts';
import { Scanner } from './scanner.ts';

const CHUNK_BYTES = 1024 * 1024;

export type ProfileRequest = Readonly<{
  path: string;
  format: FileMetadata['format'];
  plate: Pick<Plate, 'index' | 'filaments'>;
}>;

function nullIfDamaged(cause: unknown): null {
  const error = blameFile(cause, 'damaged');
  if (error instanceof SlicedFileError) return null;
  throw error;
}

async function scan(chunks: AsyncIterable<Uint8Array>, { plate }: ProfileRequest) {
  const scanner = new Scanner();
  for await (const chunk of chunks) scanner.write(chunk);
  return profileOfScan(scanner.finish(), plate.filaments);
}

/** Each chunk is valid only until the next is requested. */
async function* chunksOf(file: FileHandle): AsyncGenerator<Buffer> {
  const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
  for (;;) {
    const { bytesRead } = await file.read(buffer, 0, CHUNK_BYTES);
    if (bytesRead === 0) return;
    yield buffer.subarray(0, bytesRead);
  }
}

async function scanFile(request: ProfileRequest) {
  const file = await open(request.path);
  try {
    const chunks =
      request.format === 'bgcode' ? decodeBgcode(readerOf(file), (await file.stat()).size) : chunksOf(file);
    return await scan(chunks, request);
  } finally {
    await file.close();
  }
}

async function scanPackage(archive: Archive, request: ProfileRequest) {
  const { index, filaments } = request.plate;
  if (request.format === 'ufp') return scan(archive.chunks(UFP_GCODE), request);
  return (
    (await scan(archive.chunks(plateEntry(index)), request).catch(nullIfDamaged)) ??
    profileOfLayers(await readLayerRanges(archive, index), filaments)
  );
}

/** Null if the contents are at fault. Rejects with the system's error if the file cannot be read. */
export function readProfile(request: ProfileRequest): Promise<UsageProfile | null> {
  const reading =
    request.format === '3mf' || request.format === 'ufp'
      ? Archive.open(request.path, (archive) => scanPackage(archive, request))
      : scanFile(request);
  return reading.catch(nullIfDamaged);
}
