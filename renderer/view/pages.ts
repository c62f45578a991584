/** Merges archive pages into one list, newest first. */
import type { PageOf } from '../../shared/contract/protocol.ts';

/** Appends an older page. */
export function withOlder<R>(shown: PageOf<R>, older: PageOf<R>): PageOf<R> {
  return { ...shown, records: [...shown.records, ...older.records], next: older.next };
}

/**
 * Prepends new records. Returns only the newest page if merging could leave a gap or the archive was
 * replaced.
 */
export function withNewest<R>(shown: PageOf<R> | null, newest: PageOf<R>): PageOf<R> {
  const fresh = newest.length - (shown?.length ?? 0);
  if (shown === null || fresh < 0 || fresh >= newest.records.length) return newest;
  if (fresh === 0) return shown;
  const records = [...newest.records.slice(0, fresh), ...shown.records];
  return { records, next: shown.next, length: newest.length };
}
