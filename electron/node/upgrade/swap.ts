/**
 * Replaces a data folder's contents with converted ones. They are staged in `upgrade-<format>/`, and committed by
 * replacing `shop.json`. Until then, the previous build finds its folder as it left it. From then on, it refuses the
 * folder as a newer one, and this build or any later one moves the rest into place.
 */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { FORMAT } from '#shared/contract/format.ts';
import { storagePaths } from '../../cluster/storage/paths.ts';
import {
  fsyncDirectory,
  listDirectory,
  makeDirectory,
  readTextFile,
  removeDirectory,
  renamePath,
} from '../../platform/files.ts';
import { recordsDir } from '../data-dir/access.ts';

const STAGING = /^upgrade-\d+$/;
const SHOP_FILE = 'shop.json';

/** Has the layout of a data folder, and holds only what changes. */
export const stagingDir = (directory: string): string => join(directory, `upgrade-${FORMAT}`);

/** The staged contents must be durable. */
export async function commitUpgrade(directory: string): Promise<void> {
  await renamePath(join(stagingDir(directory), SHOP_FILE), join(directory, SHOP_FILE));
}

/** Completes a committed conversion and discards any other. Call before reading the folder. */
export async function resumeUpgrade(directory: string): Promise<void> {
  for (const name of (await listDirectory(directory)).filter((entry) => STAGING.test(entry))) {
    const staging = join(directory, name);
    // A `shop.json` that cannot be read rejects, because the staged records may be the only ones.
    const shopFile = JSON.parse((await readTextFile(join(directory, SHOP_FILE))) ?? '{}') as {
      format?: number;
    };
    if (name === `upgrade-${shopFile.format}`) {
      // The commit must be durable before any old record is deleted.
      await fsyncDirectory(directory);
      await fsyncDirectory(staging);
      const { log, snapshots } = storagePaths(recordsDir(directory));
      await merge(staging, directory, [log, snapshots]);
    }
    await removeDirectory(staging);
    await fsyncDirectory(directory);
  }
}

/**
 * Moves a tree's files over another's. Safe to repeat after a crash.
 * @param replaced the folders of `to` that keep none of their own files
 */
async function merge(from: string, to: string, replaced: readonly string[]): Promise<void> {
  await makeDirectory(to);
  for (const entry of await readdir(from, { withFileTypes: true })) {
    const source = join(from, entry.name);
    const target = join(to, entry.name);
    if (entry.isDirectory() && !replaced.includes(target)) await merge(source, target, replaced);
    else {
      if (entry.isDirectory()) await removeDirectory(target);
      await renamePath(source, target);
      await fsyncDirectory(to);
      await fsyncDirectory(from);
    }
  }
}
