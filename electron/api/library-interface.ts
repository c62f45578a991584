/** Access to the contents of library files. Their records are in the `files` table. */
import type { Readable } from 'node:stream';
import { formatLibraryError, type LibraryErrorCode, type ZipContents } from '#shared/contract/library.ts';
import type { PlateLayout } from '#shared/contract/printer-control.ts';
import type { Addition } from '#shared/domain/ejection/schema.ts';
import type { Attachment } from '#shared/domain/files/attachment-schema.ts';
import type { FileMetadata, Plate, ProjectSlicer, Thumbnail } from '#shared/domain/files/schema.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import type { SliceSettings } from '#shared/domain/parts/schema.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import type { Author } from '#shared/domain/access/permissions.ts';
import type { UsageProfile } from './usage-profile.ts';
import type { PlacedFile } from '#shared/domain/slicing/packing.ts';

/** A file could not be added or read. Clients translate `code`; the message is in English. */
export class LibraryError extends Error {
  override readonly name = 'LibraryError';
  readonly code: LibraryErrorCode;

  constructor(code: LibraryErrorCode, options?: ErrorOptions) {
    super(formatLibraryError(ENGLISH, code), options);
    this.code = code;
  }
}

export type AddOptions = Author &
  Readonly<{
    tags?: readonly string[];
    /** The expected size, if known. A file that cannot fit is then refused at once, and a shorter one is an error. */
    sizeBytes?: number;
    /** If it is a ZIP file of models or sliced files, adds those. */
    unpack?: boolean;
    /** With `unpack`, stores its other files as attachments. */
    attachRest?: boolean;
    /** It is a template's ZIP file, which is kept whole. */
    template?: boolean | undefined;
  }>;

/** `created` is false if the library already had these contents. The file then keeps its name and tags. For a ZIP file, it is the first one in it. */
export type AddedFile = Readonly<{ file: LibraryFile; created: boolean; zip?: ZipContents }>;

/** What a file that is not being added to the library holds. */
export type InspectedFile = Readonly<{
  /** The library's file with exactly these contents, if there is one. */
  fileId: string | null;
  metadata: FileMetadata;
  /** The plate that was asked for, or else the only one. Null if that leaves it open, and so are the next two then. */
  plate: Plate | null;
  thumbnail: Readonly<{ type: Thumbnail['type']; bytes: Uint8Array }> | null;
  profile: UsageProfile | null;
  /** Present for a plate of a 3MF. */
  layout?: PlateLayout;
}>;

export interface PrintableFiles extends Pick<Library, 'openContent'> {
  /** Like `openContent`, for the plain G-code of one plate. The size of binary G-code's text is null. */
  openGcode(
    id: string,
    plateIndex: number,
  ): Promise<Readonly<{ sizeBytes: number | null; stream: Readable }>>;
  /** Like `openContent`, for a copy of a 3MF in which one plate ejects its part. */
  openPackage(id: string, plateIndex: number, addition: Addition): Promise<Readable>;
  /**
   * A plate's usage profile. The first call may take seconds, and fetches the file from another workstation if
   * necessary. Never rejects: null means that the file has none, or cannot be read at the moment.
   */
  usageProfile(id: string, plateIndex: number): Promise<UsageProfile | null>;
  /**
   * Reads a file, such as one from a printer, within the library's limits of size and free space. Nothing is kept, and
   * no majority is needed. To cancel, make `source` throw. Rejects with LibraryError, or Unavailable while stopping.
   * @param name for the log. The format follows from the contents.
   */
  inspect(name: string, source: AsyncIterable<Uint8Array>, plateIndex: number | null): Promise<InspectedFile>;
}

export interface Library {
  /**
   * Stores, parses and registers a sliced file or a model. Resolves once it is on disk here and, if one is reachable, on another
   * workstation. To cancel, make `source` throw. Rejects with LibraryError, Unavailable or UnknownOutcome; retrying
   * is always safe.
   * @param name any folders in it are dropped
   */
  add(name: string, source: AsyncIterable<Uint8Array>, options?: AddOptions): Promise<AddedFile>;
  /** Like `add`, for any file that an order is to keep. It is not parsed, and is deleted again unless an order takes it. */
  attach(name: string, source: AsyncIterable<Uint8Array>, options?: AddOptions): Promise<Attachment>;
  /** Like `openContent`, for an attachment that this order has. */
  openAttachment(
    order: string,
    id: string,
  ): Promise<Readonly<{ name: string; sizeBytes: number; stream: Readable }>>;
  /**
   * Opens a file's verified contents, fetching them from another workstation if necessary. The caller must consume or
   * destroy the stream. Rejects with LibraryError.
   */
  openContent(id: string): Promise<Readonly<{ file: LibraryFile; stream: Readable }>>;
  /**
   * Like `openContent`, for a copy of a model that holds only its geometry: a binary STL, or a STEP file without its texts.
   * @param placement defaults to the model as it was drawn. A STEP file ignores it.
   */
  openGeometry(
    id: string,
    placement?: Pick<SliceSettings, 'scalePercent' | 'down'>,
    author?: Author,
  ): Promise<Readonly<{ file: LibraryFile; sizeBytes: number; stream: Readable }>>;
  /** Like `openContent`, for a 3MF project with copies of several models. */
  openPlate(
    placed: readonly PlacedFile[],
    slicer: ProjectSlicer,
    author?: Author,
  ): Promise<Readonly<{ sizeBytes: number; stream: Readable }>>;
  /**
   * Like `openContent`, for a plate's picture.
   * @param plateIndex defaults to the first plate that has one
   */
  openThumbnail(
    id: string,
    plateIndex?: number,
  ): Promise<Readonly<{ type: Thumbnail['type']; bytes: Uint8Array }>>;
}
