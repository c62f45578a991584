/** The file of a print that PrintRaft did not start. It is on the printer until a person saves it. */
import { z } from 'zod';
import { isLibraryErrorCode, type LibraryErrorCode } from './library.ts';
import { PrinterProblem } from './printer-status.ts';

/** `problem` is the printer's, and `error` the library's. */
export const SavedPrintFile = z.union([
  z.object({ ok: z.literal(true), fileId: z.string() }),
  z.object({ ok: z.literal(false), problem: PrinterProblem }),
  z.object({ ok: z.literal(false), error: z.custom<LibraryErrorCode>(isLibraryErrorCode) }),
]);
export type SavedPrintFile = z.output<typeof SavedPrintFile>;

export type Picture = Readonly<{
  type: `image/${'jpeg' | 'png' | 'webp' | 'gif' | 'bmp'}`;
  bytes: Uint8Array;
}>;

/** The address of any print's picture, which may not exist. The `app://` scheme serves the same path as HTTP. */
export const printThumbnailPath = (id: string): string => `/api/v2/prints/${id}/thumbnail`;

/** A print can have a photo of its end, and one of its alarm. */
export const PhotoOf = z.enum(['end', 'alarm']);
export type PhotoOf = z.output<typeof PhotoOf>;

/** The address of a print's photo, if its `photoAt` or its alarm's is set. The `app://` scheme serves it too. */
export const printPhotoPath = (id: string, of: PhotoOf = 'end'): string =>
  `/api/v2/prints/${id}/photo${of === 'end' ? '' : `?of=${of}`}`;
