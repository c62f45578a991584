/** Limits and errors of the file library. */
import { z } from 'zod';
import { Attachment } from '../domain/files/attachment-schema.ts';
import { libraryErrors } from '../i18n/en/library-errors.ts';
import type { Translator } from '../i18n/translator.ts';
import { PROJECT_SLICERS } from '../domain/files/schema.ts';
import { Id } from '../domain/text.ts';

/** Maximum size of a sliced file. The `fileTooLarge` message states it. */
export const MAX_LIBRARY_FILE_BYTES = 2_000_000_000;

/** The `tooManyInZip` message states it. */
export const MAX_ZIP_FILES = 200;

/** The most that a template's ZIP file holds, unpacked. The `templateZipTooLarge` message states it. */
export const MAX_TEMPLATE_ZIP = { files: 2_000, bytes: 100_000_000 } as const;

/** Folders, and what macOS and Windows put into them. */
export const ZIP_CLUTTER = /\/$|(?:^|\/)(?:__macosx\/|\._|\.ds_store$|thumbs\.db$|desktop\.ini$)/i;

export const PRINTABLE_EXTENSIONS = '.gcode .gco .g .bgcode .3mf .ufp .stl .obj .step .stp'.split(' ');

export const isPrintableName = (name: string): boolean =>
  PRINTABLE_EXTENSIONS.some((extension) => name.toLowerCase().endsWith(extension));

/** Why a file could not be added or read. Over HTTP, this is the `code` of the problem details. */
export type LibraryErrorCode = keyof typeof libraryErrors;

export const isLibraryErrorCode = (code: unknown): code is LibraryErrorCode =>
  typeof code === 'string' && Object.hasOwn(libraryErrors, code);

/** Returns a message that says what went wrong and what to do. It does not name the file. */
export const formatLibraryError = ({ t }: Translator, code: LibraryErrorCode): string =>
  t(`libraryErrors.${code}`);

export const ZipContents = z.object({
  files: z.array(z.string()).meta({ description: "The IDs of the ZIP's models and sliced files." }),
  repeats: z.array(z.string()).optional().meta({
    description:
      'An ID from `files` for each further copy. Four identical legs appear once in `files`, and three times here.',
  }),
  attachments: z.array(Attachment).optional().meta({ description: "With `attach`, the ZIP's other files." }),
  skipped: z.array(
    z.object({ name: z.string(), code: z.enum(Object.keys(libraryErrors) as LibraryErrorCode[]) }),
  ),
});
export type ZipContents = z.output<typeof ZipContents>;

export const PlateDownload = z.object({
  order: Id.optional().meta({
    description: 'The order whose colours are used, if several orders wait for the part.',
  }),
  slicer: z.enum(PROJECT_SLICERS).default('prusa').meta({
    description: 'Matters only for models in two colours. `bambu` is for Bambu Studio and OrcaSlicer.',
  }),
});
export type PlateDownload = Readonly<z.output<typeof PlateDownload> & { part: string }>;

/** A slicer names its G-code after the project, so this has nobody's text. */
export const PLATE_FILE_NAME = 'Mixed plate.3mf';
