/** Reads an earlier release's records. The reader gets a copy, because opening storage repairs it. */
import { constants, copyFile, stat } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { type ErrorDetail, SystemError } from '#shared/contract/system-errors.ts';
import { storagePaths } from '../../cluster/storage/paths.ts';
import {
  fsyncDirectory,
  fsyncFile,
  listDirectory,
  makeDirectory,
  pathExists,
  removeDirectory,
  renamePath,
} from '../../platform/files.ts';
import { retryWhileLocked } from '../../platform/retry-locked-file.ts';
import { recordsDir } from '../data-dir/access.ts';
import { frozenReader } from './frozen-reader.ts';
import type { Release } from './releases.ts';
import type { StoredState } from './types.ts';

/** Leaves nothing in `staging` but the damaged files that a repair has set aside. */
export async function readCopy(from: Release, directory: string, staging: string): Promise<StoredState> {
  const copy = join(staging, 'copy');
  await copyStorage(directory, copy);
  /** Messages name files of the copy, which the user will never see. */
  const withRealPaths = <T>(value: T): T =>
    JSON.parse(JSON.stringify(value), (_key, item: unknown) =>
      typeof item === 'string' ? item.replaceAll(copy, () => directory) : item,
    ) as T;
  const stored = await frozenReader(from)
    .readFolder(copy)
    .catch((cause: unknown) => {
      if (!(cause instanceof SystemError)) throw cause;
      throw new SystemError(withRealPaths<ErrorDetail | string>(cause.detail ?? cause.message), { cause });
    });
  const { damaged } = storagePaths(recordsDir(copy));
  await makeDirectory(recordsDir(staging));
  for (const name of await listDirectory(damaged)) await fsyncFile(join(damaged, name));
  if (await pathExists(damaged)) await renamePath(damaged, storagePaths(recordsDir(staging)).damaged);
  await removeDirectory(copy);
  await fsyncDirectory(recordsDir(staging));
  await fsyncDirectory(staging);
  return { ...stored, warnings: withRealPaths(stored.warnings) };
}

async function copyStorage(directory: string, copy: string): Promise<void> {
  const { log, snapshots, mark } = storagePaths(recordsDir(directory));
  const copyOf = (path: string) => join(copy, relative(directory, path));
  const files = (await pathExists(mark)) ? [mark] : [];
  for (const folder of [log, snapshots]) {
    await makeDirectory(copyOf(folder));
    for (const name of await listDirectory(folder)) files.push(join(folder, name));
  }
  // Storage has no subfolders, but a file server may add its own, such as `.AppleDouble`.
  for (const file of files)
    await retryWhileLocked(async () => {
      if ((await stat(file)).isFile()) await copyFile(file, copyOf(file), constants.COPYFILE_FICLONE);
    });
}
