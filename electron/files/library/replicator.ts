/** The library's background work: carries out the `plan`, and looks for damaged copies. */
import { dependsOnPlaces } from '#shared/domain/ejection/reach.ts';
import { MAX_HOLDER_FILES, MIN_COPIES } from '#shared/domain/files/handlers.ts';
import { fileIdsOf } from '#shared/domain/jobs/plates.ts';
import type { StoredFile } from '#shared/domain/files/schema.ts';
import type { Change } from '#shared/domain/model.ts';
import { allFiles } from '#shared/domain/state/archives.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { type ChangeBatch, Unavailable, UnknownOutcome } from '../../api/workstation-interface.ts';
import type { FileLibrary } from './library.ts';
import { plan, type Step } from './plan.ts';
import type { LibraryPorts } from './ports.ts';

/** Delay from a change to the next pass, so that a burst of changes causes only one. */
const WAKE_MS = 200;
/** After a failure, the delay doubles from this up to `IDLE_MS`. */
const RETRY_MS = 1_000;
const IDLE_MS = 60_000;
/** A long pass starts over this often, in case something more urgent has come up. */
const REPLAN_MS = 2_000;
/**
 * A new file is not fetched for as long as a transfer would take at this rate, so that the one peer that its upload
 * waits for gets the bandwidth.
 */
const HEAD_START_BYTES_PER_MS = 10_000;
/** The average rate at which stored copies are verified: 20 GB a day. */
const SCRUB_BYTES_PER_MS = 230;

export type ReplicatorPorts = LibraryPorts &
  Readonly<{ members: () => ReadonlySet<string>; quotaBytes: number }>;

/** Whether a change can affect the plan. */
const affectsFiles = ({ table, entity }: Change): boolean =>
  ['files', 'archivedFiles', 'attachedFiles', 'parts'].includes(table) ||
  (table === 'jobs' && Boolean(entity?.part));

const isUploading = ({ holders, createdAt, sizeBytes }: StoredFile) =>
  holders.length < MIN_COPIES && Math.abs(Date.now() - createdAt) < sizeBytes / HEAD_START_BYTES_PER_MS;

export class Replicator {
  readonly #library: FileLibrary;
  readonly #ports: ReplicatorPorts;
  /** The timer of the next pass. Null unless the replicator is waiting for that pass. */
  #timer: NodeJS.Timeout | null = null;
  #running = Promise.resolve();
  #isWoken = false;
  #isStopped = false;
  #failures = 0;
  #nextScrubAt = performance.now() + IDLE_MS;

  constructor(library: FileLibrary, ports: ReplicatorPorts) {
    this.#library = library;
    this.#ports = ports;
  }

  /** Cleans up after a crash and starts the passes. Never rejects. */
  async start(): Promise<void> {
    await this.#ports.store.removeAbandonedUploads().catch(this.#onError);
    this.#schedule(WAKE_MS);
  }

  changed({ changes }: ChangeBatch): void {
    if (changes.some(affectsFiles)) this.wake();
  }

  readonly reset = () => this.wake();
  readonly rosterChanged = () => this.wake();
  readonly peerConnected = () => this.wake();

  /** Plans again soon. Call when the store has changed. */
  wake(): void {
    if (!this.#isWoken && this.#timer !== null) this.#schedule(WAKE_MS);
    this.#isWoken = true;
    this.#failures = 0;
  }

  /** Resolves once the current step has ended. Stop the library to interrupt it. */
  stop(): Promise<void> {
    this.#isStopped = true;
    if (this.#timer !== null) clearTimeout(this.#timer);
    return this.#running;
  }

  /** Runs one pass, and returns whether all of its steps were completed. Never rejects. */
  reconcile(): Promise<boolean> {
    return this.#reconcile().catch(this.#onError);
  }

  /** Verifies a random copy, so that damage to a file that nobody opens is found while other copies exist. */
  async scrub(): Promise<void> {
    const { self, shop } = this.#ports;
    const held = [...allFiles(shop()).values()].filter(({ holders }) => holders.includes(self));
    const file = held[Math.floor(Math.random() * held.length)];
    this.#nextScrubAt = performance.now() + Math.max(IDLE_MS, (file?.sizeBytes ?? 0) / SCRUB_BYTES_PER_MS);
    if (file !== undefined) await this.#library.copies.verify(file.id).catch(this.#onError);
  }

  #schedule(ms: number): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    if (this.#isStopped) return;
    this.#timer = setTimeout(() => {
      this.#timer = null;
      this.#isWoken = false;
      this.#running = this.#run();
    }, ms).unref();
  }

  async #run(): Promise<void> {
    const isDone = await this.reconcile();
    await this.#ports.store.removeAbandonedUploads().catch(this.#onError);
    if (performance.now() >= this.#nextScrubAt) await this.scrub();
    if (this.#isWoken) this.#schedule(WAKE_MS);
    else this.#schedule(isDone ? IDLE_MS : Math.min(IDLE_MS, RETRY_MS * 2 ** this.#failures++));
  }

  async #reconcile(): Promise<boolean> {
    if ((await this.#plan()).length === 0) return true;
    // Never act on a state that is still catching up.
    await this.#ports.barrier();
    const deadline = performance.now() + REPLAN_MS;
    let isDone = true;
    for (const step of await this.#plan()) {
      if (this.#isStopped) return false;
      const succeeded = await this.#take(step).catch((error: unknown) => {
        if (error instanceof Unavailable) throw error;
        return this.#onError(error);
      });
      if (succeeded && performance.now() > deadline) {
        this.wake();
        return false;
      }
      isDone &&= succeeded;
    }
    return isDone;
  }

  async #plan(): Promise<readonly Step[]> {
    const { self, store, shop, channel, members, quotaBytes } = this.#ports;
    const stored = new Set(await store.list());
    if (stored.size === 0 && shop().files.size + shop().archivedFiles.size + shop().attachedFiles.size === 0)
      return [];
    const { freeBytes, floorBytes } = await store.space();
    // Stay well above the floor, to leave room for uploads.
    const spareBytes = freeBytes - 2 * floorBytes;
    const { jobs, index } = shop();
    const filesOfOpenJobs = () =>
      [...index.openJobs()].flatMap((id) => jobs.get(id) ?? []).flatMap((job) => fileIdsOf(shop(), job));
    let needed: ReadonlySet<string> | undefined;
    return plan({
      needsObjects: [...shop().printers.values()].some(dependsOnPlaces),
      self,
      members: members(),
      reachable: channel.connected(),
      files: allFiles(shop()),
      isNeeded: (id) => (needed ??= new Set(filesOfOpenJobs())).has(id),
      stored,
      quotaBytes,
      spareBytes,
    });
  }

  /** Returns false if the step has to wait. */
  async #take(step: Step): Promise<boolean> {
    switch (step.type) {
      case 'collect':
      case 'reportLost':
        await this.#library.copies[step.type](step.id);
        return true;
      case 'scan':
        // This pass may have evicted the copy, which a scan would fetch again.
        if (await this.#ports.store.has(step.id)) await this.#library.scan(step.id);
        return true;
      case 'forget':
        // The change causes another pass, which continues with the rest.
        await this.#ports.submit({
          type: 'file.removeHolder',
          holder: step.holder,
          ids: step.ids.slice(0, MAX_HOLDER_FILES),
        });
        return true;
      case 'evict':
        return this.#library.copies.evict(step.file);
      case 'fetch':
      case 'claim':
        if (step.type === 'fetch' && isUploading(step.file)) return false;
        await this.#library.copies.hold(step.file);
        return true;
      case 'fetchThumbnails':
        await this.#library.copies.fetchThumbnails(step.file);
        return true;
    }
  }

  readonly #onError = (error: unknown): false => {
    const isExpected = [LibraryError, Unavailable, UnknownOutcome].some((type) => error instanceof type);
    if (!isExpected) this.#ports.log.error({ err: error }, 'Could not update the file library.');
    return false;
  };
}
