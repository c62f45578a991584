/**
 * Recovery from damage to acknowledged data: writes a durable marker, keeps a copy for diagnosis, and
 * continues the log after its intact prefix.
 */
import { copyFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { MessageCode } from '#shared/contract/message-code.ts';
import {
  errorDetail,
  toErrorReport,
  type ErrorReport,
  type ErrorDetail,
} from '#shared/contract/system-errors.ts';
import type { Entry, HardState, Index } from '../raft/types.ts';
import { withChecksum, parseChecksummed } from './checksum.ts';
import { padWriteNumber, toDocument, toLine } from './document.ts';
import { NewerFormatError } from './errors.ts';
import {
  fsyncDirectory,
  fsyncFile,
  makeDirectory,
  readBytes,
  readTextFile,
  removeFile,
  renamePath,
  writeAtomically,
} from '../../platform/files.ts';
import { storagePaths } from './paths.ts';
import { segmentPath, type LogScan } from './log-scan.ts';
import type { SnapshotScan } from './snapshots.ts';
import { cleanUpLog } from './log-cleanup.ts';
import { retryWhileLocked } from '../../platform/retry-locked-file.ts';

/** The contents of a data directory and any damage to it, as reported by `inspect`. */
export type Inspection = Readonly<{
  scan: LogScan;
  snapshots: SnapshotScan;
  hardState: HardState;
  entries: readonly Entry[];
  /** Index of the last entry, or of the snapshot if no entry follows it; 0 if empty. */
  lastIndex: Index;
  /** The log on disk does not connect to the snapshot, so the next append resets it. */
  superseded: boolean;
  /** Damage found by this inspection. */
  warnings: readonly ErrorDetail[];
  /** Earlier damage that has not been healed; null if there is no marker. */
  marked: readonly ErrorReport[] | null;
}>;

const MARKER_FORMAT = 1;
/** Bounds the marker's size on a disk that keeps failing. */
const MAX_WARNINGS = 50;

const markerSchema = z.object({
  format: z.literal(MARKER_FORMAT),
  /** English messages, which any version can display. */
  warnings: z.array(z.string()),
  /** The same errors as translatable codes, if available. */
  reasons: z.array(MessageCode.nullable().catch(null)).catch([]),
});

/**
 * Returns the errors in the damage marker, or null if there is none. An unreadable marker still counts.
 * @throws NewerFormatError
 */
export async function readDamageMarker(directory: string): Promise<readonly ErrorReport[] | null> {
  const path = storagePaths(directory).mark;
  const text = await readTextFile(path);
  if (text === null) return null;
  const fields = parseChecksummed(text);
  if (typeof fields?.format === 'number' && fields.format > MARKER_FORMAT) {
    throw new NewerFormatError(errorDetail('newerFile', { path }));
  }
  const parsed = markerSchema.safeParse(fields);
  if (!parsed.success) return [toErrorReport(errorDetail('unreadable', { path }))];
  const { warnings, reasons } = parsed.data;
  return warnings.map((message, n) => ({ message, reason: reasons[n] ?? undefined }));
}

/** Durably records that acknowledged data may be lost, replacing any existing marker. */
export async function writeDamageMarker(directory: string, warnings: readonly ErrorReport[]): Promise<void> {
  const last = warnings.slice(-MAX_WARNINGS);
  const fields = {
    format: MARKER_FORMAT,
    warnings: last.map(({ message }) => message),
    reasons: last.map(({ reason }) => reason ?? null),
  };
  await writeAtomically(storagePaths(directory).mark, JSON.stringify(withChecksum(fields)));
}

/** Durably removes the marker. */
export async function removeDamageMarker(directory: string): Promise<void> {
  if (await removeFile(storagePaths(directory).mark)) await fsyncDirectory(directory);
}

/**
 * Writes the marker, moves damaged files to `damaged/` and makes the log valid again. The order matters:
 * after a crash between any two steps, the next open finds the marker, either the same damage or a valid log,
 * and the latest term and vote in the last line.
 */
export async function repair(directory: string, inspection: Inspection): Promise<void> {
  const { scan, snapshots, hardState } = inspection;
  const paths = storagePaths(directory);
  const number = scan.highestNumber + 1;
  const backupPath = (path: string): string =>
    join(paths.damaged, `${padWriteNumber(number)}-${basename(path)}`);

  const errors = inspection.warnings.map((detail) =>
    toErrorReport(errorDetail('damagedFilesAt', { detail, directory: paths.damaged })),
  );
  await writeDamageMarker(directory, [...(inspection.marked ?? []), ...errors]);
  await makeDirectory(paths.damaged);

  // No torn line may precede the one written next.
  if (scan.damage === null) await cleanUpLog(paths.log, scan);
  const document = toDocument(number, hardState, inspection.lastIndex + 1, [], {
    reset: inspection.lastIndex === (snapshots.newest?.meta.index ?? 0),
    ...(scan.lastWrite === null ? {} : { previous: scan.lastWrite }),
  });
  await writeAtomically(segmentPath(paths.log, number), toLine(document));

  const { damage } = scan;
  if (damage !== null) {
    const first = scan.segments.findIndex(({ path }) => path === damage.file);
    const [segment, ...later] = scan.segments.slice(first);
    if (segment !== undefined && segment.documents > 0) {
      await retryWhileLocked(() => copyFile(segment.path, backupPath(segment.path)));
      await fsyncFile(backupPath(segment.path));
      await fsyncDirectory(paths.damaged);
      await writeAtomically(segment.path, (await readBytes(segment.path)).subarray(0, segment.bytes));
    } else if (segment !== undefined) {
      await renamePath(segment.path, backupPath(segment.path));
    }
    for (const { path } of later) await renamePath(path, backupPath(path));
    await fsyncDirectory(paths.log);
  }
  for (const { path } of snapshots.damaged) await renamePath(path, backupPath(path));
  await fsyncDirectory(paths.snapshots);
  await fsyncDirectory(paths.damaged);
}
