/** Converts an earlier release's data folder in place. See docs/development/releasing.md. */
import { join } from 'node:path';
import { errorMessage } from '#shared/contract/error-message.ts';
import { FORMAT, upgradeProgress, type UpgradeStep } from '#shared/contract/format.ts';
import { type ErrorDetail, errorDetail, SystemError } from '#shared/contract/system-errors.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { StorageError, toStorageError } from '../../cluster/storage/errors.ts';
import { errorCode } from '../../platform/fs-errors.ts';
import { ShopFileError } from '../data-dir/shop-file.ts';
import type { Conversion } from './convert-folder.ts';
import { formatOf, isRefused, isUnreleased } from './folder-format.ts';
import { earlierRelease } from './releases.ts';
import { commitUpgrade, resumeUpgrade, stagingDir } from './swap.ts';

export type UpgradeOptions = Omit<Conversion, 'onStep'> & Readonly<{ onUpgradeStep?: Conversion['onStep'] }>;

/** Writes nothing. Throws ShopFileError if the folder's format is newer, or was never released. */
export function assertOpenable(directory: string): void {
  if (!isRefused(directory)) return;
  if (isUnreleased(directory)) throw new ShopFileError(errorDetail('obsoleteFormat', { path: directory }));
  throw new ShopFileError(errorDetail('newerOwnFile', { path: join(directory, 'shop.json') }));
}

/**
 * Does nothing unless the folder is from an earlier release. The caller holds the lock, and has called `finishUpgrade`.
 * Rejects with a StorageError that says which build can open the folder.
 */
export async function upgradeFolder({
  directory,
  keychain,
  log,
  onUpgradeStep,
}: UpgradeOptions): Promise<void> {
  const from = earlierRelease(formatOf(directory) ?? FORMAT);
  if (from === undefined) return;
  const onStep = (step: UpgradeStep) => {
    log.info(ENGLISH.t(`desktop.upgrade.${step}`, upgradeProgress(step)));
    onUpgradeStep?.(step);
  };
  log.info(`Updating the data in ${directory} for this version.`);
  await withUpgradeErrors(directory, async () => {
    const { convertFolder } = await import('./convert-folder.ts');
    try {
      await convertFolder(from, stagingDir(directory), { directory, keychain, log, onStep });
      await commitUpgrade(directory);
    } catch (cause) {
      // Discards what was staged. If that fails too, the next start does it.
      await resumeUpgrade(directory).catch(() => undefined);
      throw cause;
    }
    await resumeUpgrade(directory);
  });
  log.info('Updated the data.');
}

/** Completes a conversion that was cut short after its commit, and discards any other. Rejects like `upgradeFolder`. */
export const finishUpgrade = (directory: string): Promise<void> =>
  withUpgradeErrors(directory, () => resumeUpgrade(directory));

async function withUpgradeErrors(directory: string, work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (cause) {
    const code = earlierRelease(formatOf(directory) ?? FORMAT) ? 'upgradeFailed' : 'upgradeUnfinished';
    throw new StorageError(errorDetail(code, { detail: detailOf(directory, cause) }), { cause });
  }
}

function detailOf(directory: string, cause: unknown): ErrorDetail | string {
  // The user knows the data folder, but not the staging folder in it.
  const system = [cause, cause instanceof Error && cause.cause].find((error) => errorCode(error) !== '');
  const error = system === undefined ? cause : toStorageError(directory, system);
  return (error instanceof SystemError ? error.detail : null) ?? errorMessage(error).replace(/\.$/, '');
}
