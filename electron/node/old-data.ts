/** What a starting workstation does about a data folder in an older format. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { OldData } from '#shared/contract/backups.ts';
import { toErrorReport } from '#shared/contract/system-errors.ts';
import type { Logger } from '../platform/logging/logger.ts';
import { describeOldData, inspectOldFolder } from './backup/old-folder.ts';
import type { StartupMode } from './config/startup-mode.ts';
import { hasObsoleteFormat, ShopFileError } from './data-dir/shop-file.ts';

type Options = Readonly<{
  directory: string;
  oldDirectory?: string | undefined;
  startupMode: StartupMode;
  log: Logger;
}>;

/**
 * Returns what to offer on the first-run screen, or null. Writes nothing. Rejects with ShopFileError if `directory`
 * itself is such a folder, or if a flag that was meant to resume the old shop would create an empty one.
 */
export async function checkOldData({
  directory,
  oldDirectory,
  startupMode,
  log,
}: Options): Promise<OldData | null> {
  const isInUse = hasObsoleteFormat(directory);
  const folder = isInUse ? directory : oldDirectory;
  if (folder === undefined || (!isInUse && existsSync(join(directory, 'shop.json')))) return null;
  const oldData = await inspectOldFolder(folder);
  const detail = describeOldData(oldData, Date.now());
  if (isInUse || startupMode.kind === 'create' || startupMode.kind === 'member')
    throw new ShopFileError(detail);
  if (startupMode.kind === 'resume') log.warn(toErrorReport(detail).message);
  return oldData;
}
