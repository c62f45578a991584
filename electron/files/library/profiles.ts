/** Scans the library's files, one plate at a time. Each workstation keeps its own usage profiles. */
import { readFile, stat } from 'node:fs/promises';
import type { LibraryFile, Plate } from '#shared/domain/files/schema.ts';
import type { UsageProfile } from '../../api/usage-profile.ts';
import type { Thumbnail } from '../slicer/thumbnails.ts';
import { withScan } from '../usage/correct.ts';
import { type ProfileRequest, type ScannedPlate, scanPlate } from '../usage/read.ts';
import { scanInWorker } from '../usage/run-worker.ts';
import { decodeProfile, encodeProfile } from '../usage/stored.ts';
import type { BlobStore } from './blob-store.ts';
import { profileName } from './blobs.ts';
import { FairQueue } from './fair-queue.ts';
import { KeyedLock } from './keyed-lock.ts';

/** A file up to this size is scanned sooner than a thread starts, so it does not wait for the worker. */
const SMALL_FILE_BYTES = 256 * 1024;

type Ports = Readonly<{
  store: BlobStore;
  signal: AbortSignal;
  /** Resolves once an intact copy of the contents is in the store. */
  obtain: (file: LibraryFile) => Promise<void>;
  onError: (error: unknown) => void;
}>;

export class Profiles {
  readonly #ports: Ports;
  readonly #locks = new KeyedLock();
  readonly #worker = new FairQueue();

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  /** Returns a plate's profile, computing and storing it if necessary. Null if it has none. Never rejects. */
  get(file: LibraryFile, plate: Plate): Promise<UsageProfile | null> {
    const name = profileName(file.id, plate.index);
    return this.#locks
      .run(name, async () => {
        // A locked profile is computed again rather than waited for.
        const text = await readFile(this.#ports.store.path(name), 'utf8').catch(() => null);
        const stored = decodeProfile(text ?? '');
        if (stored !== undefined) return stored;
        await this.#ports.obtain(file);
        return (await this.#scanAndStore(file, plate)).profile;
      })
      .catch(this.#giveUp);
  }

  /**
   * Returns the file's plates with their scans and the pictures drawn of them, and stores their profiles. A plate whose
   * scan fails has an unknown height. Rejects if there is no intact copy, or if the library stops.
   */
  async scan(file: LibraryFile, person: string) {
    await this.#ports.obtain(file);
    const plates: Plate[] = [];
    const pictures = new Map<number, Thumbnail>();
    for (const plate of file.plates) {
      const name = profileName(file.id, plate.index);
      const result = await this.#locks
        .run(name, () => this.#scanAndStore(file, plate, true, person))
        .catch(this.#giveUp);
      this.#ports.signal.throwIfAborted();
      plates.push(result?.plate ?? withScan(plate, null));
      if (result?.picture) pictures.set(plate.index, result.picture);
    }
    return { plates, pictures };
  }

  /** Scans a plate of a file outside the library. Nothing is kept. Null if that fails. */
  inspect(request: ProfileRequest): Promise<ScannedPlate | null> {
    return this.#compute(request).catch(this.#giveUp);
  }

  async idle(): Promise<void> {
    await Promise.all([this.#locks.idle(), this.#worker.idle()]);
  }

  async #scanAndStore(
    { id, format }: LibraryFile,
    plate: Plate,
    draws = false,
    person = '',
  ): Promise<ScannedPlate> {
    const { store, onError } = this.#ports;
    const result = await this.#compute({ path: store.path(id), format, plate, draws }, person);
    const bytes = Buffer.from(encodeProfile(result.profile));
    await store.withUpload([bytes], ({ keep }) => keep(profileName(id, plate.index))).catch(onError);
    return result;
  }

  async #compute(request: ProfileRequest, person = ''): Promise<ScannedPlate> {
    const { signal } = this.#ports;
    const { size } = await stat(request.path);
    signal.throwIfAborted();
    if (size <= SMALL_FILE_BYTES) return scanPlate(request);
    return this.#worker.run(person, () => scanInWorker(request, signal));
  }

  readonly #giveUp = (error: unknown): null => {
    if (!this.#ports.signal.aborted) this.#ports.onError(error);
    return null;
  };
}
