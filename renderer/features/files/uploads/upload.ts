/** One file in the list of uploads, and how far it has got. */
import type { Attachment } from '#shared/domain/files/attachment-schema.ts';
import type { TransferError } from '#shared/contract/uploads.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import type { ReturnedPlate } from '#shared/domain/parts/returned-plates.ts';
import type { UploadTarget } from './upload-target.ts';

export const recordsOf = (uploads: readonly Upload[]): LibraryFile[] =>
  uploads.flatMap(({ status }) => ('record' in status ? status.record : []));

/** The ids of the library files, once for each copy. */
export const copiesIn = (uploads: readonly Upload[]): string[] =>
  uploads.flatMap(({ status, copies = 1 }) =>
    'record' in status ? Array<string>(copies).fill(status.record.id) : [],
  );

export const attachmentsIn = (uploads: readonly Upload[]): Attachment[] =>
  uploads.flatMap(({ status }) => (status.state === 'attachment' ? status.attachment : []));

export type UploadStatus = Readonly<
  | { state: 'waiting' }
  | { state: 'sending'; sentBytes: number }
  | { state: 'failed'; error: TransferError }
  /** It was in a ZIP file. */
  | { state: 'skipped'; error: TransferError }
  /** `attachment`: it is stored, and waits for its order. */
  | { state: 'attachment' | 'attached'; attachment: Attachment }
  /** Its objects have PrintRaft's names, so its orders have it already. It has `strays` if anything is wrong with it. */
  | { state: 'returned' | 'strays'; plates: readonly ReturnedPlate[] }
  /**
   * The file is in the library. `known`: it was there already. `uploaded`: its jobs wait for the files that were
   * dropped with it. `incomplete`: its jobs need details that it does not state. `model`: it has to be ordered.
   * `offered`: it has an `offerFor`, which a person answers. `filled`: it is now the file of an order line.
   * `unnamed`: it may make models that wait to be sliced, which a person chooses.
   */
  | {
      state:
        | 'added'
        | 'known'
        | 'uploaded'
        | 'queued'
        | 'filled'
        | 'notQueued'
        | 'incomplete'
        | 'model'
        | 'offered'
        | 'unnamed';
      record: LibraryFile;
    }
>;

export type Upload = Readonly<{
  key: number;
  file: File;
  target: UploadTarget;
  status: UploadStatus;
  /** How often a ZIP file held these contents. */
  copies?: number;
}>;
