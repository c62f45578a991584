/** Simulates a power loss on a killed process's files, using the journal from unsynced.mjs. */
import {
  copyFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
} from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';

type Change =
  | { readonly op: 'create'; readonly id: string; readonly path: string; readonly ino: number }
  | { readonly op: 'mkdir'; readonly id: string; readonly path: string }
  | {
      readonly op: 'rename';
      readonly id: string;
      readonly from: string;
      readonly to: string;
      readonly over: string | null;
    }
  | { readonly op: 'unlink'; readonly id: string; readonly path: string; readonly grave: string | null };

type Line =
  | Change
  | { readonly op: 'base' | 'sync'; readonly ino: number; readonly size: number }
  | { readonly op: 'syncdir'; readonly path: string; readonly upto: string };

/** A directory entry change, and the directories not synced since. */
type Pending = { readonly change: Change; readonly directories: Set<string> };

export type PowerLossResult = Readonly<{
  /** Number of truncated files. */
  shortened: number;
  /** Number of reverted creations, renames and removals. */
  undone: number;
}>;

/**
 * Call after the recorded processes have exited. Truncates each file under `directory` to its synced size or
 * a random larger one (a torn write). Randomly reverts creations, renames and removals that no directory sync
 * covered, newest first. Then removes the journal, so what remains counts as durable.
 * @param random uniform in [0, 1)
 */
export function simulatePowerLoss(
  journalPath: string,
  directory: string,
  random: () => number,
): PowerLossResult {
  const { durable, pending } = readJournal(journalPath);
  const root = resolve(directory) + sep;
  const undone = undo(
    pending.filter(({ change }) => pathsOf(change).some((path) => path.startsWith(root))),
    random,
  );
  const shortened = truncateUnsynced(directory, durable, random);
  rmSync(journalPath, { force: true });
  rmSync(`${journalPath}.graves`, { recursive: true, force: true });
  return { shortened, undone };
}

function readJournal(path: string): { durable: Map<number, number>; pending: Pending[] } {
  const durable = new Map<number, number>();
  let pending: Pending[] = [];
  const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
  // Ignore a last line that the kill left incomplete.
  for (const json of text.slice(0, text.lastIndexOf('\n') + 1).split('\n')) {
    if (json === '') continue;
    const line = JSON.parse(json) as Line;
    switch (line.op) {
      case 'base':
      case 'sync':
        durable.set(line.ino, line.size);
        break;
      case 'syncdir':
        for (const { change, directories } of pending) {
          if (isCovered(change.id, line.upto)) directories.delete(line.path);
        }
        pending = pending.filter(({ directories }) => directories.size > 0);
        break;
      default:
        // A hard link reuses a known inode.
        if (line.op === 'create' && !durable.has(line.ino)) durable.set(line.ino, 0);
        pending.push({ change: line, directories: new Set(pathsOf(line).map(dirname)) });
    }
  }
  return { durable, pending };
}

function pathsOf(change: Change): readonly string[] {
  return change.op === 'rename' ? [change.from, change.to] : [change.path];
}

/** A sync covers only earlier changes by the same process. */
function isCovered(id: string, upto: string): boolean {
  const [pid, count] = id.split(':').map(Number);
  const [syncPid, syncCount] = upto.split(':').map(Number);
  return pid === syncPid && (count ?? 0) <= (syncCount ?? 0);
}

function undo(pending: readonly Pending[], random: () => number): number {
  const settled = new Set<string>();
  let undone = 0;
  for (const { change } of [...pending].reverse()) {
    const names = pathsOf(change);
    if (names.some((name) => settled.has(name)) || random() < 0.5) {
      for (const name of names) settled.add(name);
      continue;
    }
    revert(change);
    undone += 1;
  }
  return undone;
}

function revert(change: Change): void {
  switch (change.op) {
    case 'create':
    case 'mkdir':
      rmSync(change.path, { recursive: true, force: true });
      break;
    case 'rename':
      if (existsSync(change.to) && existsSync(dirname(change.from))) renameSync(change.to, change.from);
      if (change.over !== null && existsSync(dirname(change.to))) restoreBackup(change.over, change.to);
      break;
    case 'unlink':
      if (change.grave !== null && existsSync(dirname(change.path))) restoreBackup(change.grave, change.path);
  }
}

/** Copies rather than renames, because the backup may be on another file system. */
function restoreBackup(backup: string, path: string): void {
  copyFileSync(backup, path);
  rmSync(backup);
}

function truncateUnsynced(
  directory: string,
  durable: ReadonlyMap<number, number>,
  random: () => number,
): number {
  let shortened = 0;
  for (const item of readdirSync(directory, { withFileTypes: true, recursive: true })) {
    if (!item.isFile()) continue;
    const path = join(item.parentPath, item.name);
    const { ino, size } = statSync(path);
    const syncedSize = durable.get(ino) ?? size;
    if (syncedSize >= size) continue;
    truncateSync(
      path,
      random() < 0.5 ? syncedSize : syncedSize + Math.floor(random() * (size - syncedSize + 1)),
    );
    shortened += 1;
  }
  return shortened;
}
