/**
 * Remembers, across restarts, when this workstation was last up to date and whether it has the only copy of a change.
 * Both are only shown to users, so a missing or damaged file is ignored.
 */
import { join } from 'node:path';
import { z } from 'zod';
import type { Logger } from '../platform/logging/logger.ts';
import type { Index } from '../cluster/raft/types.ts';
import { parseChecksummed, withChecksum } from '../cluster/storage/checksum.ts';
import { readTextFile, writeAtomically } from '../platform/files.ts';

/** The interval between saves. After a crash, the last sync appears up to this much older than it was. */
const SAVE_INTERVAL_MS = 30_000;

const Saved = z.object({ format: z.literal(1), syncedAt: z.number().nullable(), unreplicated: z.int() });
type Saved = z.output<typeof Saved>;

export type SyncObservation = Readonly<{
  /** Epoch ms. */
  now: number;
  isCurrent: boolean;
  hasPeers: boolean;
  /** The highest index known to be on another workstation's disk. */
  replicated: Index;
}>;

export class SyncTracker {
  readonly #save: (state: Saved) => Promise<void>;
  #syncedAt: number | null;
  /** The log index of the last change that no other workstation is known to have, or 0 if there is none. */
  #unreplicated: Index;
  #hasPeers = false;
  /** The state that was last read from the file or queued for writing. */
  #saved: Saved;
  #writes = Promise.resolve();

  private constructor(saved: Saved, save: (state: Saved) => Promise<void>) {
    this.#syncedAt = saved.syncedAt;
    this.#unreplicated = saved.unreplicated;
    this.#saved = saved;
    this.#save = save;
  }

  /** @param records the directory of the log that the indexes refer to */
  static async open(records: string, log: Pick<Logger, 'warn'>): Promise<SyncTracker> {
    const path = join(records, 'sync.json');
    const text = await readTextFile(path).catch(() => null);
    const saved = Saved.safeParse(text === null ? null : parseChecksummed(text)).data;
    return new SyncTracker(saved ?? { format: 1, syncedAt: null, unreplicated: 0 }, (state) =>
      writeAtomically(path, JSON.stringify(withChecksum(state))).catch((cause: unknown) =>
        log.warn({ err: cause }, 'Could not save the time of the last sync.'),
      ),
    );
  }

  /** When this workstation was last up to date, in epoch ms, or null if that is unknown. */
  get syncedAt(): number | null {
    return this.#syncedAt;
  }

  /**
   * Whether this workstation has the only copy of a change. A connected peer gets a change within moments, so this is
   * true only while no peer is connected.
   */
  get hasOnlyCopy(): boolean {
    return this.#unreplicated > 0 && !this.#hasPeers;
  }

  /** Records that the entry at `index` changed the shop's records. */
  recordChange(index: Index): void {
    this.#unreplicated = index;
  }

  /** Call periodically. Returns whether `hasOnlyCopy` changed. */
  observe({ now, isCurrent, hasPeers, replicated }: SyncObservation): boolean {
    const hadOnlyCopy = this.hasOnlyCopy;
    this.#hasPeers = hasPeers;
    if (isCurrent) this.#syncedAt = now;
    if (replicated >= this.#unreplicated) this.#unreplicated = 0;
    const isDue = !isCurrent || Math.abs(now - (this.#saved.syncedAt ?? 0)) >= SAVE_INTERVAL_MS;
    if (isDue || this.hasOnlyCopy !== this.#saved.unreplicated > 0) void this.flush();
    return this.hasOnlyCopy !== hadOnlyCopy;
  }

  /** Saves any change. Never rejects. */
  flush(): Promise<void> {
    const syncedAt = this.#syncedAt;
    const unreplicated = this.hasOnlyCopy ? this.#unreplicated : 0;
    if (syncedAt === this.#saved.syncedAt && unreplicated === this.#saved.unreplicated) return this.#writes;
    this.#saved = { format: 1, syncedAt, unreplicated };
    this.#writes = this.#writes.then(() => this.#save(this.#saved));
    return this.#writes;
  }
}
