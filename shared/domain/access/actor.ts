/** Checks what the sender of a command may do, and logs changes to who has access. */
import type { Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Scope } from './schema.ts';
import { settingsOf } from '../settings/schema.ts';
import { can, OWNER, type Permission, principalId, usesV1 } from './permissions.ts';
import type { Id } from '../text.ts';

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

export const actorCan = (draft: Draft, { actor }: Meta, permission: Permission): boolean =>
  can(draft.access, actor.principal ?? OWNER, permission);

export const isFromV1 = ({ actor }: Meta): boolean => usesV1(actor.principal ?? OWNER);

/** The printer that the actor's Spoolman token names, or null. */
export const printerOfToken = (draft: Draft, { actor }: Meta): Id | null =>
  draft.access.tokens.get(principalId(actor.principal ?? OWNER))?.printer ?? null;

/**
 * Whether the jobs that the actor creates or edits must wait for approval. The `/api/v1` API has no concept
 * of approval, so an anonymous client's jobs never wait.
 */
export const needsApproval = (draft: Draft, meta: Meta): boolean =>
  settingsOf(draft.access).approvalRequired &&
  meta.actor.principal?.kind !== 'v1' &&
  !actorCan(draft, meta, 'jobs.approve');
