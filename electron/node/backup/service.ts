/** Implements `Backups` for a data directory, whether or not it holds a shop. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { BackupOptions } from '#shared/contract/backups.ts';
import { errorDetail } from '#shared/contract/system-errors.ts';
import { BackupError, type Backups } from '../../api/backups-interface.ts';
import { BlobStore } from '../../files/library/blob-store.ts';
import { saveArchive } from './archive.ts';
import { AutomaticBackups, type AutomaticOptions } from './automatic.ts';
import { captureBackup } from './capture.ts';
import { withBackupErrors } from './errors.ts';
import { assertNoShop, inspectBackup, planRestore, type RestorePlan } from './restore.ts';
import { enteredPath } from '../../platform/paths.ts';

export type BackupServiceOptions = AutomaticOptions &
  Readonly<{
    /** Restores the backup and starts its shop. */
    restore: (plan: RestorePlan, name: string | undefined) => Promise<void>;
  }>;

export type BackupService = Backups & Pick<AutomaticBackups, 'start' | 'stop' | 'warnings'>;

export function createBackupService(options: BackupServiceOptions): BackupService {
  const { directory } = options;
  const automatic = new AutomaticBackups(options);
  const uploads = join(directory, 'restore.tmp');
  const discardUploads = () => rm(uploads, { recursive: true, force: true }).catch(() => undefined);
  const prepare = ({ passphrase }: BackupOptions) =>
    withBackupErrors(directory, () => {
      const source = options.source();
      if (source === null) throw new BackupError(errorDetail('backupNoShop'));
      return captureBackup(source, { createdAt: Date.now(), passphrase });
    });

  return {
    start: () => discardUploads().then(() => automatic.start()),
    stop: () => automatic.stop(),
    warnings: () => automatic.warnings(),
    status: () => Promise.resolve(automatic.status()),
    configure: (change) => automatic.configure(change),
    run: () => automatic.run(),
    prepare,
    async save(path, backupOptions) {
      const { summary, stream } = await prepare(backupOptions);
      await withBackupErrors(path, () => saveArchive(path, stream()));
      return { ...summary, path };
    },
    async receive(source) {
      await assertNoShop(directory);
      await discardUploads();
      try {
        return await withBackupErrors(directory, () =>
          new BlobStore(uploads).withUpload(source, async (upload) => {
            const backup = await inspectBackup(upload.path);
            await upload.keep(upload.hash);
            return { ...backup, path: join(uploads, upload.hash) };
          }),
        );
      } catch (cause) {
        await discardUploads();
        throw cause;
      }
    },
    async inspect(entered) {
      const path = enteredPath(entered);
      await assertNoShop(directory);
      return inspectBackup(path);
    },
    async restore(request) {
      const plan = await planRestore(directory, { ...request, path: enteredPath(request.path) });
      await withBackupErrors(directory, () => options.restore(plan, request.name));
      await discardUploads();
      return plan.backup;
    },
  };
}
