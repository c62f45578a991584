/**
 * Computes the files that a power failure could leave after a trace of file operations. Pure.
 * Assumes only what POSIX guarantees: data is durable once a later sync of its file completes, and a create,
 * rename or remove once its directory is synced. Anything else may be kept, lost, torn or zero-filled.
 */
import { dirname } from 'node:path';

export type FileId = number;

export type Op =
  | Readonly<{ kind: 'create'; path: string; file: FileId }>
  | Readonly<{ kind: 'mkdir'; path: string }>
  | Readonly<{ kind: 'rename'; from: string; to: string }>
  /** Removes a file or a directory tree. */
  | Readonly<{ kind: 'remove'; path: string }>
  | Readonly<{ kind: 'write'; file: FileId; offset: number; data: Buffer }>
  | Readonly<{ kind: 'truncate'; file: FileId; size: number }>
  /** A completed sync that covers the first `upto` operations. */
  | Readonly<{ kind: 'sync'; file: FileId; path: string; upto: number }>
  | Readonly<{ kind: 'syncDirectory'; path: string; upto: number }>
  /** A failed sync. Unsynced data may be lost, and later syncs do not write it. */
  | Readonly<{ kind: 'syncFailed'; file: FileId }>;

/** Disk contents. Paths are relative to the recorded root, which is `.`. */
export type Files = Readonly<{ directories: ReadonlySet<string>; files: ReadonlyMap<string, Buffer> }>;

/** The durable initial files and the operations on them. `base` files are numbered in order from 0. */
export type Trace = Readonly<{ base: Files; ops: readonly Op[] }>;

type DataOp = Extract<Op, { kind: 'write' | 'truncate' }>;
export type Sync = Extract<Op, { kind: 'sync' | 'syncDirectory' }>;
type DirectoryOp = Exclude<Op, DataOp | Sync | { kind: 'syncFailed' }>;

/** What happens to an unsynced write. `zeroed` extends the file without the data. */
export type WriteOutcome = 'kept' | 'lost' | 'torn' | 'zeroed';

export type CrashChoice = Readonly<{
  /** Whether the nth operation survives, if it is a directory operation. */
  name: (n: number) => boolean;
  /** The outcome of the nth operation, if it changes file contents. */
  bytes: (n: number) => WriteOutcome;
}>;

export const KEEP_ALL: CrashChoice = { name: () => true, bytes: () => 'kept' };
export const KEEP_NONE: CrashChoice = { name: () => false, bytes: () => 'lost' };

/**
 * @param length number of operations before the crash
 * @param isSyncDropped selects syncs that report success but do nothing
 */
export function afterCrash(
  { base, ops }: Trace,
  length: number,
  choice: CrashChoice,
  isSyncDropped: (sync: Sync) => boolean = () => false,
): Files {
  const executed = ops.slice(0, length);
  const durable = syncedDataOps(executed, isSyncDropped);
  const syncedDirectories = new Map<string, number>();
  for (const op of executed)
    if (op.kind === 'syncDirectory' && !isSyncDropped(op))
      syncedDirectories.set(op.path, Math.max(op.upto, syncedDirectories.get(op.path) ?? 0));
  const directories = new Set(base.directories);
  const names = new Map([...base.files.keys()].map((path, id): [string, FileId] => [path, id]));
  const contents = new Map([...base.files.values()].map((data, id): [FileId, Buffer] => [id, data]));
  for (const [n, op] of executed.entries()) {
    if (op.kind === 'write' || op.kind === 'truncate') {
      const outcome = durable.has(n) ? 'kept' : choice.bytes(n);
      contents.set(op.file, applyDataOp(contents.get(op.file) ?? Buffer.alloc(0), op, outcome));
    } else if (op.kind !== 'syncFailed' && !('upto' in op)) {
      const isCovered = affectedDirectories(op).every((path) => n < (syncedDirectories.get(path) ?? 0));
      if (isCovered || choice.name(n)) applyDirectoryOp(op, names, directories);
    }
  }
  const reachable = [...names].filter(([path]) => isReachable(path, directories));
  return {
    directories: new Set([...directories].filter((path) => isReachable(path, directories))),
    files: new Map(reachable.map(([path, id]) => [path, contents.get(id) ?? Buffer.alloc(0)])),
  };
}

/** Indexes of the writes and truncations that were synced. */
function syncedDataOps(ops: readonly Op[], isSyncDropped: (sync: Sync) => boolean): ReadonlySet<number> {
  const durable = new Set<number>();
  const pending = new Map<FileId, number[]>();
  for (const [n, op] of ops.entries()) {
    if (op.kind === 'write' || op.kind === 'truncate')
      pending.set(op.file, [...(pending.get(op.file) ?? []), n]);
    else if (op.kind === 'syncFailed') pending.delete(op.file);
    else if (op.kind === 'sync' && !isSyncDropped(op)) {
      const unsynced = pending.get(op.file) ?? [];
      for (const index of unsynced) if (index < op.upto) durable.add(index);
      pending.set(
        op.file,
        unsynced.filter((index) => index >= op.upto),
      );
    }
  }
  return durable;
}

function affectedDirectories(op: DirectoryOp): readonly string[] {
  return op.kind === 'rename' ? [dirname(op.from), dirname(op.to)] : [dirname(op.path)];
}

function applyDirectoryOp(op: DirectoryOp, names: Map<string, FileId>, directories: Set<string>): void {
  switch (op.kind) {
    case 'create':
      names.set(op.path, op.file);
      return;
    case 'mkdir':
      directories.add(op.path);
      return;
    case 'rename': {
      const file = names.get(op.from);
      // The source did not survive the crash.
      if (file === undefined) return;
      names.delete(op.from);
      names.set(op.to, file);
      return;
    }
    case 'remove':
      for (const path of [...names.keys(), ...directories])
        if (path === op.path || path.startsWith(`${op.path}/`)) {
          names.delete(path);
          directories.delete(path);
        }
  }
}

function applyDataOp(before: Buffer, op: DataOp, outcome: WriteOutcome): Buffer {
  if (outcome === 'lost') return before;
  if (op.kind === 'truncate') {
    const after = Buffer.alloc(op.size);
    before.copy(after);
    return outcome === 'kept' ? after : before;
  }
  const data = outcome === 'torn' ? op.data.subarray(0, op.data.length >> 1) : op.data;
  const after = Buffer.alloc(Math.max(before.length, op.offset + data.length));
  before.copy(after);
  if (outcome !== 'zeroed') data.copy(after, op.offset);
  return after;
}

function isReachable(path: string, directories: ReadonlySet<string>): boolean {
  for (let at = dirname(path); at !== '.'; at = dirname(at)) if (!directories.has(at)) return false;
  return true;
}
