import type { Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Scope } from './schema.ts';

/**
 * Logs a change of access. The activity lists no changed records, so it holds no hashes and cannot be undone.
 * @param note the name of the person or token concerned
 * @param role the role that was granted
 */
export function logAccessEvent(
  draft: Draft,
  { at, actor }: Meta,
  action: string,
  note = '',
  role?: Scope,
): void {
  const id = String(draft.archiveLength('activity') + 1);
  draft.appendToArchive({
    archive: 'activity',
    entity: { id, at, ...actor, action, note, undoes: null, changes: [], ...(role && { role }) },
  });
}
