/** Choosing a workstation's watched folder. It needs `settings.manage`, and is refused over the LAN. */
import { z } from 'zod';
import { SHAPES } from '../domain/entities.ts';
import { FolderPath } from '../domain/folder/schema.ts';

/** `GET` returns `FolderStatus`. `PUT` takes a `WatchRequest` and returns the same. */
export const FOLDER_PATH = '/api/v2/folder';

export const WatchRequest = z.strictObject({
  path: FolderPath.meta({ description: 'An absolute path on this workstation.' }),
  includeExisting: z.boolean().optional().meta({ description: 'Also queues the files that are there now.' }),
});
export type WatchRequest = z.output<typeof WatchRequest>;

export const FolderStatus = z.object({
  workstation: z.string().meta({ description: 'The ID of the workstation that answers.' }),
  folders: z
    .array(z.object(SHAPES.watchedFolders))
    .meta({ description: 'The watched folders of all workstations.' }),
});
export type FolderStatus = z.output<typeof FolderStatus>;
