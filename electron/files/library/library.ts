/**
 * One workstation's copies of the library's files. A copy is on disk before the log lists it, and the log stops listing
 * it before it is deleted. See docs/development/orders-and-parts.md#the-library.
 */
import { createReadStream } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { z } from 'zod';
import { InternalCommand } from '#shared/domain/commands.ts';
import { MIN_COPIES, type NewFile } from '#shared/domain/files/handlers.ts';
import {
  type FileMetadata,
  isModel,
  isScanned,
  isUnread,
  lacksHotends,
  lacksObjects,
  lacksPicture,
  type LibraryFile,
  type ProjectSlicer,
  type StoredFile,
  type Thumbnail,
} from '#shared/domain/files/schema.ts';
import type { Attachment } from '#shared/domain/files/attachment-schema.ts';
import { findPlate } from '#shared/domain/parts/plates.ts';
import { AS_DRAWN, type Placement } from '#shared/domain/parts/schema.ts';
import type { State } from '#shared/domain/model.ts';
import { liveOrArchived, storedFile } from '#shared/domain/state/archives.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import {
  type AddedFile,
  type AddOptions,
  type InspectedFile,
  type Library,
  LibraryError,
} from '../../api/library-interface.ts';
import type { UsageProfile } from '../../api/usage-profile.ts';
import { Unavailable, UnknownOutcome } from '../../api/workstation-interface.ts';
import type { Channel } from '../../cluster/transport/channel.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { ModelRequest, ProjectRequest } from '../models/read.ts';
import { readModelInWorker } from '../models/run-worker.ts';
import type { SlicedFile } from '../slicer/sliced-file.ts';
import { isDiskFull } from '../../platform/fs-errors.ts';
import type { BlobStore, Upload } from './blob-store.ts';
import { type BlobRef, contentBlob, fileIdOf, isOrphan, thumbnailBlob } from './blobs.ts';
import { FairQueue } from './fair-queue.ts';
import { KeyedLock } from './keyed-lock.ts';
import { openPackageWithText } from '../slicer/add-text.ts';
import { STL } from '../slicer/model-format.ts';
import { readLayout } from '../slicer/plate-layout.ts';
import { openBgcodeText, openPlateGcode } from '../slicer/plate-gcode.ts';
import { Peers, TransferError } from './peers.ts';
import { Profiles } from './profiles.ts';
import { parseTemplateZip } from './template-zip.ts';
import { blameUpload, checkedSource, checkSize, parseFileName, parseUpload } from './upload.ts';
import { addZip } from './zip.ts';
import type { Addition } from '#shared/domain/ejection/schema.ts';
import { type Author, principalId } from '#shared/domain/access/permissions.ts';
import { Forbidden } from '../../api/authorize.ts';
import type { ProjectOptions } from '../models/write-project.ts';
import type { PlacedFile } from '#shared/domain/slicing/packing.ts';

/** How long an upload's answer waits for the scan. That is enough for a few hundred megabytes. */
const SCAN_WAIT_MS = 3_000;

export type LibraryPorts = Readonly<{
  /** This workstation's id. */
  self: string;
  store: BlobStore;
  channel: Channel;
  shop: () => State;
  /** Like `Workstation.execute`. Once it resolves, no earlier command with an unknown outcome can still be applied. */
  submit: (command: InternalCommand, author?: Author) => Promise<CommandResult>;
  /** See `Workstation.barrier`. */
  barrier: () => Promise<void>;
  /** Called when the store may no longer match the `files` table. */
  onStoreChanged: () => void;
  log: Logger;
}>;

/** Inspects a parsed upload before it is stored. If it rejects, so does `add`, and nothing is kept. */
export type UploadCheck = (copy: Pick<Upload, 'path' | 'hash'> & FileMetadata) => Promise<void>;

type LocalAddOptions = AddOptions &
  Readonly<{
    check?: UploadCheck;
    /** Builds the command that adds the file, in place of `file.add`. If that is refused, `add` rejects with `fileNotFound`. */
    register?: (file: z.output<typeof NewFile>) => InternalCommand;
  }>;

/** Whose turn the workstation's own work takes. */
const SHOP = '';
const personOf = ({ principal }: Author) => (principal ? principalId(principal) : SHOP);

export class FileLibrary implements Library {
  readonly #ports: LibraryPorts;
  readonly #store: BlobStore;
  readonly #peers: Peers;
  readonly #profiles: Profiles;
  /**
   * One lock for each blob name. The lock on a file's contents also covers the commands about this workstation's copy.
   */
  readonly #locks = new KeyedLock();
  /** These bound the memory, and the share of the event loop that parsing takes. Sliced files do not wait for models. */
  readonly #parser = new FairQueue();
  readonly #modelReader = new FairQueue();
  /** The files scanned since the start. Scanning one again would draw no more pictures. */
  readonly #scanned = new Set<string>();
  readonly #stopping = new AbortController();
  readonly #signal = this.#stopping.signal;

  constructor(ports: LibraryPorts) {
    this.#ports = ports;
    this.#store = ports.store;
    this.#peers = new Peers(ports.channel, {
      read: (name, offset, length) => this.#store.read(name, offset, length),
      store: async (id) => this.hold(await this.#findStored(id)),
      verify: (name) => this.verify(name),
    });
    this.#profiles = new Profiles({
      store: ports.store,
      signal: this.#signal,
      obtain: async (file) => {
        // An intact copy is checked without its lock, which a start would have to wait for.
        if ((await this.#store.verify(file.id, this.#signal)) !== 'intact')
          await this.#withBlob(file, contentBlob(file), () => Promise.resolve());
      },
      onError: (err) => {
        if (!(err instanceof LibraryError)) ports.log.warn({ err }, 'Could not scan a file.');
      },
    });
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
          : this.#parse(upload.path, personOf(options)));
        await options.check?.({ ...upload, ...sliced.metadata });
        return this.#locked(upload.hash, () => this.#register(fileName, upload, sliced, options));
      })
      .catch(rethrow);
    // If this scan fails, the replicator repeats it.
    const scanning = Promise.race([
      this.scan(id, personOf(options)).catch(() => undefined),
      sleep(SCAN_WAIT_MS, undefined, { ref: false }),
    ]);
    await this.#storeOnPeer(await this.#find(id));
    await scanning;
    await this.#tryToCatchUp();
    return { file: await this.#find(id), created };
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
        await this.#locked(id, () => this.#keep(upload, options, () => Promise.resolve(command)));
        return id;
      })
      .catch(rethrow);
    await this.#storeOnPeer(await this.#findStored(id));
    return { id, name };
  }

  async openAttachment(order: string, id: string) {
    await this.#tryToCatchUp();
    const { attachments = [] } = liveOrArchived(this.#ports.shop(), 'orders', order) ?? {};
    const attachment = attachments.find((listed) => listed.id === id);
    const file = this.#ports.shop().attachedFiles.has(id) ? this.#storedFile(id) : undefined;
    if (attachment === undefined || file === undefined) throw new LibraryError('attachmentNotFound');
    const handle = await this.openBlob(file, contentBlob(file));
    return { name: attachment.name, sizeBytes: file.sizeBytes, stream: handle.createReadStream() };
  }

  /** Fails before an upload rather than after it, if it is too large or there is no majority. */
  async #admit(sizeBytes = 0): Promise<void> {
    checkSize(sizeBytes);
    await this.#ports.barrier();
    await this.#store.requireSpace(sizeBytes).catch(rethrow);
  }

  #addZip(name: string, source: AsyncIterable<Uint8Array>, options: LocalAddOptions): Promise<AddedFile> {
    const add = (entry: string, chunks: AsyncIterable<Uint8Array>, sizeBytes: number) =>
      this.add(entry, chunks, { ...options, sizeBytes, unpack: false });
    const attach = (entry: string, chunks: AsyncIterable<Uint8Array>, sizeBytes: number) =>
      this.attach(entry, chunks, { ...options, sizeBytes });
    return this.#store
      .withUpload(checkedSource(source, options.sizeBytes, this.#signal), async ({ path, sizeBytes }) => {
        // Browsers rename some 3MF files, which are ZIP files too.
        const isOneFile = await this.#inTurn(this.#parser, personOf(options), () => parseUpload(path)).then(
          () => true,
          () => false,
        );
        return isOneFile
          ? add(name, createReadStream(path), sizeBytes)
          : addZip(path, add, options.attachRest ? attach : undefined);
      })
      .catch(rethrow);
  }

  /** Scans a file, draws the pictures that it lacks and commits the result, unless that has been done. */
  scan(id: string, person = SHOP): Promise<void> {
    return this.#locked(`scan ${id}`, async () => {
      if (lacksHotends(await this.#find(id))) await this.#readHotends(id);
      const file = await this.#find(id);
      if (isUnread(file)) return this.#readAgain(file);
      if (
        isScanned(file) &&
        (this.#scanned.has(id) || !file.plates.some((plate) => lacksPicture(plate) || lacksObjects(plate)))
      )
        return;
      const { plates, pictures } = await this.#profiles.scan(file, person);
      // Jobs wait for the scan, so a full disk must not hold it up.
      const thumbnails = await this.#storeThumbnails(id, pictures).catch(() => []);
      await this.#ports.submit({ type: 'file.scan', id, plates, thumbnails });
      this.#scanned.add(id);
    });
  }

  async openContent(id: string) {
    await this.#tryToCatchUp();
    const file = await this.#find(id);
    const handle = await this.openBlob(file, contentBlob(file));
    return { file, stream: handle.createReadStream() };
  }

  /**
   * Writes a copy of a model that holds only its geometry, so that a slicer can safely read it: a binary STL that rests
   * on the bed as `placement` says, or a STEP file without its texts, which is left as drawn. Fetches the model if
   * necessary. Resolves with the STL's outline from above. Rejects with LibraryError, or with the reason of `signal`.
   */
  async writeGeometry(id: string, path: string, placement: Placement, signal: AbortSignal, person = SHOP) {
    const { file, stream } = await this.openContent(id);
    stream.destroy();
    if (!isModel(file)) throw new LibraryError('notModel');
    const copy = { path, scalePercent: placement.scalePercent, down: placement.down };
    const request = { path: this.#store.path(id), format: file.format, copy };
    return (await this.#readModel(request, signal, person).catch(rethrow)).outline ?? [];
  }

  /** Writes a 3MF with one model, which has a colour for each of these STL files. Rejects like `writeGeometry`. */
  async joinBodies(bodies: readonly string[], to: string, signal: AbortSignal): Promise<void> {
    await this.#readModel({ bodies, to }, signal, SHOP).catch(rethrow);
  }

  /** Like `writeGeometry`, for a 3MF with copies of several models. */
  async writePlate(
    placed: readonly PlacedFile[],
    options: ProjectOptions,
    to: string,
    signal: AbortSignal,
    person = SHOP,
  ): Promise<void> {
    await this.#tryToCatchUp();
    const models = await Promise.all(
      placed.map(async ({ id, ...model }) => {
        const file = await this.#find(id);
        if (file.mesh === null) throw new LibraryError('notModel');
        await this.#withBlob(file, contentBlob(file), () => Promise.resolve());
        return { ...model, path: this.#store.path(id), format: file.format };
      }),
    );
    await this.#readModel({ ...options, models, to }, signal, person).catch(rethrow);
  }

  async openGeometry(id: string, placement: Placement = AS_DRAWN, author: Author = {}) {
    const file = await this.#find(id);
    await this.#store.requireSpace(file.mesh ? file.mesh.triangles * STL.facetBytes : 0);
    const write = (path: string) => this.writeGeometry(id, path, placement, this.#signal, personOf(author));
    return { file, ...(await this.#openWritten(write)) };
  }

  async openPlate(placed: readonly PlacedFile[], slicer: ProjectSlicer, author: Author = {}) {
    await this.#store.requireSpace(0).catch(rethrow);
    return this.#openWritten((path) =>
      this.writePlate(placed, { slicer }, path, this.#signal, personOf(author)),
    );
  }

  /** The temporary file stays readable through its handle after it has been deleted. */
  #openWritten(write: (path: string) => Promise<unknown>) {
    return this.#store.withUpload([], async ({ path }) => {
      await write(path);
      const { size } = await stat(path);
      return { sizeBytes: size, stream: (await open(path)).createReadStream() };
    });
  }

  /** Opens a file's verified contents or thumbnail, fetching it if necessary. The caller closes the handle. */
  openBlob(file: StoredFile, blob: BlobRef) {
    return this.#withBlob(file, blob, () => this.#store.open(blob.name));
  }

  /** Like `openContent`, but unpacks one plate's G-code from any other format. */
  async openGcode(id: string, plateIndex: number) {
    const { file, stream } = await this.openContent(id);
    const { format } = file;
    if (format === 'gcode') return { sizeBytes: file.sizeBytes, stream };
    stream.destroy();
    if (file.plates.length === 0) throw new LibraryError('notSliced');
    if (format === 'bgcode') return { sizeBytes: null, stream: openBgcodeText(this.#store.path(id)) };
    return openPlateGcode(this.#store.path(id), format, plateIndex);
  }

  async openPackage(id: string, plateIndex: number, addition: Addition) {
    (await this.openContent(id)).stream.destroy();
    return openPackageWithText(this.#store.path(id), plateIndex, addition);
  }

  async usageProfile(id: string, plateIndex: number): Promise<UsageProfile | null> {
    const file = await this.#find(id).catch(() => undefined);
    const plate = file?.plates.find(({ index }) => index === plateIndex);
    return file && plate ? this.#profiles.get(file, plate) : null;
  }

  async inspect(
    name: string,
    source: AsyncIterable<Uint8Array>,
    plateIndex: number | null,
  ): Promise<InspectedFile> {
    const inspect = async ({ path, hash }: Upload) => {
      // An upload must not wait for this, so it does not share the parser's lock.
      const { metadata, thumbnails } = await this.#locked('inspector', () => parseUpload(path));
      if (isModel(metadata)) throw new LibraryError('notSliced');
      const { format, plates } = metadata;
      const plate =
        (plates.length === 1 ? plates[0] : plates.find(({ index }) => index === plateIndex)) ?? null;
      const file = this.#ports.shop().files.get(hash);
      const found = { fileId: file?.id ?? null, metadata, plate };
      if (plate === null) return { ...found, thumbnail: null, profile: null };
      const known = file && isScanned(file) && (await this.#store.has(hash)) && findPlate(file, plate.index);
      const scanned = known
        ? { plate: known, profile: await this.#profiles.get(file, known) }
        : await this.#profiles.inspect({ path, format, plate });
      const layout = format === '3mf' && { layout: await readLayout(path, plate.index) };
      return {
        ...found,
        thumbnail: thumbnails.get(plate.index) ?? null,
        profile: null,
        ...scanned,
        ...layout,
      };
    };
    try {
      return await this.#store
        .withUpload(checkedSource(source, undefined, this.#signal), inspect)
        .catch(rethrow);
    } catch (cause) {
      if (cause instanceof LibraryError || cause instanceof Unavailable) throw cause;
      this.#ports.log.warn({ err: cause }, `Could not inspect ${name}.`);
      throw new LibraryError('fileUnavailable', { cause });
    }
  }

  /** Scans a file that a slicer has just written, and finds its outlines. Null unless it has a plate that can be scanned. */
  async examine(path: string) {
    const { format, plates } = (await this.#locked('inspector', () => parseUpload(path))).metadata;
    const [plate] = plates;
    return plate ? this.#profiles.inspect({ path, format, plate, outlines: true }) : null;
  }

  async openThumbnail(id: string, plateIndex?: number) {
    const file = await this.#find(id);
    const thumbnail = file.thumbnails.find(
      (candidate) => plateIndex === undefined || candidate.plateIndex === plateIndex,
    );
    if (thumbnail === undefined) throw new LibraryError('noThumbnail');
    const blob = thumbnailBlob(id, thumbnail);
    const bytes = await this.#withBlob(file, blob, () => this.#store.read(blob.name, 0, blob.sizeBytes));
    return { type: thumbnail.type, bytes };
  }

  /** Fetches a file unless an intact copy is here, and records this workstation as a holder. */
  async hold(file: StoredFile): Promise<void> {
    const { self: holder, submit } = this.#ports;
    // A lost thumbnail must not keep the contents from being copied.
    await this.fetchThumbnails(file).catch(() => undefined);
    await this.#withBlob(file, contentBlob(file), () =>
      submit({ type: 'file.addHolder', holder, ids: [file.id] }),
    );
  }

  async fetchThumbnails({ id, thumbnails }: StoredFile): Promise<void> {
    for (const { plateIndex } of thumbnails) await this.openThumbnail(id, plateIndex);
  }

  /** Returns whether a blob is here and intact. A damaged one is deleted. */
  verify(name: string): Promise<boolean> {
    return this.#locked(name, () => this.#verify(name));
  }

  /** Stops listing this workstation as a holder if its copy is gone. */
  reportLost(id: string): Promise<void> {
    const { self: holder, submit } = this.#ports;
    return this.#locked(id, async () => {
      if (!(await this.#store.has(id))) await submit({ type: 'file.removeHolder', holder, ids: [id] });
    });
  }

  /** Deletes the contents, but not the thumbnails, if enough other holders have just verified theirs. Returns whether it did. */
  async evict({ id, holders }: StoredFile): Promise<boolean> {
    const { self: holder, submit } = this.#ports;
    const others: string[] = [];
    for (const peer of this.#peers.reachable())
      if (others.length < MIN_COPIES && holders.includes(peer) && (await this.#peers.ask(peer, 'verify', id)))
        others.push(peer);
    if (others.length < MIN_COPIES) return false;
    return this.#locked(id, async () => {
      const { ok } = await submit({ type: 'file.evict', id, holder, others });
      if (ok) await this.#store.remove(id);
      return ok;
    });
  }

  /** Deletes the blobs of a file that no record lists. */
  collect(id: string): Promise<void> {
    const { submit } = this.#ports;
    const collect = async () => {
      // A read barrier would not do: only a write settles a command that timed out or was sent before a crash.
      await submit({ type: 'file.scan', id, plates: [] });
      for (const name of await this.#store.list())
        if (fileIdOf(name) === id && isOrphan(name, this.#storedFile(id))) await this.#store.remove(name);
    };
    // A scan, like an upload, stores blobs before it commits them.
    return this.#locked(`scan ${id}`, () => this.#locked(id, collect));
  }

  /** Interrupts all transfers. Resolves once no blob is being changed. */
  async stop(): Promise<void> {
    this.#stopping.abort(new Unavailable('The workstation is shutting down.'));
    this.#ports.channel.close();
    await Promise.all(
      [this.#locks, this.#parser, this.#modelReader, this.#profiles].map((worker) => worker.idle()),
    );
  }

  async #parse(path: string, person = SHOP): Promise<SlicedFile> {
    const sliced = await this.#inTurn(this.#parser, person, () => parseUpload(path));
    if (!isModel(sliced.metadata)) return sliced;
    const { mesh, picture } = await this.#readModel(
      { path, format: sliced.metadata.format },
      this.#signal,
      person,
    );
    return {
      // A project's own printer is never used.
      metadata: { ...sliced.metadata, printerModel: null, nozzleUm: null, ...(mesh && { mesh }) },
      thumbnails: new Map(picture && [[1, picture]]),
    };
  }

  /** Finds out what a project loses that an earlier release has stored. One that cannot be read now waits for a person. */
  async #readAgain({ id, format, mesh: known }: LibraryFile): Promise<void> {
    (await this.openContent(id)).stream.destroy();
    const { mesh } = await this.#readModel({ path: this.#store.path(id), format }, this.#signal, SHOP).catch(
      (error: unknown) => {
        if (!(error instanceof LibraryError) || known === null) throw error;
        return { mesh: { ...known, loses: 'settings' as const } };
      },
    );
    await this.#ports.submit({ type: 'file.scan', id, plates: [], mesh });
  }

  async #readHotends(id: string): Promise<void> {
    (await this.openContent(id)).stream.destroy();
    const { metadata } = await this.#parse(this.#store.path(id));
    await this.#ports.submit({ type: 'file.scan', id, plates: metadata.plates });
  }

  #inTurn<T>(queue: FairQueue, person: string, task: () => Promise<T>): Promise<T> {
    return queue.run(person, () => {
      this.#signal.throwIfAborted();
      return task();
    });
  }

  #readModel(request: ModelRequest | ProjectRequest, signal: AbortSignal, person: string) {
    const either = AbortSignal.any([signal, this.#signal]);
    return this.#inTurn(this.#modelReader, person, () => readModelInWorker(request, either)).catch(
      blameUpload,
    );
  }

  async #register(name: string, upload: Upload, sliced: SlicedFile, options: LocalAddOptions) {
    const { tags = [], register } = options;
    const { hash: id, sizeBytes } = upload;
    const { metadata } = sliced;
    const created = this.#recordOf(id) === undefined;
    await this.#keep(upload, options, async () => {
      const thumbnails = await this.#storeThumbnails(id, sliced.thumbnails);
      const file = { id, name, tags: [...tags], sizeBytes, metadata, thumbnails, holder: this.#ports.self };
      return InternalCommand.parse(register?.(file) ?? { type: 'file.add', ...file });
    });
    return { id, created };
  }

  /** Stores an upload, and then commits the command that `prepare` returns. Call it with the upload's lock. */
  async #keep(upload: Upload, { operator, principal }: Author, prepare: () => Promise<InternalCommand>) {
    const { hash: id } = upload;
    // An existing copy may belong to an earlier attempt whose outcome is unknown.
    const isNew = this.#storedFile(id) === undefined && !(await this.#store.has(id));
    try {
      const command = await prepare();
      await upload.keep(id);
      const result = await this.#ports.submit(command, { operator, principal });
      // The uploader may have lost the permission while the file was being received.
      if (!result.ok && result.refusal.code === 'forbidden')
        throw new Forbidden(result.refusal.params.permission);
      if (!result.ok) throw new LibraryError('fileNotFound');
    } catch (error) {
      if (isNew && !(error instanceof UnknownOutcome)) await this.#store.removeAllOf(id);
      else this.#ports.onStoreChanged();
      throw error;
    }
  }

  async #storeThumbnails(id: string, pictures: SlicedFile['thumbnails']): Promise<Thumbnail[]> {
    const thumbnails: Thumbnail[] = [];
    for (const [plateIndex, { type, bytes }] of pictures) {
      await this.#store.withUpload([bytes], async ({ hash, sizeBytes, keep }) => {
        const thumbnail = { plateIndex, type, hash, sizeBytes };
        const { name } = thumbnailBlob(id, thumbnail);
        await this.#locked(name, () => keep(name));
        thumbnails.push(thumbnail);
      });
    }
    return thumbnails;
  }

  /** Resolves once one peer holds the file, or all have failed. */
  async #storeOnPeer(file: StoredFile): Promise<void> {
    for (const peer of this.#holdersFirst(file)) if (await this.#peers.ask(peer, 'store', file.id)) return;
  }

  /** Runs `use` while an intact copy of the blob is in the store. */
  #withBlob<T>(file: StoredFile, blob: BlobRef, use: () => Promise<T>): Promise<T> {
    return this.#locked(blob.name, async () => {
      if (!(await this.#verify(blob.name))) await this.#download(file, blob).catch(rethrow);
      return use();
    });
  }

  async #verify(name: string): Promise<boolean> {
    const { self, log, onStoreChanged } = this.#ports;
    const state = await this.#store.verify(name, this.#signal);
    if (state === 'intact') return true;
    if (state === 'damaged') {
      log.warn(`The stored copy of ${name} is damaged and will be fetched again.`);
      await this.#store.remove(name);
    }
    if (state === 'damaged' || this.#storedFile(name)?.holders.includes(self)) onStoreChanged();
    return false;
  }

  /** Also tries peers that are not holders: they keep thumbnails, and cannot record a copy without a majority. */
  async #download(file: StoredFile, blob: BlobRef): Promise<void> {
    for (const peer of this.#holdersFirst(file)) {
      if (await this.#downloadFrom(peer, blob)) {
        this.#ports.onStoreChanged();
        return;
      }
      this.#signal.throwIfAborted();
      // The peer may not know that its copy is damaged or gone.
      void this.#peers.ask(peer, 'verify', blob.name);
    }
    throw new LibraryError('fileUnavailable');
  }

  async #downloadFrom(peer: string, blob: BlobRef): Promise<boolean> {
    const download = () =>
      this.#store.download(blob, (offset) => this.#peers.read(peer, blob, offset), this.#signal);
    const isResumed = (await this.#store.partialBytes(blob.name)) > 0;
    try {
      // If a resumed download is damaged, the earlier part may be to blame.
      return (await download()) || (isResumed && (await download()));
    } catch (error) {
      if (error instanceof TransferError) return false;
      throw error;
    }
  }

  #holdersFirst({ holders }: StoredFile): readonly string[] {
    return this.#peers
      .reachable()
      .toSorted((a, b) => Number(holders.includes(b)) - Number(holders.includes(a)));
  }

  /** Returns a file's record, which may have been added on another workstation a moment ago. */
  async #find(id: string): Promise<LibraryFile> {
    if (this.#recordOf(id) === undefined) await this.#ports.barrier();
    const file = this.#recordOf(id);
    if (file === undefined) throw new LibraryError('fileNotFound');
    return file;
  }

  /** Like `#find`, but it may also be an attachment. */
  async #findStored(id: string): Promise<StoredFile> {
    if (this.#storedFile(id) === undefined) await this.#ports.barrier();
    const file = this.#storedFile(id);
    if (file === undefined) throw new LibraryError('fileNotFound');
    return file;
  }

  #storedFile(id: string): StoredFile | undefined {
    return storedFile(this.#ports.shop(), id);
  }

  #recordOf(id: string): LibraryFile | undefined {
    return liveOrArchived(this.#ports.shop(), 'files', id);
  }

  /** Catches up with the log if possible. Contents never change, so they stay readable without a majority. */
  async #tryToCatchUp(): Promise<void> {
    await this.#ports.barrier().catch(() => undefined);
  }

  #locked<T>(key: string, task: () => Promise<T>): Promise<T> {
    return this.#locks.run(key, () => {
      this.#signal.throwIfAborted();
      return task();
    });
  }
}

/** Rethrows an error, as a LibraryError if the disk is full. */
function rethrow(cause: unknown): never {
  throw isDiskFull(cause) ? new LibraryError('diskFull', { cause }) : cause;
}
