/** Validates what a client uploads. Every problem with the input becomes a LibraryError. */
import { type LibraryErrorCode, MAX_LIBRARY_FILE_BYTES } from '#shared/contract/library.ts';
import { FileName, type SlicedFileProblem } from '#shared/domain/files/schema.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { isDiskFull } from '../../platform/fs-errors.ts';
import { SlicedFileError } from '../slicer/errors.ts';
import { readSlicedFile, type SlicedFile } from '../slicer/sliced-file.ts';

/** Drops any folders from a name, and composes the accents that macOS decomposes. */
export function parseFileName(name: string): string {
  const parts = name.normalize('NFC').split(/[/\\]/);
  const parsed = FileName.safeParse(parts.at(-1));
  if (!parsed.success || parts.includes('..')) throw new LibraryError('badFileName');
  return parsed.data;
}

export function checkSize(bytes: number): void {
  if (bytes > MAX_LIBRARY_FILE_BYTES) throw new LibraryError('fileTooLarge');
}

/** Passes `source` on, and throws if it fails, is too large or does not have the expected size. */
export async function* checkedSource(
  source: AsyncIterable<Uint8Array>,
  expectedBytes: number | undefined,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  let bytes = 0;
  try {
    for await (const chunk of source) {
      signal.throwIfAborted();
      bytes += chunk.length;
      checkSize(bytes);
      yield chunk;
    }
  } catch (cause) {
    signal.throwIfAborted();
    throw cause instanceof LibraryError ? cause : new LibraryError('uploadInterrupted', { cause });
  }
  if (bytes !== (expectedBytes ?? bytes)) throw new LibraryError('uploadInterrupted');
}

const CODES: Readonly<Record<SlicedFileProblem, LibraryErrorCode>> = {
  empty: 'emptyFile',
  noShape: 'emptyModel',
  tooComplex: 'modelTooComplex',
  unknownFormat: 'unsupportedFile',
  truncated: 'damagedFile',
  damaged: 'damagedFile',
  unsafeArchive: 'unsafeArchive',
};

/** Rethrows an error, as a LibraryError if a file's content is at fault. */
export function blameUpload(cause: unknown): never {
  throw cause instanceof SlicedFileError ? new LibraryError(CODES[cause.code], { cause }) : cause;
}

/** Parses a sliced file. A model is only recognised. */
export const parseUpload = (path: string): Promise<SlicedFile> => readSlicedFile(path).catch(blameUpload);

/** Rethrows an error, as a LibraryError if the disk is full. */
export function blameDisk(cause: unknown): never {
  throw isDiskFull(cause) ? new LibraryError('diskFull', { cause }) : cause;
}
