/**
 * Persists a draft's chosen file in IndexedDB, keyed by draft id. Best effort: after a failure the user only
 * has to choose the file again.
 */
import { createStore, delMany, get, keys, set } from 'idb-keyval';

let opened: ReturnType<typeof createStore> | null = null;
/** Throws if IndexedDB is unavailable. */
const files = () => (opened ??= createStore('printraft', 'files'));

/** Does nothing if `draftId` is null. Never rejects. */
export async function keepFile(draft: string | null, file: File): Promise<void> {
  if (draft === null) return;
  try {
    await set(draft, file, files());
  } catch {
    // Storage is full or unavailable. Delete the previous file so that it is not restored instead.
    await dropFiles((id) => id === draft);
  }
}

/** Returns the file as it was when chosen, or null if it is unavailable. Never rejects. */
export async function keptFile(draft: string): Promise<File | null> {
  try {
    return (await get<File>(draft, files())) ?? null;
  } catch {
    return null;
  }
}

/** Deletes the files whose draft id satisfies `isStale`. Never rejects. */
export async function dropFiles(isGone: (draft: string) => boolean): Promise<void> {
  try {
    const gone = (await keys<string>(files())).filter(isGone);
    if (gone.length > 0) await delMany(gone, files());
  } catch {
    // Left for the next clean-up.
  }
}
