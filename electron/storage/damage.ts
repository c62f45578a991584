/**
 * Recovery from damage to acknowledged data: writes a durable marker, keeps a copy for diagnosis, and
 * continues the log after its intact prefix.
 */
import { copyFile, readFile, rename } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { Coded } from '../../shared/contract/coded.ts';
import { trouble, troubleSaid, type TroubleSaid, type Trouble } from '../../shared/contract/troubles.ts';
import type { Entry, HardState, Index } from '../raft/types.ts';
import { seal, unseal } from './checksum.ts';
import { padded, toDocument, toLine } from './document.ts';
import { NewerFormatError } from './errors.ts';
import {
  fsyncDirectory,
  fsyncFile,
  layout,
  makeDirectory,
  readTextFile,
  removeFile,
  writeAtomically,
} from './files.ts';
import { segmentPath, type LogScan } from './log-scan.ts';
import type { SnapshotScan } from './snapshots.ts';
import { tidyLog } from './tidy-log.ts';

/** The contents of a data directory and any damage to it, as reported by `inspect`. */
export type Found = Readonly<{
  scan: LogScan;
  snapshots: SnapshotScan;
  hardState: HardState;
  entries: readonly Entry[];
  /** Index of the last entry, or of the snapshot if no entry follows it; 0 if empty. */
  lastIndex: Index;
  /** The log on disk does not connect to the snapshot, so the next append resets it. */
  superseded: boolean;
  /** Damage found by this inspection. */
  findings: readonly Trouble[];
  /** Earlier damage that has not been healed; null if there is no marker. */
  marked: readonly TroubleSaid[] | null;
}>;

const MARK_FORMAT = 1;
/** Bounds the marker's size on a disk that keeps failing. */
const MAX_FINDINGS = 50;

const mark = z.object({
  format: z.literal(MARK_FORMAT),
  /** English messages, which any version can display. */
  findings: z.array(z.string()),
  /** The same errors as translatable codes, if available. */
  whys: z.array(Coded.nullable().catch(null)).catch([]),
});

/**
 * Returns the errors in the damage marker, or null if there is none. An unreadable marker still counts.
 * @throws NewerFormatError
 */
export async function readMark(directory: string): Promise<readonly TroubleSaid[] | null> {
  const path = layout(directory).mark;
  const text = await readTextFile(path);
  if (text === null) return null;
  const fields = unseal(text);
  if (typeof fields?.format === 'number' && fields.format > MARK_FORMAT) {
    throw new NewerFormatError(trouble('newerFile', { path }));
  }
  const parsed = mark.safeParse(fields);
  if (!parsed.success) return [troubleSaid(trouble('unreadable', { path }))];
  const { findings, whys } = parsed.data;
  return findings.map((message, n) => ({ message, why: whys[n] ?? undefined }));
}

/** Durably records that acknowledged data may be lost, replacing any existing marker. */
export async function writeMark(directory: string, findings: readonly TroubleSaid[]): Promise<void> {
  const last = findings.slice(-MAX_FINDINGS);
  const fields = {
    format: MARK_FORMAT,
    findings: last.map(({ message }) => message),
    whys: last.map(({ why }) => why ?? null),
  };
  await writeAtomically(layout(directory).mark, JSON.stringify(seal(fields)));
}

/** Durably removes the marker. */
export async function removeMark(directory: string): Promise<void> {
  if (await removeFile(layout(directory).mark)) await fsyncDirectory(directory);
}

/**
 * Writes the marker, moves damaged files to `damaged/` and makes the log valid again. The order matters:
 * after a crash between any two steps, the next open finds the marker, either the same damage or a valid log,
 * and the latest term and vote in the last line.
 */
export async function repair(directory: string, found: Found): Promise<void> {
  const { scan, snapshots, hardState } = found;
  const places = layout(directory);
  const number = scan.highestNumber + 1;
  const aside = (path: string): string => join(places.damaged, `${padded(number)}-${basename(path)}`);

  const kept = found.findings.map((what) =>
    troubleSaid(trouble('foundLies', { what, directory: places.damaged })),
  );
  await writeMark(directory, [...(found.marked ?? []), ...kept]);
  await makeDirectory(places.damaged);

  // No torn line may precede the one written next.
  if (scan.damage === null) await tidyLog(places.log, scan);
  const document = toDocument(number, hardState, found.lastIndex + 1, [], {
    reset: found.lastIndex === (snapshots.newest?.meta.index ?? 0),
    ...(scan.lastWrite === null ? {} : { previous: scan.lastWrite }),
  });
  await writeAtomically(segmentPath(places.log, number), toLine(document));

  const { damage } = scan;
  if (damage !== null) {
    const first = scan.segments.findIndex(({ path }) => path === damage.file);
    const [segment, ...later] = scan.segments.slice(first);
    if (segment !== undefined && segment.documents > 0) {
      await copyFile(segment.path, aside(segment.path));
      await fsyncFile(aside(segment.path));
      await fsyncDirectory(places.damaged);
      await writeAtomically(segment.path, (await readFile(segment.path)).subarray(0, segment.bytes));
    } else if (segment !== undefined) {
      await rename(segment.path, aside(segment.path));
    }
    for (const { path } of later) await rename(path, aside(path));
    await fsyncDirectory(places.log);
  }
  for (const { path } of snapshots.damaged) await rename(path, aside(path));
  await fsyncDirectory(places.snapshots);
  await fsyncDirectory(places.damaged);
}
