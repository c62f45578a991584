/** Resolves command-line options against the environment and file system. */
import { homedir } from 'node:os';
import { resolve } from 'node:path';
import { readClusterFile } from './cluster-file.ts';
import { computerName } from '../../platform/computer-name.ts';
import type { Options } from './headless-options.ts';
import type { StartupMode } from './startup-mode.ts';
import { readKeyFile } from '../../cluster/membership/joining/key-file.ts';
import { dataDirectory } from '../../cluster/storage/data-directory.ts';
import { isUnreleased } from '../upgrade/folder-format.ts';

/** Returns the absolute path of the data directory. */
export function resolveDataDir({ data }: Pick<Options, 'data'>): string {
  const location = { platform: process.platform, env: process.env, home: homedir(), flag: data };
  return resolve(dataDirectory(location, isUnreleased));
}

/** Derives the startup mode from the flags. Rejects if the cluster file or key file is invalid. */
export async function resolveStartupMode(
  { create, join, key, cluster, node, name, restore, withoutSecrets }: Options,
  askPassphrase?: () => Promise<string>,
): Promise<StartupMode> {
  if (cluster !== undefined && node !== undefined) {
    return { kind: 'member', path: cluster, cluster: await readClusterFile(cluster), node };
  }
  if (restore !== undefined) {
    const passphrase = process.env.PRINTRAFT_BACKUP_PASSPHRASE;
    return { kind: 'restore', path: resolve(restore), name, passphrase, withoutSecrets, askPassphrase };
  }
  if (join !== undefined) return { kind: 'join', invitation: join, name };
  if (key !== undefined) {
    const path = resolve(key);
    await readKeyFile(path);
    return { kind: 'key', path, name };
  }
  if (create === undefined) return { kind: 'resume', name };
  return { kind: 'create', shop: create, name: name ?? computerName() };
}
