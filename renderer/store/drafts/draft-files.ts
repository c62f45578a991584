/**
 * Persists a draft's chosen file in IndexedDB, keyed by draft id. Best effort: after a failure the user only
 * has to choose the file again.
 */
import { createStore, del, delMany, get, keys, set } from 'idb-keyval';

let opened: ReturnType<typeof createStore> | null = null;
/** Throws if IndexedDB is unavailable. */
const files = () => (opened ??= createStore('printraft', 'files'));

/** A null `file` deletes the stored one. Does nothing if `draftId` is null. Never rejects. */
export async function saveDraftFile(draftId: string | null, file: File | null): Promise<void> {
  if (draftId === null) return;
  try {
    await (file === null ? del(draftId, files()) : set(draftId, file, files()));
  } catch {
    // Storage is full or unavailable. Delete the previous file so that it is not restored instead.
    await deleteDraftFiles((id) => id === draftId);
  }
}

/** Returns the file as it was when chosen, or null if it is unavailable. Never rejects. */
export async function loadDraftFile(draftId: string): Promise<File | null> {
  try {
    return (await get<File>(draftId, files())) ?? null;
  } catch {
    return null;
  }
}

/** Deletes the files whose draft id satisfies `isStale`. Never rejects. */
export async function deleteDraftFiles(isStale: (draftId: string) => boolean): Promise<void> {
  try {
    const stale = (await keys<string>(files())).filter(isStale);
    if (stale.length > 0) await delMany(stale, files());
  } catch {
    // Left for the next clean-up.
  }
}
