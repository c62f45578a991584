/**
 * One workstation's copies of the library's files. A copy is on disk before the log lists it, and the log stops listing
 * it before it is deleted.
 */
import type { Author } from '#shared/domain/access/permissions.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { MIN_COPIES } from '#shared/domain/files/handlers.ts';
import type { LibraryFile, StoredFile, Thumbnail } from '#shared/domain/files/schema.ts';
import { Forbidden } from '../../api/authorize.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { UnknownOutcome } from '../../api/workstation-interface.ts';
import type { SlicedFile } from '../slicer/sliced-file.ts';
import type { BlobStore, Upload } from './blob-store.ts';
import { type BlobRef, contentBlob, fileIdOf, isOrphan, thumbnailBlob } from './blobs.ts';
import { KeyedLock } from './keyed-lock.ts';
import { Peers, TransferError } from './peers.ts';
import type { LibraryPorts } from './ports.ts';
import type { FileRecords } from './records.ts';
import { blameDisk } from './upload.ts';

export class Copies {
  readonly #ports: LibraryPorts;
  readonly #store: BlobStore;
  readonly #records: FileRecords;
  readonly #signal: AbortSignal;
  readonly #peers: Peers;
  /** One lock for each blob name. The lock on a file's contents also covers the commands about this workstation's copy. */
  readonly #locks = new KeyedLock();

  constructor(ports: LibraryPorts, records: FileRecords, signal: AbortSignal) {
    this.#ports = ports;
    this.#store = ports.store;
    this.#records = records;
    this.#signal = signal;
    this.#peers = new Peers(ports.channel, {
      read: (name, offset, length) => this.#store.read(name, offset, length),
      store: async (id) => this.hold(await records.findStored(id)),
      verify: (name) => this.verify(name),
    });
  }

  /** Resolves once an intact copy of a file's contents is in the store. */
  fetchContent(file: StoredFile): Promise<void> {
    return this.#withBlob(file, contentBlob(file), () => Promise.resolve());
  }

  /** Like `fetchContent`, by id. Returns the file's latest record. */
  async findAndFetch(id: string): Promise<LibraryFile> {
    await this.#records.tryToCatchUp();
    const file = await this.#records.find(id);
    await this.fetchContent(file);
    return file;
  }

  /** Opens a file's verified contents or thumbnail, fetching it if necessary. The caller closes the handle. */
  openBlob(file: StoredFile, blob: BlobRef) {
    return this.#withBlob(file, blob, () => this.#store.open(blob.name));
  }

  async openThumbnail(id: string, plateIndex?: number) {
    const file = await this.#records.find(id);
    const thumbnail = file.thumbnails.find(
      (picture) => plateIndex === undefined || picture.plateIndex === plateIndex,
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
    return this.locked(name, () => this.#verify(name));
  }

  /** Stops listing this workstation as a holder if its copy is gone. */
  reportLost(id: string): Promise<void> {
    const { self: holder, submit } = this.#ports;
    return this.locked(id, async () => {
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
    return this.locked(id, async () => {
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
        if (fileIdOf(name) === id && isOrphan(name, this.#records.getStored(id)))
          await this.#store.remove(name);
    };
    // A scan, like an upload, stores blobs before it commits them.
    return this.locked(`scan ${id}`, () => this.locked(id, collect));
  }

  /** Stores an upload, and then commits the command that `prepare` returns. Call it with the upload's lock. */
  async keep(upload: Upload, { operator, principal }: Author, prepare: () => Promise<InternalCommand>) {
    const { hash: id } = upload;
    // An existing copy may belong to an earlier attempt whose outcome is unknown.
    const isNew = this.#records.getStored(id) === undefined && !(await this.#store.has(id));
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

  async storeThumbnails(id: string, pictures: SlicedFile['thumbnails']): Promise<Thumbnail[]> {
    const thumbnails: Thumbnail[] = [];
    for (const [plateIndex, { type, bytes }] of pictures) {
      await this.#store.withUpload([bytes], async ({ hash, sizeBytes, keep }) => {
        const thumbnail = { plateIndex, type, hash, sizeBytes };
        const { name } = thumbnailBlob(id, thumbnail);
        await this.locked(name, () => keep(name));
        thumbnails.push(thumbnail);
      });
    }
    return thumbnails;
  }

  /** Resolves once one peer holds the file, or all have failed. */
  async storeOnPeer(file: StoredFile): Promise<void> {
    for (const peer of this.#holdersFirst(file)) if (await this.#peers.ask(peer, 'store', file.id)) return;
  }

  /** Runs a task under the lock of a blob name, or of any other key. */
  locked<T>(key: string, task: () => Promise<T>): Promise<T> {
    return this.#locks.run(key, () => {
      this.#signal.throwIfAborted();
      return task();
    });
  }

  /** Resolves once no blob is being changed. */
  idle(): Promise<void> {
    return this.#locks.idle();
  }

  /** Runs `use` while an intact copy of the blob is in the store. */
  #withBlob<T>(file: StoredFile, blob: BlobRef, use: () => Promise<T>): Promise<T> {
    return this.locked(blob.name, async () => {
      if (!(await this.#verify(blob.name))) await this.#download(file, blob).catch(blameDisk);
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
    if (state === 'damaged' || this.#records.getStored(name)?.holders.includes(self)) onStoreChanged();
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
}
