/** Reads the sliced files of Bambu Studio and OrcaSlicer, and completes what their command lines write. */
import { createReadStream, createWriteStream } from 'node:fs';
import { PassThrough } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import { repack } from '../../slicer/add-text.ts';
import { Archive } from '../../slicer/archive.ts';
import { plateEntry, readJson } from '../../slicer/three-mf.ts';
import { type Gcode, readGcode } from '../gcode.ts';

const SUMMARY = 'metadata/slice_info.config';
const MAX_SUMMARY_BYTES = 1024 * 1024;
const MODEL_ID = /(?<=key="printer_model_id" value=")[\w-]*(?=")/;

type SlicedFile = Readonly<{
  gcode: Gcode;
  /** A 3MF's own settings. */
  saved?: Readonly<Record<string, unknown>> | undefined;
  /** Bambu Lab's code for the printer model, such as `BL-P001`. */
  modelId?: string | undefined;
}>;

const summaryOf = async (archive: Archive) => (await archive.read(SUMMARY, MAX_SUMMARY_BYTES)).toString();

/** Rejects with SlicedFileError, or with the system's error. */
export async function readSliced(path: string, isPackaged: boolean, plateIndex = 1): Promise<SlicedFile> {
  if (!isPackaged) return { gcode: await readGcode(createReadStream(path)) };
  return Archive.open(path, async (archive) => ({
    gcode: await readGcode(archive.chunks(plateEntry(plateIndex))),
    saved: await readJson(archive, 'metadata/project_settings.config', z.record(z.string(), z.unknown())),
    modelId: MODEL_ID.exec(await summaryOf(archive))?.[0],
  }));
}

/**
 * Copies a 3MF with the printer model's code, which the command line leaves empty. The copy has the time of day, as plain
 * G-code does, so that two parts of one shape never get the very same file.
 */
export const completePackage = (from: string, to: string, modelId = ''): Promise<unknown> =>
  Archive.open(from, async (archive) => {
    const summary = Buffer.from((await summaryOf(archive)).replace(MODEL_ID, (stated) => stated || modelId));
    const contentOf = (name: string) => (name === SUMMARY ? [summary] : archive.chunks(name));
    const stream = new PassThrough();
    return Promise.all([
      repack(archive, stream, contentOf, { mtime: new Date() }),
      pipeline(stream, createWriteStream(to)),
    ]);
  });
