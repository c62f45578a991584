/** The segmented log: appends to the newest segment, rolls over when it is full, and drops old ones. */
import { errorDetail } from '#shared/contract/system-errors.ts';
import type { Entry, Index, SnapshotMeta } from '../raft/types.ts';
import { type LogDocument, readDocument, toDocuments, toLine } from './document.ts';
import { StorageError } from './errors.ts';
import { discardFile, fsyncDirectory } from '../../platform/files.ts';
import { dirname } from 'node:path';
import type { SegmentInfo } from './log-scan.ts';
import { segmentPath } from './log-scan.ts';
import { afterSnapshot, replay, type ReplayedLog, resetsLog } from './replay.ts';
import { readSegment, Segment } from './segment.ts';
import type { Append } from './types.ts';
import { retryWhileLocked } from '../../platform/retry-locked-file.ts';

export type LogState = Readonly<{
  segments: readonly SegmentInfo[];
  lastIndex: Index;
  /** The number of the last write. */
  lastWrite: number;
  /** The log does not connect to the latest snapshot. */
  superseded: boolean;
}>;

export class Log {
  readonly #directory: string;
  readonly #segmentBytes: number;
  /** Oldest first; the last one is open. */
  readonly #segments: SegmentInfo[];
  /** The segment being appended to. Null after a failed write, until the next one has rewritten it. */
  #open: Segment | null;
  #lastIndex: Index;
  #lastWrite: number;
  /** A snapshot was received that the log may not connect to. */
  #superseded: boolean;

  private constructor(directory: string, segmentBytes: number, state: LogState, open: Segment) {
    this.#directory = directory;
    this.#segmentBytes = segmentBytes;
    this.#segments = [...state.segments];
    this.#open = open;
    this.#lastIndex = state.lastIndex;
    this.#lastWrite = state.lastWrite;
    this.#superseded = state.superseded;
  }

  /** Reuses the last segment only if it is small, since NeDB rewrites each file it loads. */
  static async open(directory: string, segmentBytes: number, state: LogState): Promise<Log> {
    const last = state.segments.at(-1);
    const reuseLast = last !== undefined && last.bytes <= segmentBytes / 8;
    const current = reuseLast ? last : emptySegment(directory, state.lastWrite + 1);
    const segments = reuseLast ? state.segments : [...state.segments, current];
    return new Log(directory, segmentBytes, { ...state, segments }, await Segment.open(current.path));
  }

  /** Makes the next append directly after the snapshot reset the log (Raft §7). */
  supersede(): void {
    this.#superseded = true;
  }

  async append(append: Append, snapshot: SnapshotMeta | null): Promise<void> {
    const { firstIndex, entries } = append;
    const log = { lastIndex: this.#lastIndex, superseded: this.#superseded };
    const reset = resetsLog(firstIndex, log, snapshot);
    if (firstIndex < 1 || (firstIndex > this.#lastIndex + 1 && !reset)) {
      throw new StorageError(`The log ends at ${this.#lastIndex}: cannot append at ${firstIndex}.`);
    }
    if (entries.some((entry, offset) => entry.index !== firstIndex + offset)) {
      throw new StorageError(`The entries to append from ${firstIndex} are not contiguous.`);
    }
    const current = await this.#writableSegment();
    // Each document is synced before the next is written, so a power failure can only tear the last line.
    for (const document of toDocuments(append, this.#lastWrite + 1, reset)) {
      await retryWhileLocked(() => this.#write(current, document));
      current.documents += 1;
      current.bytes += Buffer.byteLength(toLine(document));
      this.#lastWrite += 1;
    }
    current.maxIndex = Math.max(current.maxIndex, firstIndex - 1 + entries.length);
    this.#lastIndex = firstIndex - 1 + entries.length;
    if (reset) this.#superseded = false;
  }

  /**
   * Drops the oldest segments that have no entry above `index`. Always keeps the last non-empty one, which
   * holds the latest term and vote.
   */
  async dropThrough(index: Index): Promise<void> {
    for (;;) {
      const [oldest, next] = this.#segments;
      if (oldest === undefined || next === undefined) return;
      if (oldest.maxIndex > index || next.documents === 0) return;
      // A locked segment keeps the later ones too, since the log must have no gap.
      if (!(await discardFile(oldest.path))) return;
      // Sync each deletion, so that a power failure cannot leave a gap between segments.
      await fsyncDirectory(dirname(oldest.path));
      this.#segments.shift();
    }
  }

  async close(): Promise<void> {
    const segment = this.#open;
    this.#open = null;
    await segment?.close();
  }

  /** Can be repeated after a failure, because it then rewrites the segment without the failed line. */
  async #write(current: SegmentInfo, document: LogDocument): Promise<void> {
    this.#open ??= await Segment.rewrite(current.path, current.documents);
    await this.#open.append(document).catch(async (cause: unknown) => {
      await this.close().catch(() => undefined);
      throw cause;
    });
  }

  async #writableSegment(): Promise<SegmentInfo> {
    const current = this.#segments.at(-1);
    if (current !== undefined) {
      // Before it is sealed, because only the last segment may have a torn line.
      this.#open ??= await Segment.rewrite(current.path, current.documents);
      if (current.bytes < this.#segmentBytes || current.documents === 0) return current;
    }
    await this.close();
    this.#segments.push(emptySegment(this.#directory, this.#lastWrite + 1));
    return this.#writableSegment();
  }
}

/**
 * Loads the entries that follow the snapshot through NeDB. The segments must have passed the integrity scan.
 * @throws StorageError if NeDB does not return the documents that the scan found
 */
export async function loadEntries(
  { segments, superseded }: LogState,
  snapshot: SnapshotMeta | null,
): Promise<readonly Entry[]> {
  const covered = snapshot?.index ?? 0;
  const first = segments.findIndex(({ maxIndex }) => maxIndex > covered);
  if (superseded || first === -1) return [];
  const log: ReplayedLog = { base: null, entries: [] };
  for (const { path, documents } of segments.slice(first)) {
    let replayed = 0;
    for (const document of await readSegment(path)) {
      const write = readDocument(document, covered);
      if (write !== 'damaged' && replay(log, write)) replayed += 1;
    }
    if (replayed !== documents) throw new StorageError(errorDetail('logWriteLost', { path }));
  }
  return afterSnapshot(log, snapshot).entries;
}

const emptySegment = (directory: string, firstWrite: number): SegmentInfo => ({
  path: segmentPath(directory, firstWrite),
  firstWrite,
  documents: 0,
  bytes: 0,
  maxIndex: 0,
});
