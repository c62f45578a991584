/**
 * Replaces a data folder's contents with converted ones. They are staged in `upgrade-<format>/`, and committed by
 * replacing `shop.json`. Until then, the previous build finds its folder as it left it. From then on, it refuses the
 * folder as a newer one, and this build or any later one moves the rest into place.
 */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { FORMAT } from '#shared/contract/format.ts';
import {
  fsyncDirectory,
  listDirectory,
  makeDirectory,
  moveEntry,
  readTextFile,
  removeDirectory,
  renamePath,
} from '../../platform/files.ts';
import { recordsDir } from '../data-dir/access.ts';

const STAGING = /^upgrade-\d+$/;
const SHOP_FILE = 'shop.json';
/** The folders in `records/` that keep none of their old files. */
const STORAGE = ['log', 'snapshots'];
/** The subfolder of the staging folder that takes the old log and snapshots. */
const REPLACED = 'replaced';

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
      await setAsideStorage(directory, staging);
      await merge(staging, directory);
    }
    await removeDirectory(staging);
    await fsyncDirectory(directory);
  }
}

/** Makes way for the staged log and snapshots, unless they have been moved into place already. */
async function setAsideStorage(directory: string, staging: string): Promise<void> {
  const staged = await listDirectory(recordsDir(staging));
  const present = await listDirectory(recordsDir(directory));
  for (const part of STORAGE.filter((name) => staged.includes(name) && present.includes(name))) {
    await makeDirectory(join(staging, REPLACED));
    await moveEntry(part, recordsDir(directory), join(staging, REPLACED));
  }
}

/** Moves a tree's contents over another's. Safe to repeat after a crash. */
async function merge(from: string, to: string): Promise<void> {
  const present = await listDirectory(to);
  for (const entry of await readdir(from, { withFileTypes: true })) {
    if (entry.name === REPLACED) continue;
    if (entry.isDirectory() && present.includes(entry.name))
      await merge(join(from, entry.name), join(to, entry.name));
    else await moveEntry(entry.name, from, to);
  }
}
