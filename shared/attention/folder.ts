/** The items about watched folders that cannot be read, and about their files that did not become jobs. */
import type { Health } from '../contract/health.ts';
import type { WatchedFolder } from '../domain/folder/schema.ts';
import { missingFromPlate } from '../domain/jobs/files.ts';
import { findPlate } from '../domain/parts/plates.ts';
import { plateName } from '../domain/jobs/figures.ts';
import type { LibraryFile, Shop } from '../domain/model.ts';
import { itemBase, type AttentionItem, type ItemOf, SHOP } from './item.ts';
import { returnedPlates } from '../domain/parts/returned-plates.ts';

/**
 * Why no files are imported from a folder, or null. A folder is `abandoned` once its workstation has left the
 * shop. A workstation that is only switched off has an item of its own.
 */
export function folderProblem(
  folder: WatchedFolder,
  health: Health | null,
): ItemOf<'folder'>['reason'] | null {
  const members = health?.mode === 'starting' ? [] : (health?.members ?? []);
  return members.length > 0 && !members.some(({ id }) => id === folder.id) ? 'abandoned' : folder.problem;
}

export function folderItems({ watchedFolders, files, parts }: Shop, health: Health | null): AttentionItem[] {
  // Items are keyed by id, because two workstations that watch the same network share report the same files.
  const items = new Map<string, AttentionItem>();
  const add = (item: AttentionItem) => items.set(item.id, item);
  for (const folder of watchedFolders.values()) {
    const { path } = folder;
    const problem = folderProblem(folder, health);
    if (problem !== null)
      add({
        ...itemBase('folder', 'task', SHOP),
        id: `folder/${folder.id}`,
        action: 'openSettings',
        path,
        reason: problem,
      });
    for (const { reason, ...source } of folder.rejected)
      add({
        ...itemBase('notImported', 'task', SHOP),
        id: `notImported/${source.id}`,
        action: 'dismiss',
        source,
        reason,
      });
  }
  for (const file of files.values()) if (file.unqueuedPlates.length > 0) add(unqueuedItem(file, parts));
  return [...items.values()];
}

/** Returns the item for a file's first unqueued plate, so that a person deals with one plate at a time. */
function unqueuedItem(file: LibraryFile, parts: Shop['parts']): AttentionItem {
  const [plateIndex = 1] = file.unqueuedPlates;
  const plate = findPlate(file, plateIndex);
  const { isQueued, objects } =
    returnedPlates({ parts }, file).find(({ index }) => index === plateIndex) ?? {};
  return {
    ...itemBase('notQueued', 'task', SHOP),
    id: `notQueued/${file.id}`,
    action: 'createJob',
    source: { id: file.id, name: plateName(file, plateIndex) },
    plateIndex,
    missing: plate ? missingFromPlate(plate) : [],
    ...(objects && {
      returned: {
        isQueued: isQueued === true,
        objects: objects.map(({ name, problem }) => ({ name, problem })),
      },
    }),
  };
}
