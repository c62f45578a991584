/** The undo command covers only records, so a membership change is undone by sending its inverse. */
import type { Member } from '#shared/contract/health.ts';
import {
  type MembershipAction,
  type MembershipResult,
  type MembershipRefusal,
  membershipRefusal,
} from '#shared/contract/membership.ts';
import { membershipMessage } from '#shared/contract/membership-messages.ts';
import type { MemberChange } from '../undo/undo-store.ts';

export type Members = readonly Pick<Member, 'id' | 'name' | 'pinned'>[];

/**
 * Returns the inverse action, or null if there is none.
 * @param members the members before the action
 */
export function inverseAction(
  action: MembershipAction,
  answer: MembershipResult,
  members: Members,
): MembershipAction | null {
  if (action.action === 'invite')
    return answer.ok && answer.invitation !== null ? { action: 'revoke', id: answer.invitation.id } : null;
  if (action.action !== 'rename' && action.action !== 'pin') return null;
  const member = members.find(({ id }) => id === action.id);
  if (member === undefined) return null;
  const { id, name, pinned } = member;
  return action.action === 'rename' ? { action: 'rename', id, name } : { action: 'pin', id, pinned };
}

/** Returns the action that undoes the change now, or a refusal. A later rename is never overwritten. */
export function resolveUndoAction(
  { activity, sent, inverse }: MemberChange,
  members: Members,
): MembershipAction | MembershipRefusal {
  if (inverse === null) return membershipRefusal('notUndoable', membershipMessage('notUndoable'));
  if (sent.action !== 'rename' && sent.action !== 'pin') return inverse;
  const currentName = members.find(({ id }) => id === sent.id)?.name;
  if (currentName === undefined) {
    const name = sent.action === 'rename' ? sent.name : activity.note;
    return membershipRefusal('notAMember', membershipMessage('notAMember', { id: name }));
  }
  if (sent.action === 'pin' || currentName === sent.name) return inverse;
  return membershipRefusal('renamedSince', membershipMessage('renamedSince', { name: currentName }));
}
