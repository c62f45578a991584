/** Adds the models and sliced files in a ZIP file. They are streamed, so no name in it is ever used as a path. */
import {
  type LibraryErrorCode,
  MAX_ZIP_FILES,
  PRINTABLE_EXTENSIONS,
  type ZipContents,
} from '#shared/contract/library.ts';
import { type AddedFile, LibraryError } from '../../api/library-interface.ts';
import { Archive } from '../slicer/archive.ts';
import { SlicedFileError } from '../slicer/errors.ts';
import { blameUpload } from './upload.ts';

type Add = (name: string, source: AsyncIterable<Uint8Array>, sizeBytes: number) => Promise<AddedFile>;

/** Folders, and what macOS and Windows put into them. */
const CLUTTER = /\/$|(?:^|\/)(?:__macosx\/|\._|\.ds_store$|thumbs\.db$|desktop\.ini$)/;
/** These are not the fault of one file. */
const FATAL: readonly LibraryErrorCode[] = ['diskFull', 'fileUnavailable', 'fileNotFound'];
const MAX_SHOWN_NAME = 255;

async function addEntries(archive: Archive, add: Add): Promise<AddedFile> {
  const entries = archive.names.filter((entry) => !CLUTTER.test(entry));
  if (entries.length > MAX_ZIP_FILES) throw new LibraryError('tooManyInZip');
  const added = new Map<string, AddedFile>();
  const skipped: ZipContents['skipped'] = [];
  for (const entry of entries) {
    const name = archive.fileName(entry);
    try {
      if (!PRINTABLE_EXTENSIONS.some((extension) => entry.endsWith(extension)))
        throw new LibraryError('unsupportedFile');
      const one = await add(name, archive.chunks(entry), archive.size(entry));
      if (!added.has(one.file.id)) added.set(one.file.id, one);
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
  return { ...first, zip: { files: [...added.keys()], skipped } };
}

/** Resolves with the first file, and lists them all. A ZIP file inside it is skipped. */
export async function addZip(path: string, add: Add): Promise<AddedFile> {
  // `Archive.open` would blame the file for any error.
  const [result] = await Archive.open(path, (archive) => Promise.allSettled([addEntries(archive, add)]), {
    keepsNamesakes: true,
  }).catch(blameUpload);
  if (result.status === 'rejected') throw result.reason;
  return result.value;
}
