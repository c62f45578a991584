/** Takes uploads into the library: models, sliced files, ZIP files of those, and an order's attachments. */
import { createReadStream } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { z } from 'zod';
import { InternalCommand } from '#shared/domain/commands.ts';
import type { Attachment } from '#shared/domain/files/attachment-schema.ts';
import type { NewFile } from '#shared/domain/files/handlers.ts';
import type { FileMetadata } from '#shared/domain/files/schema.ts';
import { type AddedFile, type AddOptions, LibraryError } from '../../api/library-interface.ts';
import type { SlicedFile } from '../slicer/sliced-file.ts';
import type { BlobStore, Upload } from './blob-store.ts';
import type { Copies } from './copies.ts';
import { type Parser, personOf } from './parser.ts';
import type { LibraryPorts } from './ports.ts';
import type { FileRecords } from './records.ts';
import type { Scanner } from './scanner.ts';
import { parseTemplateZip } from './template-zip.ts';
import { blameDisk, checkedSource, checkSize, parseFileName } from './upload.ts';
import { addZip } from './zip.ts';

/** How long an upload's answer waits for the scan. That is enough for a few hundred megabytes. */
const SCAN_WAIT_MS = 3_000;

/** Inspects a parsed upload before it is stored. If it rejects, so does `add`, and nothing is kept. */
export type UploadCheck = (copy: Pick<Upload, 'path' | 'hash'> & FileMetadata) => Promise<void>;

type LocalAddOptions = AddOptions &
  Readonly<{
    check?: UploadCheck;
    /** Builds the command that adds the file, in place of `file.add`. If that is refused, `add` rejects with `fileNotFound`. */
    register?: (file: z.output<typeof NewFile>) => InternalCommand;
  }>;

type Dependencies = Readonly<{
  ports: LibraryPorts;
  records: FileRecords;
  copies: Copies;
  parser: Parser;
  scanner: Scanner;
  signal: AbortSignal;
}>;

export class Intake {
  readonly #ports: LibraryPorts;
  readonly #store: BlobStore;
  readonly #records: FileRecords;
  readonly #copies: Copies;
  readonly #parser: Parser;
  readonly #scanner: Scanner;
  readonly #signal: AbortSignal;

  constructor({ ports, records, copies, parser, scanner, signal }: Dependencies) {
    this.#ports = ports;
    this.#store = ports.store;
    this.#records = records;
    this.#copies = copies;
    this.#parser = parser;
    this.#scanner = scanner;
    this.#signal = signal;
  }

  async add(
    name: string,
    source: AsyncIterable<Uint8Array>,
    options: LocalAddOptions = {},
  ): Promise<AddedFile> {
    const fileName = parseFileName(name);
    const { sizeBytes } = options;
    await this.#admit(sizeBytes);
    if (options.unpack && !options.template && /\.zip$/i.test(fileName))
      return this.#addZip(fileName, source, options);
    const { id, created } = await this.#store
      .withUpload(checkedSource(source, sizeBytes, this.#signal), async (upload) => {
        const sliced = await (options.template
          ? parseTemplateZip(upload.path)
          : this.#parser.parse(upload.path, personOf(options)));
        await options.check?.({ ...upload, ...sliced.metadata });
        return this.#copies.locked(upload.hash, () => this.#register(fileName, upload, sliced, options));
      })
      .catch(blameDisk);
    // If this scan fails, the replicator repeats it.
    const scanning = Promise.race([
      this.#scanner.scan(id, personOf(options)).catch(() => undefined),
      sleep(SCAN_WAIT_MS, undefined, { ref: false }),
    ]);
    await this.#copies.storeOnPeer(await this.#records.find(id));
    await scanning;
    await this.#records.tryToCatchUp();
    return { file: await this.#records.find(id), created };
  }

  async attach(
    given: string,
    source: AsyncIterable<Uint8Array>,
    options: AddOptions = {},
  ): Promise<Attachment> {
    const name = parseFileName(given);
    await this.#admit(options.sizeBytes);
    const id = await this.#store
      .withUpload(checkedSource(source, options.sizeBytes, this.#signal), async (upload) => {
        const { hash: id, sizeBytes } = upload;
        if (sizeBytes === 0) throw new LibraryError('emptyFile');
        const command = { type: 'file.attach', id, name, sizeBytes, holder: this.#ports.self } as const;
        await this.#copies.locked(id, () =>
          this.#copies.keep(upload, options, () => Promise.resolve(command)),
        );
        return id;
      })
      .catch(blameDisk);
    await this.#copies.storeOnPeer(await this.#records.findStored(id));
    return { id, name };
  }

  /** Fails before an upload rather than after it, if it is too large or there is no majority. */
  async #admit(sizeBytes = 0): Promise<void> {
    checkSize(sizeBytes);
    await this.#ports.barrier();
    await this.#store.requireSpace(sizeBytes).catch(blameDisk);
  }

  #addZip(name: string, source: AsyncIterable<Uint8Array>, options: LocalAddOptions): Promise<AddedFile> {
    const add = (entry: string, chunks: AsyncIterable<Uint8Array>, sizeBytes: number) =>
      this.add(entry, chunks, { ...options, sizeBytes, unpack: false });
    const attach = (entry: string, chunks: AsyncIterable<Uint8Array>, sizeBytes: number) =>
      this.attach(entry, chunks, { ...options, sizeBytes });
    return this.#store
      .withUpload(checkedSource(source, options.sizeBytes, this.#signal), async ({ path, sizeBytes }) => {
        const isOneFile = await this.#parser.canParse(path, personOf(options));
        return isOneFile
          ? add(name, createReadStream(path), sizeBytes)
          : addZip(path, add, options.attachRest ? attach : undefined);
      })
      .catch(blameDisk);
  }

  async #register(name: string, upload: Upload, sliced: SlicedFile, options: LocalAddOptions) {
    const { tags = [], register } = options;
    const { hash: id, sizeBytes } = upload;
    const { metadata } = sliced;
    const created = this.#records.get(id) === undefined;
    await this.#copies.keep(upload, options, async () => {
      const thumbnails = await this.#copies.storeThumbnails(id, sliced.thumbnails);
      const file = { id, name, tags: [...tags], sizeBytes, metadata, thumbnails, holder: this.#ports.self };
      return InternalCommand.parse(register?.(file) ?? { type: 'file.add', ...file });
    });
    return { id, created };
  }
}
