/** Merges archive pages into one list, newest first. */
import type { PageOf } from '#shared/contract/protocol.ts';

/** Appends an older page. */
export function withOlder<R>(loaded: PageOf<R>, older: PageOf<R>): PageOf<R> {
  return { ...loaded, records: [...loaded.records, ...older.records], next: older.next };
}

/**
 * Prepends new records. Returns only the newest page if merging could leave a gap or the archive was
 * replaced.
 */
export function withNewest<R>(loaded: PageOf<R> | null, newest: PageOf<R>): PageOf<R> {
  const added = newest.length - (loaded?.length ?? 0);
  if (loaded === null || added < 0 || added >= newest.records.length) return newest;
  if (added === 0) return loaded;
  const records = [...newest.records.slice(0, added), ...loaded.records];
  return { records, next: loaded.next, length: newest.length };
}
