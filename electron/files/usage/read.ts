/** Scans a plate of a file on disk. A large file keeps a thread busy for seconds, so it is left to the worker. */
import { createReadStream } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { isMainThread } from 'node:worker_threads';
import { type FileMetadata, lacksPicture, type Plate } from '#shared/domain/files/schema.ts';
import type { UsageProfile } from '../../api/usage-profile.ts';
import { Archive } from '../slicer/archive.ts';
import { blameFile, SlicedFileError } from '../slicer/errors.ts';
import { openBgcodeText } from '../slicer/plate-gcode.ts';
import { plateEntry, readLayerRanges } from '../slicer/three-mf.ts';
import type { Thumbnail } from '../slicer/thumbnails.ts';
import { UFP_GCODE } from '../slicer/ufp.ts';
import { profileOfLayers, profileOfScan } from './build.ts';
import { withScan } from './correct.ts';
import { Drawing } from './drawing.ts';
import { Outliner, type Outlines } from './outlines.ts';
import { type Observer, type Scan, Scanner } from './scanner.ts';

const CHUNK_BYTES = 1024 * 1024;
/** A few moves can cover much of a picture, so the main thread does other work after this many bytes. */
const DRAWING_BYTES = 512;

export type ProfileRequest = Readonly<{
  path: string;
  format: FileMetadata['format'];
  plate: Plate;
  /** Whether to draw a picture if the plate has none. */
  draws?: boolean;
  /** Whether to find its outlines instead. */
  outlines?: boolean;
}>;

/** A plate with its `scan`, the profile that goes with its figures, and any picture that was drawn of it. */
export type ScannedPlate = Readonly<{
  plate: Plate;
  profile: UsageProfile | null;
  picture?: Thumbnail;
  outlines?: Outlines;
}>;

function nullIfDamaged(cause: unknown): null {
  const error = blameFile(cause, 'damaged');
  if (error instanceof SlicedFileError) return null;
  throw error;
}

async function scan(chunks: AsyncIterable<Uint8Array>, observer?: Observer) {
  const scanner = new Scanner(observer);
  const pauses = observer instanceof Drawing && isMainThread;
  const step = pauses ? DRAWING_BYTES : Infinity;
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at += step) {
      scanner.write(chunk.subarray(at, at + step));
      if (pauses) await setImmediate();
    }
  }
  return scanner.finish();
}

function resultOf(summary: Plate, moves: Scan | null) {
  const plate = withScan(summary, moves);
  return { plate, profile: profileOfScan(moves, plate.filaments) };
}

async function scanPackage(
  archive: Archive,
  { format, plate: summary }: ProfileRequest,
  observer?: Observer,
) {
  const entry = format === 'ufp' ? UFP_GCODE : plateEntry(summary.index);
  const { plate, profile } = resultOf(
    summary,
    await scan(archive.chunks(entry), observer).catch(nullIfDamaged),
  );
  const layers = profile === null ? await readLayerRanges(archive, plate.index).catch(nullIfDamaged) : null;
  return { plate, profile: layers ? profileOfLayers(layers, plate.filaments) : profile };
}

async function scanFile({ path, format, plate }: ProfileRequest, observer?: Observer) {
  const text =
    format === 'bgcode' ? openBgcodeText(path) : createReadStream(path, { highWaterMark: CHUNK_BYTES });
  return resultOf(plate, await scan(text, observer));
}

/** Damaged contents give no profile and no height. Rejects with the system's error if the file cannot be read. */
export async function scanPlate(request: ProfileRequest): Promise<ScannedPlate> {
  const drawing = request.draws && !request.plate.thumbnail ? new Drawing() : undefined;
  const outliner = request.outlines ? new Outliner() : undefined;
  const observer = outliner ?? drawing;
  const reading =
    request.format === '3mf' || request.format === 'ufp'
      ? Archive.open(request.path, (archive) => scanPackage(archive, request, observer))
      : scanFile(request, observer);
  const result = (await reading.catch(nullIfDamaged)) ?? resultOf(request.plate, null);
  if (outliner) return { ...result, outlines: outliner.finish() };
  if (drawing === undefined || !lacksPicture(result.plate)) return result;
  return { ...result, picture: await drawing.finish(result.plate.filaments) };
}
