/** Lets the user choose where backups go or come from, and the slicer. The renderer cannot name a place to write to. */
import { existsSync } from 'node:fs';
import { errorDetail } from '#shared/contract/system-errors.ts';
import { BackupError } from '../api/backups-interface.ts';
import type { PathChooser } from '../api/clients/backups.ts';

/** Shows one dialog at a time, and only while the window is visible. */
export function createPathChooser(prompt: PathChooser, isVisible: () => boolean): PathChooser {
  let busy = false;
  return async (request) => {
    if (busy || !isVisible()) return null;
    busy = true;
    const chosen = await prompt(request).finally(() => (busy = false));
    if (chosen === null || request.kind !== 'save' || /\.zip$/i.test(chosen)) return chosen;
    // The dialog did not ask about replacing this name.
    const path = `${chosen}.zip`;
    if (existsSync(path)) throw new BackupError(errorDetail('backupExists', { path }));
    return path;
  };
}
