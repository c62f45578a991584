/** Handles the client protocol's `backup` request. */
import {
  type BackupAction,
  type InspectedBackup,
  backupFileName,
  type BackupResult,
} from '#shared/contract/backups.ts';
import { errorDetail } from '#shared/contract/system-errors.ts';
import { BackupError, type Backups } from '../backups-interface.ts';

type PathRequest = Readonly<{ kind: 'save'; name: string } | { kind: 'folder' | 'backup' | 'program' }>;
/** Shows a native dialog. Resolves with null if it is cancelled. */
export type PathChooser = (request: PathRequest) => Promise<string | null>;

/** @param choosePath only the app window has one */
export async function runBackupAction(
  backups: Backups,
  action: BackupAction,
  choosePath?: PathChooser,
): Promise<BackupResult> {
  try {
    const backup = await perform(backups, action, choosePath);
    return { ok: true, backup, status: await backups.status() };
  } catch (cause) {
    if (cause instanceof BackupError) return { ok: false, error: cause.detail };
    throw cause;
  }
}

async function perform(
  backups: Backups,
  params: BackupAction,
  choosePath: PathChooser | undefined,
): Promise<InspectedBackup | null> {
  const withPath = async (request: PathRequest, use: (path: string) => Promise<InspectedBackup | null>) => {
    if (choosePath === undefined) throw new BackupError(errorDetail('backupNeedsDialog'));
    const path = await choosePath(request);
    return path === null ? null : use(path);
  };
  switch (params.action) {
    case 'status':
      return null;
    case 'run':
      return backups.run().then(() => null);
    case 'configure':
      // A compromised renderer must not decide where the main process writes.
      if (choosePath !== undefined && typeof params.change.folder === 'string')
        throw new BackupError(errorDetail('backupNeedsDialog'));
      return backups.configure(params.change).then(() => null);
    case 'inspect':
      return backups.inspect(params.path);
    case 'restore':
      return backups.restore(params);
    case 'save':
      return withPath({ kind: 'save', name: backupFileName(Date.now()) }, (path) =>
        backups.save(path, params),
      );
    case 'chooseFolder':
      return withPath({ kind: 'folder' }, (folder) => backups.configure({ folder }).then(() => null));
    case 'chooseFile':
      return withPath({ kind: 'backup' }, (path) => backups.inspect(path));
  }
}
