/** Turns users' membership changes into events for the activity log. */
import { findMember } from './roster.ts';
import type { Roster, RosterCommand } from './types.ts';

/** `action`: the activity's action. `about`: the workstation's name or the invitation's label. */
export type MembershipAuditEvent = Readonly<{
  action: string;
  about: string;
  /** The acting workstation, if it is not the one that submitted the command. */
  at?: string;
}>;

/** Returns null if nothing changed or the command is an automatic one. */
export function toAuditEvent(
  before: Roster,
  after: Roster,
  command: RosterCommand,
): MembershipAuditEvent | null {
  const previous = 'id' in command ? findMember(before, command.id) : null;
  const current = 'id' in command ? findMember(after, command.id) : null;
  switch (command.type) {
    case 'roster.admit': {
      const { id } = command.member;
      const name = findMember(after, id)?.name ?? '';
      if (findMember(before, id) !== null) return null;
      return command.consent.kind === 'approval'
        ? { action: 'member.admit', about: name }
        : { action: 'member.join', about: name, at: name };
    }
    case 'roster.rename':
      return previous === null || previous.name === current?.name
        ? null
        : { action: 'member.rename', about: `${previous.name} → ${command.name}` };
    case 'roster.pin':
      return previous === null || previous.pinned === command.pinned
        ? null
        : { action: command.pinned ? 'member.pin' : 'member.unpin', about: previous.name };
    case 'roster.remove':
      return previous === null || previous.leaving !== null
        ? null
        : { action: command.reason === 'left' ? 'member.leave' : 'member.remove', about: previous.name };
    case 'roster.replace':
      return previous === null ? null : { action: 'member.replace', about: previous.name };
    case 'roster.invite':
      return { action: 'member.invite', about: command.label };
    case 'roster.revoke': {
      const invitation = before.invitations.find(({ id }) => id === command.id);
      return invitation === undefined ? null : { action: 'member.revoke', about: invitation.label };
    }
    case 'roster.clearWarning': {
      const cleared = before.divergences?.find(({ id }) => id === command.id);
      return cleared === undefined ? null : { action: 'member.clearWarning', about: cleared.name };
    }
    case 'roster.reportDivergence':
    case 'roster.register':
    case 'roster.recordPresence':
    case 'roster.lockRestart':
    case 'roster.unlockRestart':
    case 'roster.rotateAuthority':
      return null;
  }
}
