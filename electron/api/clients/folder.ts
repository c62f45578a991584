/** Handles the client protocol's `watchFolder` request. */
import { WatchRequest } from '#shared/contract/folder.ts';
import { accept, refuse } from '#shared/domain/handler.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import type { Workstation } from '../workstation-interface.ts';
import type { PathChooser } from './backups.ts';

/**
 * Accepts with an empty id if the dialog was cancelled.
 * @param choosePath only the app window has one. Its `typed` path is ignored, so that a compromised renderer cannot decide
 * what the main process reads.
 */
export async function chooseWatchedFolder(
  workstation: Pick<Workstation, 'request'>,
  typed: string | undefined,
  choosePath?: PathChooser,
): Promise<CommandResult> {
  const path = choosePath ? await choosePath({ kind: 'folder' }) : typed;
  if (path === null) return accept('');
  const request = WatchRequest.safeParse({ path }).data;
  return request
    ? workstation.request('setFolder', request)
    : refuse({ code: 'badFolder', params: { problem: 'relative' } });
}
