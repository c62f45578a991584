/** Limits and errors of the file library. */
import { libraryErrors } from '../i18n/en/library-errors.ts';
import type { Translator } from '../i18n/translator.ts';

/** Maximum size of a sliced file. The `fileTooLarge` message states it. */
export const MAX_LIBRARY_FILE_BYTES = 2_000_000_000;

/** Why a file could not be added or read. Over HTTP, this is the `code` of the problem details. */
export type LibraryErrorCode = keyof typeof libraryErrors;

export const isLibraryErrorCode = (code: unknown): code is LibraryErrorCode =>
  typeof code === 'string' && Object.hasOwn(libraryErrors, code);

/** Returns a message that says what went wrong and what to do. It does not name the file. */
export const formatLibraryError = ({ t }: Translator, code: LibraryErrorCode): string =>
  t(`libraryErrors.${code}`);
