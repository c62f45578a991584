/** The ZIP file in which a template brings its fonts, pictures and libraries. The library keeps it whole. */
import { createWriteStream } from 'node:fs';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { MAX_TEMPLATE_ZIP, ZIP_CLUTTER } from '#shared/contract/library.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { makeDirectory } from '../../platform/files.ts';
import { Archive } from '../slicer/archive.ts';
import type { SlicedFile } from '../slicer/sliced-file.ts';
import { blameUpload } from './upload.ts';

const entriesOf = (archive: Archive) => archive.names.filter((entry) => !ZIP_CLUTTER.test(entry));

/** Whether a file has the path of a folder, like `a` beside `a/b`. Windows and macOS ignore the letter case. */
function hasFileAsFolder(archive: Archive, entries: readonly string[]): boolean {
  const paths = entries.map((entry) => join(...archive.path(entry)).toLowerCase());
  const files = new Set(paths);
  return paths.some((path) => {
    for (let folder = dirname(path); folder !== dirname(folder); folder = dirname(folder))
      if (files.has(folder)) return true;
    return false;
  });
}

/** Rejects with LibraryError unless the file can be unpacked for every order. */
export async function parseTemplateZip(path: string): Promise<SlicedFile> {
  const isWithinLimits = await Archive.open(path, async (archive) => {
    archive.assertRelativeNames();
    const entries = entriesOf(archive);
    const bytes = sumBy(entries, (entry) => archive.size(entry));
    if (entries.length > MAX_TEMPLATE_ZIP.files || bytes > MAX_TEMPLATE_ZIP.bytes) return false;
    if (hasFileAsFolder(archive, entries)) throw new LibraryError('damagedFile');
    // Reading an entry checks its checksum.
    for (const entry of entries) await archive.read(entry, Infinity);
    return true;
  }).catch(blameUpload);
  if (!isWithinLimits) throw new LibraryError('templateZipTooLarge');
  const unknown = { slicer: null, slicerVersion: null, printerModel: null, nozzleUm: null };
  return { metadata: { format: 'zip', plates: [], ...unknown }, thumbnails: new Map() };
}

/** Resolves with the paths that it has written. `Archive` refuses a path that leads outside, and a link becomes a plain file. */
export function unpackTemplateZip(path: string, directory: string): Promise<string[]> {
  return Archive.open(path, async (archive) => {
    const written: string[] = [];
    for (const entry of entriesOf(archive)) {
      const target = join(directory, ...archive.path(entry));
      await makeDirectory(dirname(target));
      await pipeline(archive.chunks(entry), createWriteStream(target));
      written.push(target);
    }
    return written;
  }).catch(blameUpload);
}
