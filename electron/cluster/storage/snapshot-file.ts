/**
 * The snapshot file format: a checksummed header line, one line per record, and a trailer with the SHA-256 of
 * everything before it. Files are written and read in slices.
 */
import { type ErrorDetail, errorDetail } from '#shared/contract/system-errors.ts';
import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { z } from 'zod';
import type { SnapshotMeta } from '../raft/types.ts';
import { withChecksum, parseChecksummed } from './checksum.ts';
import { snapshotMeta } from './document.ts';
import { DamagedSnapshotError, NewerFormatError, StorageError } from './errors.ts';
import { openFile, SECRET_MODE } from '../../platform/files.ts';
import { LineWriter } from './line-writer.ts';
import type { Chunk, SnapshotWriter } from './types.ts';
import { readJson } from '../../platform/json.ts';

const SNAPSHOT_FORMAT = 1;
const KIND = 'snapshot';
const MAX_SLICE_RECORDS = 500;
const READ_BYTES = 128 * 1024;
const CHUNK_BYTES = 128 * 1024;
const NEWLINE = 0x0a;
/** Bounds memory use on untrusted files. Valid lines are far shorter. */
const MAX_LINE_BYTES = 16 * 1024 * 1024;

/** A verified file's metadata, and the CRC-32 of the bytes its SHA-256 covers. */
export type VerifiedSnapshot = Readonly<{ meta: SnapshotMeta; crc: number }>;

const trailer = z.strictObject({ sha256: z.string(), records: z.int().min(0) });

/**
 * Starts a snapshot file at `path`.
 * @param onCommit called once the file is complete, synced and closed
 * @param onAbort called once an aborted file is closed
 */
export async function createSnapshotFile(
  path: string,
  meta: SnapshotMeta,
  onCommit: () => Promise<void>,
  onAbort: () => Promise<void>,
): Promise<SnapshotWriter> {
  const handle = await openFile(path, 'w', SECRET_MODE);
  const file = new LineWriter((bytes) => handle.writeFile(bytes));
  let count = 0;
  const { index, term, configuration, lineage, provisional } = meta;
  await file.add([
    JSON.stringify(
      withChecksum({
        format: SNAPSHOT_FORMAT,
        kind: KIND,
        index,
        term,
        configuration,
        ...(lineage && { lineage }),
        ...(provisional && { provisional }),
      }),
    ),
  ]);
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
      await onCommit();
    },
    async abort() {
      await handle.close();
      await onAbort();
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
  for await (const block of readVerifiedBlocks(path, crc)) {
    const records = block.toString('utf8', 0, block.length - 1).split('\n');
    for (let from = 0; from < records.length; from += MAX_SLICE_RECORDS)
      yield records.slice(from, from + MAX_SLICE_RECORDS);
  }
}

/** Verifies the whole file in slices. Throws like `readSnapshotFile`. */
export async function verifySnapshotFile(path: string): Promise<VerifiedSnapshot> {
  const blocks = readVerifiedBlocks(path);
  for (;;) {
    const { done, value } = await blocks.next();
    if (done === true) return value;
  }
}

/** Reads one transfer chunk, with `done` set on the last. Returns null if `offset` is out of range. */
export async function readFileChunk(path: string, offset: number): Promise<Chunk | null> {
  const handle = await openFile(path, 'r');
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
async function* readVerifiedBlocks(
  path: string,
  knownCrc?: number,
): AsyncGenerator<Buffer, VerifiedSnapshot> {
  const hash = knownCrc === undefined ? createHash('sha256') : null;
  let crc = 0;
  let meta: SnapshotMeta | null = null;
  let records = 0;
  let last: Buffer | null = null;
  for await (const { bytes, isLast } of readLineBlocks(path)) {
    if (isLast) {
      last = bytes;
      break;
    }
    hash?.update(bytes);
    crc = crc32(bytes, crc);
    let block = bytes;
    if (meta === null) {
      const end = bytes.indexOf(NEWLINE);
      meta = parseHeader(path, bytes.subarray(0, end));
      block = bytes.subarray(end + 1);
      if (block.length === 0) continue;
    }
    for (let end = block.indexOf(NEWLINE); end !== -1; end = block.indexOf(NEWLINE, end + 1)) records += 1;
    yield block;
  }
  if (last === null || meta === null) throw damagedError(path, errorDetail('incomplete'));
  const end = trailer.safeParse(readJson(last)).data;
  const checksumMatches = hash === null ? crc === knownCrc : hash.digest('hex') === end?.sha256;
  if (checksumMatches && end?.records === records) return { meta, crc };
  throw damagedError(path, errorDetail('badChecksum'));
}

function parseHeader(path: string, line: Buffer): SnapshotMeta {
  const fields = parseChecksummed(line.toString('utf8'));
  if (fields?.kind !== KIND) throw damagedError(path, errorDetail('badFirstLine'));
  if (typeof fields.format === 'number' && fields.format > SNAPSHOT_FORMAT) {
    throw new NewerFormatError(errorDetail('newerFile', { path }));
  }
  const result = snapshotMeta.safeParse(fields);
  if (!result.success) throw damagedError(path, errorDetail('badFirstLine'));
  return result.data;
}

type Block = Readonly<{ bytes: Buffer; isLast: boolean }>;

/** Yields blocks of complete lines, then the last line alone without its newline. */
async function* readLineBlocks(path: string): AsyncGenerator<Block> {
  const handle = await openFile(path, 'r');
  try {
    /** The last complete line, which may be the trailer, and any partial line after it. */
    let carry = Buffer.alloc(0);
    for (;;) {
      // A long line is copied on every read, so grow the read size with it.
      const readSize = READ_BYTES + Math.floor(carry.length / 8);
      const buffer = Buffer.allocUnsafe(carry.length + readSize);
      carry.copy(buffer);
      const { bytesRead } = await handle.read(buffer, carry.length, readSize, null);
      if (bytesRead === 0) break;
      const filled = buffer.subarray(0, carry.length + bytesRead);
      if (filled.length > MAX_LINE_BYTES) throw damagedError(path, errorDetail('unterminatedLine'));
      const last = filled.subarray(0, filled.lastIndexOf(NEWLINE)).lastIndexOf(NEWLINE) + 1;
      if (last > 0) yield { bytes: filled.subarray(0, last), isLast: false };
      carry = filled.subarray(last);
    }
    if (carry.length === 0) return;
    if (carry.at(-1) !== NEWLINE) throw damagedError(path, errorDetail('incomplete'));
    yield { bytes: carry.subarray(0, -1), isLast: true };
  } finally {
    await handle.close();
  }
}

const damagedError = (path: string, detail: ErrorDetail): DamagedSnapshotError =>
  new DamagedSnapshotError(errorDetail('snapshotDamaged', { path, detail }));
