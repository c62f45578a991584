/** Handles a member's membership actions: approve, invite, rename, find, remove and leave. */
import { formatAddress } from '#shared/contract/address.ts';
import {
  type MembershipAction,
  DONE,
  type MembershipResult,
  type NewInvitation,
  membershipRefusal,
} from '#shared/contract/membership.ts';
import { membershipMessage, toMembershipMessage } from '#shared/contract/membership-messages.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import type { Address } from '../transport/types.ts';
import type { Roster, RosterAnswer, RosterCommand } from '../membership/roster/types.ts';
import { findMember } from '../membership/roster/roster.ts';

type ActionOf<A extends MembershipAction['action']> = Extract<MembershipAction, { action: A }>;

/** A new invitation and the verifier that the shop stores for it. */
export type CreatedInvitation = Readonly<{ verifier: string; invitation: NewInvitation }>;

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
  createInvitation: (kind: ActionOf<'invite'>['kind'], ttlMs: number) => CreatedInvitation;
}>;

/** Performs one action. Rejects if `submit` does. */
export async function manageMember(
  ports: MemberActionPorts,
  action: MembershipAction,
): Promise<MembershipResult> {
  switch (action.action) {
    case 'approve':
    case 'decline':
      return ports.decide(action.id, action.action === 'approve')
        ? DONE
        : membershipRefusal('noRequest', membershipMessage('noRequest'));
    case 'invite':
      return invite(ports, action);
    case 'revoke':
      return toActionResult(await ports.submit({ type: 'roster.revoke', id: action.id }));
    case 'clearWarning':
      return toActionResult(await ports.submit({ type: 'roster.clearWarning', id: action.id }));
    case 'rename':
      return toActionResult(await ports.submit({ type: 'roster.rename', id: action.id, name: action.name }));
    case 'pin':
      return toActionResult(await ports.submit({ type: 'roster.pin', id: action.id, pinned: action.pinned }));
    case 'find':
      return find(ports, action);
    case 'remove':
      return remove(ports, action.id);
    case 'replace':
      return replace(ports, action);
    case 'leave':
      return leave(ports);
    default:
      return membershipRefusal('inShop', membershipMessage('inShop'));
  }
}

async function invite(
  { createInvitation, submit }: MemberActionPorts,
  action: ActionOf<'invite'>,
): Promise<MembershipResult> {
  const { label, kind, uses, hours } = action;
  const ttlMs = Math.max(1_000, Math.round(hours * HOUR_MS));
  const { verifier, invitation } = createInvitation(kind, ttlMs);
  const { id } = invitation;
  const result = await submit({ type: 'roster.invite', id, label, kind, verifier, uses, forMs: ttlMs });
  return toActionResult(result, invitation);
}

async function find(ports: MemberActionPorts, { id, address }: ActionOf<'find'>): Promise<MembershipResult> {
  const member = findMember(ports.roster(), id);
  if (member === null) return membershipRefusal('notAMember', membershipMessage('notAMember', { id }));
  if (id === ports.self || (await ports.find(id, address))) return DONE;
  return membershipRefusal(
    'notResponding',
    membershipMessage('notResponding', { name: member.name, address: formatAddress(address) }),
  );
}

async function remove({ self, roster, submit }: MemberActionPorts, id: string): Promise<MembershipResult> {
  if (id === self) return membershipRefusal('self', membershipMessage('cannotRemoveSelf'));
  const member = findMember(roster(), id);
  if (member !== null && member.leaving !== null) return DONE;
  return toActionResult(await submit({ type: 'roster.remove', id, reason: 'removed' }));
}

async function replace(
  { self, roster, submit }: MemberActionPorts,
  { id, by }: ActionOf<'replace'>,
): Promise<MembershipResult> {
  if (id === self) return membershipRefusal('self', membershipMessage('cannotRemoveSelf'));
  // The roster rules would rename a leaving member even though they then refuse the rest.
  if (findMember(roster(), by)?.leaving)
    return membershipRefusal('notAMember', membershipMessage('notAMember', { id: by }));
  return toActionResult(await submit({ type: 'roster.replace', id, by }));
}

async function leave({ self, roster, isConnected, submit }: MemberActionPorts): Promise<MembershipResult> {
  const remaining = roster().members.filter(({ id, leaving }) => id !== self && leaving === null);
  // Leaving is irreversible and a leaving node cannot admit joiners, so it could never finish if all
  // remaining members were dead.
  if (remaining.length > 0 && !remaining.some(({ id }) => isConnected(id)))
    return membershipRefusal('noPeerOnline', membershipMessage('noPeerOnline'));
  return toActionResult(await submit({ type: 'roster.remove', id: self, reason: 'left' }));
}

function toActionResult(result: RosterAnswer, invitation: NewInvitation | null = null): MembershipResult {
  if (!result.ok) return membershipRefusal(result.refusal.code, toMembershipMessage(result.refusal));
  const { activityRange } = result;
  return { ok: true, invitation, ...(activityRange && { activityRange }) };
}
