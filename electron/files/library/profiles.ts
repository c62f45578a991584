/** The usage profiles of the library's files. Each workstation computes its own, one at a time, and keeps them. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { LibraryFile, Plate } from '#shared/domain/files/schema.ts';
import type { UsageProfile } from '../../api/usage-profile.ts';
import { readTextFile } from '../../platform/files.ts';
import type { ProfileRequest } from '../usage/read.ts';
import { computeProfile } from '../usage/run-worker.ts';
import { decodeProfile } from '../usage/stored.ts';
import type { BlobStore } from './blob-store.ts';
import { profileName } from './blobs.ts';
import { KeyedLock } from './keyed-lock.ts';

/** The delay before a new file's profiles are computed. It is often sent to a printer at once, which comes first. */
const PREPARE_DELAY_MS = 10_000;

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

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  /** Returns a plate's profile, computing and storing it if necessary. Null if it has none. Never rejects. */
  get(file: LibraryFile, plate: Plate): Promise<UsageProfile | null> {
    const { store, signal, obtain, onError } = this.#ports;
    const name = profileName(file.id, plate.index);
    return this.#attempt(name, async () => {
      const stored = decodeProfile((await readTextFile(store.path(name)).catch(() => null)) ?? '');
      if (stored !== undefined) return stored;
      await obtain(file);
      const request = { path: store.path(file.id), format: file.format, plate };
      const text = await this.#locks.run('worker', () => computeProfile(request, signal));
      await store.withUpload([Buffer.from(text)], ({ keep }) => keep(name)).catch(onError);
      return decodeProfile(text);
    });
  }

  /** Like `get`, for a file outside the library. Nothing is kept. */
  compute(request: ProfileRequest): Promise<UsageProfile | null> {
    return this.#attempt('worker', async () =>
      decodeProfile(await computeProfile(request, this.#ports.signal)),
    );
  }

  /**
   * Computes a file's profiles after a delay, taking turns with profiles that someone is waiting for. Never rejects.
   */
  async prepare(find: () => LibraryFile | undefined, delayMs = PREPARE_DELAY_MS): Promise<void> {
    await sleep(delayMs, undefined, { ref: false });
    await this.#locks.run('prepare', async () => {
      const file = this.#ports.signal.aborted ? undefined : find();
      if (file !== undefined) for (const plate of file.plates) await this.get(file, plate);
    });
  }

  idle(): Promise<void> {
    return this.#locks.idle();
  }

  #attempt(key: string, task: () => Promise<UsageProfile | null | undefined>): Promise<UsageProfile | null> {
    const { signal, onError } = this.#ports;
    return this.#locks
      .run(key, async () => (signal.aborted ? null : ((await task()) ?? null)))
      .catch((error: unknown) => {
        if (!signal.aborted) onError(error);
        return null;
      });
  }
}
