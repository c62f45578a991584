/** `/api/v2/folder`: watched folders. The routes of `folder.*` commands are generated. */
import { FOLDER_PATH, FolderStatus, WatchRequest } from '#shared/contract/folder.ts';
import { SERVICE_ROWS } from '#shared/contract/requests.ts';
import { byId } from '#shared/domain/text.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import { awaitConsistency } from '../consistency.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { refusalToHttpError } from './errors.ts';
import { problems, ReadQuery } from './schemas.ts';

const statusOf = (workstation: Workstation): FolderStatus => ({
  workstation: workstation.health().members.find(({ self }) => self)?.id ?? '',
  folders: [...workstation.shop.watchedFolders.values()].sort((a, b) => byId(a.id, b.id)),
});

export function registerFolder(app: ZodApp): void {
  app.get(FOLDER_PATH, {
    schema: {
      summary: 'List the watched folders, with their problems.',
      querystring: ReadQuery,
      response: { 200: FolderStatus, ...problems() },
    },
    handler: async ({ workstation, query }) => {
      await awaitConsistency(workstation, query.consistency);
      return statusOf(workstation);
    },
  });
  app.put(FOLDER_PATH, {
    config: { permission: SERVICE_ROWS.setFolder.permission },
    schema: {
      summary: 'Watch a folder on this workstation, and queue the plates that are saved there.',
      description:
        "Refused over the LAN. Replaces this workstation's watched folder, and first reads every file in the new one.",
      body: WatchRequest,
      response: { 200: FolderStatus, ...problems(422, 504) },
    },
    handler: async ({ workstation, body }) => {
      const result = await workstation.request('setFolder', body);
      if (!result.ok) throw refusalToHttpError(result.refusal);
      return statusOf(workstation);
    },
  });
}
