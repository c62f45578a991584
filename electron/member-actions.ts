/** Handles a member's membership actions: approve, invite, rename, find, remove and leave. */
import { formatAddress } from '../shared/contract/address.ts';
import {
  type Action,
  DONE,
  type Managed,
  type NewInvitation,
  refusedBy,
} from '../shared/contract/membership.ts';
import { memberSaid, saidOf } from '../shared/contract/membership-words.ts';
import type { Address } from './links/types.ts';
import type { Roster, RosterAnswer, RosterCommand } from './membership/roster/types.ts';
import { memberOf } from './membership/roster/roster.ts';

type Of<A extends Action['action']> = Extract<Action, { action: A }>;

/** A new invitation and the verifier that the shop stores for it. */
export type Drawn = Readonly<{ verifier: string; shown: NewInvitation }>;

export type MemberActionPorts = Readonly<{
  self: string;
  roster: () => Roster;
  /** Whether the member is online and can receive the log. */
  isConnected: (id: string) => boolean;
  /** Resolves true if the member responds at `address`. */
  find: (id: string, address: Address) => Promise<boolean>;
  /** Commits a roster command. Rejects with Unavailable or UnknownOutcome. */
  submit: (command: RosterCommand) => Promise<RosterAnswer>;
  /** Returns false if the request no longer exists. */
  decide: (request: string, approved: boolean) => boolean;
  /** @param forMs the invitation's lifetime */
  draw: (kind: Of<'invite'>['kind'], forMs: number) => Drawn;
}>;

/** Performs one action. Rejects if `submit` does. */
export async function manageMember(ports: MemberActionPorts, action: Action): Promise<Managed> {
  switch (action.action) {
    case 'approve':
    case 'decline':
      return ports.decide(action.id, action.action === 'approve')
        ? DONE
        : refusedBy('noRequest', memberSaid('noRequest'));
    case 'invite':
      return invite(ports, action);
    case 'revoke':
      return told(await ports.submit({ type: 'roster.revoke', id: action.id }));
    case 'rename':
      return told(await ports.submit({ type: 'roster.rename', id: action.id, name: action.name }));
    case 'pin':
      return told(await ports.submit({ type: 'roster.pin', id: action.id, pinned: action.pinned }));
    case 'find':
      return find(ports, action);
    case 'remove':
      return remove(ports, action.id);
    case 'replace':
      return replace(ports, action);
    case 'leave':
      return leave(ports);
    case 'found':
    case 'join':
    case 'joinAt':
    case 'joinWith':
    case 'confirm':
    case 'cancel':
    case 'startOver':
      return refusedBy('inShop', memberSaid('inShop'));
  }
}

async function invite({ draw, submit }: MemberActionPorts, action: Of<'invite'>): Promise<Managed> {
  const { label, kind, uses, hours } = action;
  const forMs = Math.max(1_000, Math.round(hours * 3_600_000));
  const { verifier, shown } = draw(kind, forMs);
  const { id } = shown;
  const answer = await submit({ type: 'roster.invite', id, label, kind, verifier, uses, forMs });
  return answer.ok ? { ok: true, invitation: shown } : told(answer);
}

async function find(ports: MemberActionPorts, { id, address }: Of<'find'>): Promise<Managed> {
  const member = memberOf(ports.roster(), id);
  if (member === null) return refusedBy('notAMember', memberSaid('notAMember', { id }));
  if (id === ports.self || (await ports.find(id, address))) return DONE;
  return refusedBy(
    'notThere',
    memberSaid('notThere', { name: member.name, address: formatAddress(address) }),
  );
}

async function remove({ self, roster, submit }: MemberActionPorts, id: string): Promise<Managed> {
  if (id === self) return refusedBy('self', memberSaid('itself'));
  const member = memberOf(roster(), id);
  if (member !== null && member.leaving !== null) return DONE;
  return told(await submit({ type: 'roster.remove', id, why: 'removed' }));
}

async function replace(
  { self, roster, submit }: MemberActionPorts,
  { id, by }: Of<'replace'>,
): Promise<Managed> {
  if (id === self) return refusedBy('self', memberSaid('itself'));
  // The roster rules would rename a leaving member even though they then refuse the rest.
  if (memberOf(roster(), by)?.leaving) return refusedBy('notAMember', memberSaid('notAMember', { id: by }));
  return told(await submit({ type: 'roster.replace', id, by }));
}

async function leave({ self, roster, isConnected, submit }: MemberActionPorts): Promise<Managed> {
  const staying = roster().members.filter(({ id, leaving }) => id !== self && leaving === null);
  // Leaving is irreversible and a leaving node cannot admit joiners, so it could never finish if all
  // remaining members were dead.
  if (staying.length > 0 && !staying.some(({ id }) => isConnected(id)))
    return refusedBy('nobodyOn', memberSaid('nobodyOn'));
  return told(await submit({ type: 'roster.remove', id: self, why: 'left' }));
}

function told(answer: RosterAnswer): Managed {
  return answer.ok ? DONE : refusedBy(answer.refusal.code, saidOf(answer.refusal));
}
