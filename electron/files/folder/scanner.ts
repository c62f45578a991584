/** Decides when to read each file of one folder. Its state only saves work: the log records what has been imported. */
import { MAX_LIBRARY_FILE_BYTES } from '#shared/contract/library.ts';
import { MAX_REJECTED_FILES, type RejectedFile } from '#shared/domain/folder/schema.ts';
import { skipKey } from '#shared/domain/folder/handlers.ts';
import { type Entry, fallbackId, hashEntry } from './directory.ts';
import { importEntry, type ImportPorts, type Outcome } from './importer.ts';

/** How long a file must stay the same before it is read: until the next poll. */
const SETTLE_MS = 1_750;
/** After this long without a change, a file's writer is taken to have finished or given up. */
const QUIET_MS = 30_000;
const MAX_RETRY_MS = 10 * 60_000;

/** The outcomes that can change although the file's contents stay the same. */
const PASSING: readonly Outcome[] = ['changed', 'mayGrow', 'unreadable', 'diskFull'];
/** The outcomes that are typical of a file that is still being written. */
const WHILE_WRITTEN: readonly Outcome[] = ['incomplete', 'unsupported', 'unreadable'];

type Tracked = {
  readonly entry: Entry;
  /** When the file was first seen with its current stamp, in monotonic ms. */
  since: number;
  dueAt: number;
  /** The file's hash, or else its `fallbackId`. Null until the file has been read. */
  id: string | null;
  /** The result of the last attempt to import the file. Null until there has been one. */
  outcome: Outcome | 'skipped' | null;
};

/** `now` returns monotonic milliseconds. */
export type ScannerPorts = ImportPorts & Readonly<{ now: () => number }>;

const printable = (name: string) =>
  name
    .slice(0, 255)
    .toWellFormed()
    .replace(/[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu, '\ufffd');

export class Scanner {
  readonly #ports: ScannerPorts;
  readonly #signal: AbortSignal;
  #files = new Map<string, Tracked>();

  constructor(ports: ScannerPorts, signal: AbortSignal) {
    this.#ports = ports;
    this.#signal = signal;
  }

  /** Takes a new listing and imports what is ready. Rejects like `importEntry`, or once it is aborted. */
  async scan(entries: readonly Entry[]): Promise<void> {
    const now = this.#ports.now();
    const track = (entry: Entry): Tracked => {
      const known = this.#files.get(entry.name);
      if (known?.entry.stamp === entry.stamp) return known;
      return { entry, since: now, dueAt: now + SETTLE_MS, id: null, outcome: null };
    };
    this.#files = new Map(entries.map((entry) => [entry.name, track(entry)]));
    for (const file of this.#files.values()) {
      this.#signal.throwIfAborted();
      if (file.outcome === 'skipped' ? !this.#isSkipped(file) : file.dueAt <= now)
        await this.#examine(file, now);
    }
  }

  /**
   * Returns the skipped and rejected files to report, or null while no unimported file has been read, as after a
   * restart.
   * @param shown the rejections reported before. Each stands while its file is being read again.
   */
  findings(shown: readonly RejectedFile[]): { skipped: number; rejected: RejectedFile[] } | null {
    const files = [...this.#files.values()];
    const { seenFiles } = this.#ports.shop();
    const open = files.filter(({ id }) => id === null || !seenFiles.has(id));
    if (open.length > 0 && open.every(({ outcome }) => outcome === null)) return null;
    const rejected = new Map(
      open
        .flatMap((file) => this.#rejection(file, shown) ?? [])
        .map((rejection) => [rejection.id, rejection]),
    );
    return {
      skipped: new Set(open.flatMap(({ id, outcome }) => (outcome === 'skipped' ? id : []))).size,
      rejected: [...rejected.values()].slice(0, MAX_REJECTED_FILES),
    };
  }

  #rejection(
    { entry, id, outcome, since }: Tracked,
    shown: readonly RejectedFile[],
  ): RejectedFile | undefined {
    const name = printable(entry.name).trim();
    if (id === null || outcome === null) return shown.find((shownFile) => shownFile.name === name);
    if (outcome === 'done' || outcome === 'skipped' || outcome === 'changed' || outcome === 'mayGrow') return;
    const isEarly = WHILE_WRITTEN.includes(outcome) && this.#ports.now() - since < QUIET_MS;
    return isEarly && !shown.some((shownFile) => shownFile.id === id)
      ? undefined
      : { id, name, reason: outcome };
  }

  #isSkipped({ id, entry }: Tracked): boolean {
    const { self, shop } = this.#ports;
    const { seenFiles, watchedFolders } = shop();
    if (watchedFolders.get(self)?.includeExisting) return false;
    return [id, fallbackId(entry)].some(
      (fileKey) => fileKey !== null && seenFiles.has(skipKey(self, fileKey)),
    );
  }

  async #examine(file: Tracked, now: number): Promise<void> {
    const { entry, id: before } = file;
    // Without a majority, fail before the file is read again and again.
    await this.#ports.barrier();
    const hash = await hashEntry(entry, this.#signal);
    file.id = hash ?? fallbackId(entry);
    // Some systems update a file's times only when its writer closes it.
    if (before !== null && before !== file.id) {
      file.since = now;
      file.outcome = null;
    }
    const quietMs = now - file.since;
    const outcome = await this.#outcomeOf(file, hash, quietMs >= QUIET_MS);
    file.outcome = outcome;
    const waitMs = Math.min(
      Math.max(quietMs, SETTLE_MS),
      quietMs < QUIET_MS ? QUIET_MS - quietMs : MAX_RETRY_MS,
    );
    const isOpen = outcome !== 'skipped' && [...PASSING, ...WHILE_WRITTEN].includes(outcome);
    file.dueAt = isOpen ? now + waitMs : Infinity;
  }

  async #outcomeOf(file: Tracked, hash: string | null, isQuiet: boolean): Promise<Outcome | 'skipped'> {
    const { entry, outcome } = file;
    if (this.#isSkipped(file)) return 'skipped';
    if (hash === null) return entry.sizeBytes > MAX_LIBRARY_FILE_BYTES ? 'tooLarge' : 'unreadable';
    if (outcome === 'mayGrow' && !isQuiet) return outcome;
    if (outcome !== null && outcome !== 'skipped' && !PASSING.includes(outcome)) return outcome;
    return importEntry(this.#ports, { entry, hash, isQuiet }, this.#signal);
  }
}
