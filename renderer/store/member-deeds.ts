/**
 * Maps membership actions to their activities and inverses. The undo command covers only records, so a
 * membership change is undone by sending its inverse.
 */
import type { Member } from '../../shared/contract/health.ts';
import { type Action, type Managed, type Refused, refusedBy } from '../../shared/contract/membership.ts';
import { memberSaid } from '../../shared/contract/membership-words.ts';
import type { Activity } from '../../shared/domain/model.ts';
import type { MemberDeed } from './done.ts';

export type Members = readonly Pick<Member, 'id' | 'name' | 'pinned'>[];

const nameOf = (id: string, members: Members): string | undefined =>
  members.find((member) => member.id === id)?.name;

/**
 * Returns a predicate for the activity that `action` records, or null if the action gets no toast.
 * @param members the members before the action
 */
export function filedFor(action: Action, members: Members): ((activity: Activity) => boolean) | null {
  const is = (kind: string, isNoted: (note: string) => boolean) => (activity: Activity) =>
    activity.action === `member.${kind}` && isNoted(activity.note);
  switch (action.action) {
    case 'rename':
      return is('rename', (note) => note.endsWith(` → ${action.name}`));
    case 'pin':
      return is(action.pinned ? 'pin' : 'unpin', (note) => note === nameOf(action.id, members));
    case 'remove':
    case 'replace':
      return is(action.action, (note) => note === nameOf(action.id, members));
    case 'invite':
      return is('invite', (note) => note === action.label);
    case 'revoke':
      return is('revoke', () => true);
    default:
      return null;
  }
}

/**
 * Returns the inverse action, or null if there is none.
 * @param members the members before the action
 */
export function opposite(action: Action, answer: Managed, members: Members): Action | null {
  if (action.action === 'invite')
    return answer.ok && answer.invitation !== null ? { action: 'revoke', id: answer.invitation.id } : null;
  if (action.action !== 'rename' && action.action !== 'pin') return null;
  const member = members.find(({ id }) => id === action.id);
  if (member === undefined) return null;
  const { id, name, pinned } = member;
  return action.action === 'rename' ? { action: 'rename', id, name } : { action: 'pin', id, pinned };
}

/** Returns the action that undoes the change now, or a refusal. A later rename is never overwritten. */
export function wayBack({ filed, sent, back }: MemberDeed, members: Members): Action | Refused {
  if (back === null) return refusedBy('notUndoable', memberSaid('notUndoable'));
  if (sent.action !== 'rename' && sent.action !== 'pin') return back;
  const now = nameOf(sent.id, members);
  if (now === undefined) {
    const name = sent.action === 'rename' ? sent.name : filed.note;
    return refusedBy('notAMember', memberSaid('notAMember', { id: name }));
  }
  if (sent.action === 'pin' || now === sent.name) return back;
  return refusedBy('renamedSince', memberSaid('renamedSince', { name: now }));
}
