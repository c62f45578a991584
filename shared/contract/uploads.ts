/** How the UI sends files to the library and reads them back. A browser uses REST; the app window uses the bridge. */
import { z } from 'zod';
import type { LibraryFile } from '../domain/model.ts';
import { line } from '../domain/text.ts';
import type { LibraryErrorCode, ZipContents } from './library.ts';
import { UPLOAD_CHUNK_BYTES } from './limits.ts';
import type { ErrorCode } from './protocol.ts';

/** What becomes an attachment: the file itself, or whatever a ZIP file holds besides models and sliced files. */
const Attach = z.enum(['file', 'rest']);
export type Attach = z.output<typeof Attach>;

/**
 * One step of an upload over the bridge: `begin`, any number of `chunk`s, then `end` or `cancel`. The page waits for
 * each reply, so the main process holds one chunk at a time.
 */
export const UploadStep = z.discriminatedUnion('step', [
  z.object({
    step: z.literal('begin'),
    name: z.string().max(1_024),
    sizeBytes: z.int().nonnegative(),
    operator: line(80).optional(),
    attach: Attach.optional(),
    template: z.boolean().optional(),
  }),
  z.object({
    step: z.literal('chunk'),
    bytes: z.instanceof(ArrayBuffer).refine(({ byteLength }) => byteLength <= UPLOAD_CHUNK_BYTES),
  }),
  z.object({ step: z.enum(['end', 'cancel']) }),
]);
export type UploadStep = z.output<typeof UploadStep>;

/** `unreachable`: the connection failed. `cannotOpen`: the page could not read the file, which may be a folder. */
export type TransferError = LibraryErrorCode | ErrorCode | 'unreachable' | 'cannotOpen';

export type UploadResult = Readonly<
  { ok: true; id: string; zip?: ZipContents } | { ok: false; error: TransferError }
>;

/** The reply to a step: null asks for the next one, and a result ends the upload. */
export type UploadReply = UploadResult | null;

/** The address of a plate's picture. The `app://` scheme serves the same path as HTTP. */
export const thumbnailPath = (id: string, plateIndex: number): string =>
  `/api/v2/files/${id}/thumbnail?plate=${plateIndex}`;

/** The address of a model's triangles, as a binary STL in mm. It needs `files.download`, and `app://` serves it too. */
export const geometryPath = (id: string): string => `/api/v2/files/${id}/geometry`;

/** The name to save a model's geometry under. */
export const geometryName = ({ name, format }: Pick<LibraryFile, 'name' | 'format'>): string =>
  downloadName({ name: name.replace(/\.(?:obj|3mf|stp)$/i, ''), format: format === 'step' ? format : 'stl' });

/** A name that every system can save, and none hides. */
export const safeName = (name: string): string => name.replace(/^\.+|[\\/:*?"<>|]/g, '_');

/** The name to save a file under. It always ends in the format's extension, however the file has been renamed. */
export function downloadName({ name, format }: Pick<LibraryFile, 'name' | 'format'>): string {
  return `${safeName(name).replace(new RegExp(`\\.${format}$`, 'i'), '')}.${format}`;
}
