/** Turns users' membership changes into events for the activity log. */
import { memberOf } from './roster.ts';
import type { Roster, RosterCommand } from './types.ts';

/** `action`: the activity's action. `about`: the workstation's name or the invitation's label. */
export type Deed = Readonly<{
  action: string;
  about: string;
  /** The acting workstation, if it is not the one that submitted the command. */
  at?: string;
}>;

/** Returns null if nothing changed or the command is an automatic one. */
export function deedOf(before: Roster, after: Roster, command: RosterCommand): Deed | null {
  const [was, is] =
    'id' in command ? [memberOf(before, command.id), memberOf(after, command.id)] : [null, null];
  switch (command.type) {
    case 'roster.admit': {
      const { id } = command.member;
      const name = memberOf(after, id)?.name ?? '';
      if (memberOf(before, id) !== null) return null;
      return command.consent.kind === 'approval'
        ? { action: 'member.admit', about: name }
        : { action: 'member.join', about: name, at: name };
    }
    case 'roster.rename':
      return was === null || was.name === is?.name
        ? null
        : { action: 'member.rename', about: `${was.name} → ${command.name}` };
    case 'roster.pin':
      return was === null || was.pinned === command.pinned
        ? null
        : { action: command.pinned ? 'member.pin' : 'member.unpin', about: was.name };
    case 'roster.remove':
      return was === null || was.leaving !== null
        ? null
        : { action: command.why === 'left' ? 'member.leave' : 'member.remove', about: was.name };
    case 'roster.replace':
      return was === null ? null : { action: 'member.replace', about: was.name };
    case 'roster.invite':
      return { action: 'member.invite', about: command.label };
    case 'roster.revoke': {
      const invitation = before.invitations.find(({ id }) => id === command.id);
      return invitation === undefined ? null : { action: 'member.revoke', about: invitation.label };
    }
    case 'roster.arrive':
    case 'roster.sample':
    case 'roster.succeed':
      return null;
  }
}
