/** Adds the models and sliced files in a ZIP file. They are streamed, so no name in it is ever used as a path. */
import {
  type LibraryErrorCode,
  MAX_ZIP_FILES,
  isPrintableName,
  ZIP_CLUTTER,
  type ZipContents,
} from '#shared/contract/library.ts';
import type { Attachment } from '#shared/domain/files/attachment-schema.ts';
import { type AddedFile, LibraryError } from '../../api/library-interface.ts';
import { Archive } from '../slicer/archive.ts';
import { SlicedFileError } from '../slicer/errors.ts';
import { blameUpload } from './upload.ts';

type Store<R> = (name: string, source: AsyncIterable<Uint8Array>, sizeBytes: number) => Promise<R>;

/** These are not the fault of one file. */
const FATAL: readonly LibraryErrorCode[] = ['diskFull', 'fileUnavailable', 'fileNotFound'];
const MAX_SHOWN_NAME = 255;

async function addEntries(
  archive: Archive,
  add: Store<AddedFile>,
  attach?: Store<Attachment>,
): Promise<AddedFile> {
  const entries = archive.names.filter((entry) => !ZIP_CLUTTER.test(entry));
  if (entries.length > MAX_ZIP_FILES) throw new LibraryError('tooManyInZip');
  const added = new Map<string, AddedFile>();
  const repeats: string[] = [];
  const attachments: Attachment[] = [];
  const skipped: ZipContents['skipped'] = [];
  for (const entry of entries) {
    const name = archive.fileName(entry);
    try {
      if (isPrintableName(entry)) {
        const printable = await add(name, archive.chunks(entry), archive.size(entry));
        if (added.has(printable.file.id)) repeats.push(printable.file.id);
        else added.set(printable.file.id, printable);
      } else if (attach) attachments.push(await attach(name, archive.chunks(entry), archive.size(entry)));
      else throw new LibraryError('unsupportedFile');
    } catch (error) {
      if (!(error instanceof LibraryError) || FATAL.includes(error.code)) throw error;
      const code =
        error.cause instanceof SlicedFileError && error.code === 'uploadInterrupted'
          ? 'damagedFile'
          : error.code;
      skipped.push({ name: name.slice(-MAX_SHOWN_NAME).toWellFormed(), code });
    }
  }
  const [first] = added.values();
  if (first === undefined) throw new LibraryError('nothingInZip');
  return { ...first, zip: { files: [...added.keys()], repeats, ...(attach && { attachments }), skipped } };
}

/** Resolves with the first file, and lists them all. A ZIP file inside it is not unpacked. */
export async function addZip(
  path: string,
  add: Store<AddedFile>,
  attach?: Store<Attachment>,
): Promise<AddedFile> {
  // `Archive.open` would blame the file for any error.
  const [result] = await Archive.open(
    path,
    (archive) => Promise.allSettled([addEntries(archive, add, attach)]),
    {
      keepsNamesakes: true,
    },
  ).catch(blameUpload);
  if (result.status === 'rejected') throw result.reason;
  return result.value;
}
