/**
 * A read-only integrity scan of the log. It must run before NeDB loads a file, because NeDB silently drops
 * bad lines and rewrites the file, destroying the evidence.
 */
import { type ErrorDetail, errorDetail } from '#shared/contract/system-errors.ts';
import { join } from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';
import type { HardState, Index } from '../raft/types.ts';
import type { Write } from './document.ts';
import { padWriteNumber, readLine } from './document.ts';
import { NewerFormatError } from './errors.ts';
import { listDirectory, readBytes } from '../../platform/files.ts';
import type { ReplayedLog } from './replay.ts';
import { replay } from './replay.ts';

/** One segment file. */
export type SegmentInfo = {
  readonly path: string;
  /** The number of its first write, which is also its name. */
  readonly firstWrite: number;
  documents: number;
  /** The file's length up to the end of the last intact line. */
  bytes: number;
  /** Upper bound of the entry indexes in the segment. */
  maxIndex: Index;
};

/** Corruption in `file`. The intact prefix ends at byte `offset`. */
type LogDamage = Readonly<{ file: string; offset: number; reason: ErrorDetail }>;

export type LogScan = Readonly<{
  /** All segments, oldest first. Their counts stop at the damage. */
  segments: readonly SegmentInfo[];
  log: ReplayedLog;
  /** The hard state in the last line. Null if there is none or it is damaged. */
  hardState: HardState | null;
  /** Number of the last intact write before any damage; null if there is none. */
  lastWrite: number | null;
  /** Highest write number in any line or file name. */
  highestNumber: number;
  /** Whether anything was ever written. */
  written: boolean;
  damage: LogDamage | null;
  /** Start of an incomplete line at the end of the last file. */
  torn: Readonly<{ file: string; offset: number }> | null;
}>;

const NEWLINE = 0x0a;
/** The scan yields to the event loop after about this many bytes. */
const SLICE_BYTES = 256 * 1024;

/**
 * @param covered snapshot index; entries before it need not be parsed
 * @throws NewerFormatError if any line was written by a newer version
 */
export async function scanLog(directory: string, covered: Index = 0): Promise<LogScan> {
  const names = (await listDirectory(directory)).filter((name) => /^\d{16}\.db$/.test(name)).sort();
  const scan = new Scan(covered);
  for (const [position, name] of names.entries()) {
    await scan.file(join(directory, name), Number(name.slice(0, 16)), position === names.length - 1);
  }
  return scan;
}

class Scan implements LogScan {
  readonly segments: SegmentInfo[] = [];
  readonly log: ReplayedLog = { base: null, entries: [] };
  hardState: HardState | null = null;
  lastWrite: number | null = null;
  highestNumber = 0;
  written = false;
  damage: LogDamage | null = null;
  torn: LogScan['torn'] = null;
  readonly #covered: Index;

  constructor(covered: Index) {
    this.#covered = covered;
  }

  async file(path: string, firstWrite: number, isLast: boolean): Promise<void> {
    const data = await readBytes(path);
    const segment: SegmentInfo = { path, firstWrite, documents: 0, bytes: 0, maxIndex: 0 };
    this.segments.push(segment);
    this.highestNumber = Math.max(this.highestNumber, firstWrite);
    let start = 0;
    let lastYield = 0;
    for (let end = data.indexOf(NEWLINE); end !== -1; end = data.indexOf(NEWLINE, start)) {
      this.#scanLine(segment, data.toString('utf8', start, end), start, end + 1);
      start = end + 1;
      if (start - lastYield < SLICE_BYTES) continue;
      lastYield = start;
      await turn();
    }
    if (start < data.length) this.#scanTail(segment, data, start, isLast);
    else if (data.length === 0 && !isLast) this.#recordDamage(segment, 0, errorDetail('empty'));
  }

  #scanLine(segment: SegmentInfo, line: string, start: number, end: number): void {
    this.written = true;
    const write = readLine(line, this.#covered);
    if (write === 'newer') throw newerFormatError(segment.path);
    if (write === 'damaged') {
      this.#recordDamage(segment, start, errorDetail('badLineChecksum'));
      return;
    }
    if (this.damage === null) {
      if (!this.#follows(segment, write)) this.#recordDamage(segment, start, errorDetail('outOfSequence'));
      else this.#applyWrite(segment, write, end);
    }
    this.hardState = write.hardState;
    this.highestNumber = Math.max(this.highestNumber, write.number);
  }

  #follows(segment: SegmentInfo, write: Write): boolean {
    if (segment.documents === 0 && write.number !== segment.firstWrite) return false;
    return this.lastWrite === null || (write.previous === this.lastWrite && write.number > this.lastWrite);
  }

  #applyWrite(segment: SegmentInfo, write: Write, end: number): void {
    if (!replay(this.log, write)) {
      this.#recordDamage(segment, segment.bytes, errorDetail('entriesSkipped'));
      return;
    }
    this.lastWrite = write.number;
    segment.documents += 1;
    segment.bytes = end;
    segment.maxIndex = Math.max(segment.maxIndex, write.firstIndex - 1 + write.entries.length);
  }

  #scanTail(segment: SegmentInfo, data: Buffer, start: number, isLast: boolean): void {
    if (!isLast) {
      this.written = true;
      this.#recordDamage(segment, start, errorDetail('truncatedLine'));
      return;
    }
    // A crash leaves a prefix of a line. A complete line plus one byte means that the line break is corrupt.
    const write = readLine(data.toString('utf8', start, data.length - 1));
    if (write === 'newer' || readLine(data.toString('utf8', start)) === 'newer')
      throw newerFormatError(segment.path);
    if (write === 'damaged') {
      this.torn = { file: segment.path, offset: start };
      return;
    }
    this.written = true;
    this.#recordDamage(segment, start, errorDetail('badLineEnding'));
    this.hardState = write.hardState;
    this.highestNumber = Math.max(this.highestNumber, write.number);
  }

  #recordDamage(segment: SegmentInfo, offset: number, reason: ErrorDetail): void {
    this.damage ??= { file: segment.path, offset, reason };
    this.hardState = null;
  }
}

const newerFormatError = (path: string): NewerFormatError =>
  new NewerFormatError(errorDetail('newerFile', { path }));

/** The path of the segment that begins with this write. */
export const segmentPath = (directory: string, firstWrite: number): string =>
  join(directory, `${padWriteNumber(firstWrite)}.db`);
