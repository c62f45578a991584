/**
 * The snapshot file format: a checksummed header line, one line per record, and a trailer with the SHA-256 of
 * everything before it. Files are written and read in slices.
 */
import { type Trouble, trouble } from '../../shared/contract/troubles.ts';
import { createHash } from 'node:crypto';
import { open } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import { z } from 'zod';
import type { SnapshotMeta } from '../raft/types.ts';
import { seal, unseal } from './checksum.ts';
import { snapshotMeta } from './document.ts';
import { DamagedSnapshotError, NewerFormatError, StorageError } from './errors.ts';
import { LineWriter } from './line-writer.ts';
import type { Chunk, SnapshotWriter } from './types.ts';

const SNAPSHOT_FORMAT = 1;
const KIND = 'snapshot';
const MAX_SLICE_RECORDS = 500;
const READ_BYTES = 128 * 1024;
const CHUNK_BYTES = 128 * 1024;
const NEWLINE = 0x0a;
/** Bounds memory use on untrusted files. Valid lines are far shorter. */
const MAX_LINE_BYTES = 16 * 1024 * 1024;

/** A verified file's metadata, and the CRC-32 of the bytes its SHA-256 covers. */
export type Verified = Readonly<{ meta: SnapshotMeta; crc: number }>;

const trailer = z.strictObject({ sha256: z.string(), records: z.int().min(0) });

/**
 * Starts a snapshot file at `path`.
 * @param onCommit called once the file is complete, synced and closed
 * @param onAbort called once an aborted file is closed
 */
export async function createSnapshotFile(
  path: string,
  meta: SnapshotMeta,
  settle: () => Promise<void>,
  discard: () => Promise<void>,
): Promise<SnapshotWriter> {
  const handle = await open(path, 'w');
  const file = new LineWriter((bytes) => handle.writeFile(bytes));
  let count = 0;
  const { index, term, configuration } = meta;
  await file.add([JSON.stringify(seal({ format: SNAPSHOT_FORMAT, kind: KIND, index, term, configuration }))]);
  return {
    async write(records) {
      if (records.some((record) => record.includes('\n'))) {
        throw new StorageError('A snapshot record contains a line break.');
      }
      count += records.length;
      await file.add(records);
    },
    async commit() {
      await handle.writeFile(`${JSON.stringify({ sha256: await file.end(), records: count })}\n`);
      await handle.sync();
      await handle.close();
      await settle();
    },
    async abort() {
      await handle.close();
      await discard();
    },
  };
}

/**
 * Yields the records in slices of up to 500. The checksum is verified at the end, so they cannot be trusted
 * until iteration completes.
 * @param crc from an earlier verification; checking it is eight times faster than SHA-256
 * @throws DamagedSnapshotError, NewerFormatError
 */
export async function* readSnapshotFile(path: string, crc?: number): AsyncGenerator<readonly string[], void> {
  for await (const piece of checked(path, crc)) {
    const records = piece.toString('utf8', 0, piece.length - 1).split('\n');
    for (let from = 0; from < records.length; from += MAX_SLICE_RECORDS)
      yield records.slice(from, from + MAX_SLICE_RECORDS);
  }
}

/** Verifies the whole file in slices. Throws like `readSnapshotFile`. */
export async function verifySnapshotFile(path: string): Promise<Verified> {
  const pieces = checked(path);
  for (;;) {
    const { done, value } = await pieces.next();
    if (done === true) return value;
  }
}

/** Reads one transfer chunk, with `done` set on the last. Returns null if `offset` is out of range. */
export async function readFileChunk(path: string, offset: number): Promise<Chunk | null> {
  const handle = await open(path, 'r');
  try {
    const { size } = await handle.stat();
    if (!Number.isSafeInteger(offset) || offset < 0 || offset > size) return null;
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(CHUNK_BYTES), 0, CHUNK_BYTES, offset);
    return { data: buffer.subarray(0, bytesRead), done: offset + bytesRead === size };
  } finally {
    await handle.close();
  }
}

/** Like `readSnapshotFile`, but yields raw blocks of record lines. */
async function* checked(path: string, knownCrc?: number): AsyncGenerator<Buffer, Verified> {
  const hash = knownCrc === undefined ? createHash('sha256') : null;
  let crc = 0;
  let meta: SnapshotMeta | null = null;
  let records = 0;
  let last: Buffer | null = null;
  for await (const { bytes, isLast } of lines(path)) {
    if (isLast) {
      last = bytes;
      break;
    }
    hash?.update(bytes);
    crc = crc32(bytes, crc);
    let piece = bytes;
    if (meta === null) {
      const end = bytes.indexOf(NEWLINE);
      meta = header(path, bytes.subarray(0, end));
      piece = bytes.subarray(end + 1);
      if (piece.length === 0) continue;
    }
    for (let end = piece.indexOf(NEWLINE); end !== -1; end = piece.indexOf(NEWLINE, end + 1)) records += 1;
    yield piece;
  }
  if (last === null || meta === null) throw damaged(path, trouble('incomplete'));
  const end = trailer.safeParse(parsed(last)).data;
  const isAsWritten = hash === null ? crc === knownCrc : hash.digest('hex') === end?.sha256;
  if (isAsWritten && end?.records === records) return { meta, crc };
  throw damaged(path, trouble('badChecksum'));
}

function header(path: string, line: Buffer): SnapshotMeta {
  const fields = unseal(line.toString('utf8'));
  if (fields?.kind !== KIND) throw damaged(path, trouble('badFirstLine'));
  if (typeof fields.format === 'number' && fields.format > SNAPSHOT_FORMAT) {
    throw new NewerFormatError(trouble('newerFile', { path }));
  }
  const result = snapshotMeta.safeParse(fields);
  if (!result.success) throw damaged(path, trouble('badFirstLine'));
  return result.data;
}

type Piece = Readonly<{ bytes: Buffer; isLast: boolean }>;

/** Yields blocks of complete lines, then the last line alone without its newline. */
async function* lines(path: string): AsyncGenerator<Piece> {
  const handle = await open(path, 'r');
  try {
    /** The last complete line, which may be the trailer, and any partial line after it. */
    let held = Buffer.alloc(0);
    for (;;) {
      // A long line is copied on every read, so grow the read size with it.
      const room = READ_BYTES + Math.floor(held.length / 8);
      const buffer = Buffer.allocUnsafe(held.length + room);
      held.copy(buffer);
      const { bytesRead } = await handle.read(buffer, held.length, room, null);
      if (bytesRead === 0) break;
      const there = buffer.subarray(0, held.length + bytesRead);
      if (there.length > MAX_LINE_BYTES) throw damaged(path, trouble('endlessLine'));
      const last = there.subarray(0, there.lastIndexOf(NEWLINE)).lastIndexOf(NEWLINE) + 1;
      if (last > 0) yield { bytes: there.subarray(0, last), isLast: false };
      held = there.subarray(last);
    }
    if (held.length === 0) return;
    if (held.at(-1) !== NEWLINE) throw damaged(path, trouble('incomplete'));
    yield { bytes: held.subarray(0, -1), isLast: true };
  } finally {
    await handle.close();
  }
}

function parsed(line: Buffer): unknown {
  try {
    return JSON.parse(line.toString('utf8'));
  } catch {
    return null;
  }
}

const damaged = (path: string, what: Trouble): DamagedSnapshotError =>
  new DamagedSnapshotError(trouble('snapshotDamaged', { path, what }));
