/** Keeps a second process out of a data directory. */
import { errorDetail } from '#shared/contract/system-errors.ts';
import { randomUUID } from 'node:crypto';
import { link, rename, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { LockedError, StorageError, toStorageError } from './errors.ts';
import { errorCode, isDiskFull } from '../../platform/fs-errors.ts';
import { listDirectory, makeDirectory, readTextFile, removeFile } from '../../platform/files.ts';
import { lockPipe, pipeName } from './pipe-lock.ts';
import { bootId, startTime } from './process-identity.ts';

export type Lock = Readonly<{ release(): Promise<void> }>;

const holderSchema = z.object({ pid: z.int().positive(), boot: z.string(), start: z.string() });

type Holder = z.infer<typeof holderSchema>;

const NAME = /^lock-(\d{1,15})$/;

/**
 * Locks a directory for this process, creating it if needed. Takes over stale locks from dead processes and
 * earlier boots.
 * @throws LockedError naming the holder, or another StorageError
 */
export async function lockDirectory(directory: string): Promise<Lock> {
  try {
    await makeDirectory(directory);
    if (process.platform === 'win32') return await lockPipe(directory, await pipeName(directory));
    return await lockByFile(directory);
  } catch (error) {
    throw toStorageError(directory, error);
  }
}

/**
 * The lock is the highest-numbered lock file. A process acquires it by hard-linking the next number, which is
 * atomic and has one winner. The highest file is never deleted, only marked as released, so a process with an
 * outdated listing cannot win with an old number.
 */
async function lockByFile(directory: string): Promise<Lock> {
  const self = await currentHolder();
  const temporary = join(directory, `lock.${process.pid}.${randomUUID()}`);
  try {
    await writeFile(temporary, JSON.stringify(self), { flag: 'wx' });
    for (;;) {
      const highest = Math.max(0, ...(await listLockNumbers(directory)));
      if (highest > 0) await assertFree(directory, join(directory, `lock-${highest}`));
      const candidate = highest + 1;
      const path = join(directory, `lock-${candidate}`);
      if (!(await tryCreate(() => link(temporary, path)))) continue;
      const present = await listLockNumbers(directory);
      if (present.some((number) => number > candidate)) {
        // This number was free only because a later holder deleted it. Retry.
        await removeFile(path);
        continue;
      }
      for (const number of present)
        if (number < candidate) await removeFile(join(directory, `lock-${number}`));
      return { release: () => release(directory, path) };
    }
  } finally {
    await removeFile(temporary);
  }
}

async function release(directory: string, path: string): Promise<void> {
  const temporary = `${path}.${randomUUID()}`;
  try {
    await writeFile(temporary, '{}');
    await rename(temporary, path);
  } catch (error) {
    if (!isDiskFull(error)) throw toStorageError(directory, error);
    // An empty file counts as released too, and needs no space.
    await truncate(path);
    await removeFile(temporary);
  }
}

async function assertFree(directory: string, path: string): Promise<void> {
  const text = await readTextFile(path);
  const found = text === null ? null : parseHolder(text);
  // Released, or truncated by a power failure. A live holder's file is always complete.
  if (found === null) return;
  if (found.boot !== (await bootId()) || found.start !== (await startTime(found.pid))) return;
  throw new LockedError(errorDetail('folderLocked', { directory, pid: found.pid }));
}

async function tryCreate(create: () => Promise<void>): Promise<boolean> {
  try {
    await create();
    return true;
  } catch (error) {
    if (errorCode(error) === 'EEXIST') return false;
    throw error;
  }
}

async function listLockNumbers(directory: string): Promise<readonly number[]> {
  return (await listDirectory(directory)).flatMap((name) => {
    const match = NAME.exec(name);
    return match === null ? [] : [Number(match[1])];
  });
}

async function currentHolder(): Promise<Holder> {
  const start = await startTime(process.pid);
  if (start === null) throw new StorageError(errorDetail('startTimeUnknown'));
  return { pid: process.pid, boot: await bootId(), start };
}

function parseHolder(text: string): Holder | null {
  try {
    return holderSchema.parse(JSON.parse(text));
  } catch {
    return null;
  }
}
