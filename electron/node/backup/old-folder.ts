/** Finds what can be restored from a data folder in an older format. Nothing here writes to it. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import type { BackupFile, OldData } from '#shared/contract/backups.ts';
import { type ErrorDetail, errorDetail } from '#shared/contract/system-errors.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { listDirectory } from '../../platform/files.ts';
import { ARCHIVE_NAME, shopFolderName } from './folder.ts';
import { verifyBackup } from './restore.ts';

const OldShop = z.object({ bootstrap: z.object({ shop: z.string(), clusterId: z.string() }) });
const OldSettings = z.object({ settings: z.object({ folder: z.string().nullable() }) });

/** Never rejects: whatever cannot be read, such as an unplugged drive, is passed over. */
export async function inspectOldFolder(folder: string): Promise<OldData> {
  for (const path of await listBackups(folder)) {
    const manifest = await verifyBackup(path).catch(() => null);
    if (manifest !== null) return { folder, backup: { ...manifest.summary, path } };
  }
  return { folder, backup: null };
}

/** The shop's automatic backups, newest first. Other workstations may have put newer ones in a shared folder. */
async function listBackups(folder: string): Promise<string[]> {
  const shop = await readJson(join(folder, 'shop.json'), OldShop);
  if (shop === null) return [];
  const chosen = (await readJson(join(folder, 'backups.json'), OldSettings))?.settings.folder;
  const prefix = shopFolderName(shop.bootstrap, '');
  const found: { name: string; path: string }[] = [];
  for (const root of [join(folder, 'backups'), ...(chosen ? [chosen] : [])])
    for (const workstation of (await list(root)).filter((name) => name.startsWith(prefix)))
      for (const name of await list(join(root, workstation)))
        if (ARCHIVE_NAME.test(name)) found.push({ name, path: join(root, workstation, name) });
  return found.sort((a, b) => b.name.localeCompare(a.name, 'en')).map(({ path }) => path);
}

const list = (folder: string) => listDirectory(folder).catch(() => []);

const readJson = <T>(path: string, schema: z.ZodType<T>): Promise<T | null> =>
  readFile(path, 'utf8')
    .then((text) => schema.parse(JSON.parse(text)))
    .catch(() => null);

/**
 * Explains that the folder is not used, and how to go on from the command line.
 * @param now epoch ms
 */
export function describeOldData({ folder, backup }: OldData, now: number): ErrorDetail {
  return backup === null
    ? errorDetail('obsoleteFormat', { path: folder })
    : errorDetail('obsoleteWithBackup', { path: folder, backup: backup.path, age: ageOf(backup, now) });
}

function ageOf({ createdAt }: BackupFile, now: number): ErrorDetail {
  const hours = Math.floor((now - createdAt) / HOUR_MS);
  if (hours < 2) return errorDetail('ageRecent');
  return hours < 48
    ? errorDetail('ageHours', { hours })
    : errorDetail('ageDays', { days: Math.floor(hours / 24) });
}
