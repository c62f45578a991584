/**
 * The roster's state machine: a pure, deterministic function of the roster and a committed command. Expiry
 * uses log age rather than wall clocks, which may be far off.
 */
import { sameText } from '../../../shared/domain/text.ts';
import { isCopy } from '../../links/boot.ts';
import { sampled } from './presence.ts';
import {
  type Consent,
  type Departure,
  MAX_INVITATIONS,
  MAX_MEMBERS,
  type MemberRow,
  type Roster,
  type RosterAnswer,
  type RosterCommand,
  type RosterRefusal,
} from './types.ts';

const HOUR = 3_600_000;

export type RosterResult = Readonly<{ roster: Roster; answer: RosterAnswer }>;

/** Replicated state that commands need besides the roster. */
export type RosterContext = Readonly<{
  /** Log age, ms. */
  age: number;
  /** Whether the node is in the last applied Raft configuration. */
  isConfigured: (id: string) => boolean;
}>;

type Of<T extends RosterCommand['type']> = Extract<RosterCommand, { type: T }>;

/** Applies one committed command. A refusal leaves the roster unchanged. */
export function applyRoster(roster: Roster, command: RosterCommand, context: RosterContext): RosterResult {
  switch (command.type) {
    case 'roster.admit':
      return admit(roster, command, context.age);
    case 'roster.arrive':
      return arrive(roster, command);
    case 'roster.rename':
      return rename(roster, command);
    case 'roster.pin':
      return onMember(roster, command.id, (member) => ({ ...member, pinned: command.pinned }));
    case 'roster.remove':
      return remove(roster, command.id, command.why, context);
    case 'roster.replace':
      return replace(roster, command, context);
    case 'roster.invite':
      return invite(roster, command, context.age);
    case 'roster.revoke':
      return revoke(roster, command);
    case 'roster.sample':
      return sample(roster, command, context.age);
    case 'roster.succeed':
      return succeed(roster, command);
  }
}

/** Call when a configuration commits. Tombstones the leaving members that are no longer in it. */
export function configured(roster: Roster, { age, isConfigured }: RosterContext): Roster {
  return roster.members
    .filter(({ id, leaving }) => leaving !== null && !isConfigured(id))
    .reduce((now, { id }) => bury(now, id, age), roster);
}

/** Whether the ID has a tombstone. */
export function isBuried({ tombstones }: Pick<Roster, 'tombstones'>, id: string): boolean {
  return tombstones.some((tombstone) => tombstone.id === id);
}

export function memberOf({ members }: Pick<Roster, 'members'>, id: string): MemberRow | null {
  return members.find((member) => member.id === id) ?? null;
}

/** Whether the ID was ever admitted. Stays true after its removal. */
export function wasAdmitted(roster: Roster, id: string): boolean {
  return memberOf(roster, id) !== null || isBuried(roster, id);
}

/** Whether a member has been removed since the last CA rotation. */
export function needsNewAuthority({ authorities, tombstones }: Roster): boolean {
  const newest = authorities.at(-1);
  return newest !== undefined && newest.tombstones < tombstones.length;
}

export function hasExpired({ until }: Readonly<{ until: number }>, age: number): boolean {
  return age > until;
}

function admit(roster: Roster, { member, consent }: Of<'roster.admit'>, age: number): RosterResult {
  if (isBuried(roster, member.id)) return refuse(roster, { code: 'removedId', params: { id: member.id } });
  const known = memberOf(roster, member.id);
  // A retry after a lost response.
  if (known?.key === member.key) return accept(roster, member.id);
  if (known !== null) return refuse(roster, { code: 'idTaken', params: { id: member.id } });
  const holder = roster.members.find(({ key }) => key === member.key);
  if (holder !== undefined) return refuse(roster, { code: 'keyTaken', params: { name: holder.name } });
  if (roster.members.length >= MAX_MEMBERS)
    return refuse(roster, { code: 'shopFull', params: { max: MAX_MEMBERS } });
  const spent = spend(roster, consent, age);
  if ('code' in spent) return refuse(roster, spent);
  const row: MemberRow = {
    ...member,
    name: freeName(roster, member.name),
    http: null,
    admittedAt: age,
    pinned: false,
    leaving: null,
    boot: null,
  };
  return accept({ ...spent, members: [...roster.members, row] }, member.id);
}

/** Validates the consent and counts an invitation's use, cluster-wide. */
function spend(roster: Roster, consent: Consent, age: number): Roster | RosterRefusal {
  if (consent.kind === 'approval')
    return memberOf(roster, consent.by) === null
      ? { code: 'notAMember', params: { id: consent.by } }
      : roster;
  const invitation = roster.invitations.find(({ id }) => id === consent.id);
  if (invitation === undefined) return { code: 'unknownInvitation', params: {} };
  if (hasExpired(invitation, age)) return { code: 'invitationExpired', params: {} };
  if (invitation.usesLeft === 0) return { code: 'invitationUsedUp', params: {} };
  const usesLeft = invitation.usesLeft === null ? null : invitation.usesLeft - 1;
  const invitations = roster.invitations.map((one) => (one === invitation ? { ...one, usesLeft } : one));
  return { ...roster, invitations };
}

function arrive(roster: Roster, { id, boot, addresses, http }: Of<'roster.arrive'>): RosterResult {
  const member = memberOf(roster, id);
  if (member !== null && isCopy(member.boot, boot))
    return refuse(roster, { code: 'copy', params: { name: member.name } });
  return onMember(roster, id, (row) => ({ ...row, boot, addresses, http }));
}

function rename(roster: Roster, { id, name }: Of<'roster.rename'>): RosterResult {
  const holder = roster.members.find((member) => sameText(member.name, name) && member.id !== id);
  if (holder !== undefined) return refuse(roster, { code: 'nameTaken', params: { name } });
  return onMember(roster, id, (member) => ({ ...member, name }));
}

function remove(roster: Roster, id: string, why: Departure, context: RosterContext): RosterResult {
  const member = memberOf(roster, id);
  if (member === null) return refuse(roster, { code: 'notAMember', params: { id } });
  if (!roster.members.some((other) => other.id !== id && other.leaving === null))
    return refuse(roster, { code: 'lastMember', params: {} });
  const { roster: marked } = onMember(roster, id, (row) => ({ ...row, leaving: row.leaving ?? why }));
  // Users of a removed machine may know open invitations, including the one it joined with.
  const invitations = why === 'left' ? marked.invitations : [];
  return accept(configured({ ...marked, invitations }, context), id);
}

function replace(roster: Roster, { id, by }: Of<'roster.replace'>, context: RosterContext): RosterResult {
  const dead = memberOf(roster, id);
  const heir = memberOf(roster, by);
  if (dead === null || heir === null || id === by)
    return refuse(roster, { code: 'notAMember', params: { id: dead === null ? id : by } });
  const members = roster.members.map((member) => {
    if (member.id === by) return { ...member, name: dead.name, pinned: dead.pinned };
    return member.id === id ? { ...member, name: freeName(roster, dead.name) } : member;
  });
  return remove({ ...roster, members }, id, 'replaced', context);
}

function invite(roster: Roster, command: Of<'roster.invite'>, age: number): RosterResult {
  const { id, label, kind, verifier, uses, forMs } = command;
  const kept = roster.invitations.filter((one) => !hasExpired(one, age) && one.usesLeft !== 0);
  if (kept.some((one) => one.id === id)) return refuse(roster, { code: 'idTaken', params: { id } });
  if (kept.length >= MAX_INVITATIONS)
    return refuse(roster, { code: 'tooManyInvitations', params: { max: MAX_INVITATIONS } });
  const invitation = { id, label, kind, verifier, usesLeft: uses, until: age + forMs };
  return accept({ ...roster, invitations: [...kept, invitation] }, id);
}

function revoke(roster: Roster, { id }: Of<'roster.revoke'>): RosterResult {
  const invitations = roster.invitations.filter((one) => one.id !== id);
  if (invitations.length === roster.invitations.length)
    return refuse(roster, { code: 'unknownInvitation', params: {} });
  return accept({ ...roster, invitations }, id);
}

/** The sample counts for the hour of log age in which it was appended. */
function sample(roster: Roster, { online }: Of<'roster.sample'>, age: number): RosterResult {
  const hour = Math.floor(age / HOUR);
  const members = roster.members.map(({ id }) => id);
  return accept({ ...roster, presence: sampled(roster.presence, { hour, online, members }) }, String(hour));
}

/**
 * Of two concurrent rotations, the first wins. A CA created before the latest removal is refused, because the
 * removed member may have its key.
 */
function succeed(roster: Roster, command: Of<'roster.succeed'>): RosterResult {
  const { generation, certificate, tombstones } = command;
  const newest = roster.authorities.at(-1)?.generation ?? -1;
  if (generation !== newest + 1 || tombstones !== roster.tombstones.length)
    return refuse(roster, { code: 'staleAuthority', params: {} });
  const authority = { generation, certificate, tombstones };
  return accept({ ...roster, authorities: [...roster.authorities, authority] }, String(generation));
}

function bury(roster: Roster, id: string, age: number): Roster {
  const member = memberOf(roster, id);
  if (member === null) return roster;
  const { name, key, leaving } = member;
  const tombstone = { id, name, key, why: leaving ?? 'removed', at: age };
  const members = roster.members.filter((other) => other.id !== id);
  return { ...roster, members, tombstones: [...roster.tombstones, tombstone] };
}

function onMember(roster: Roster, id: string, change: (member: MemberRow) => MemberRow): RosterResult {
  if (memberOf(roster, id) === null) return refuse(roster, { code: 'notAMember', params: { id } });
  const members = roster.members.map((member) => (member.id === id ? change(member) : member));
  return accept({ ...roster, members }, id);
}

/** Appends a number if the name is taken, so that users can tell workstations apart. */
function freeName({ members }: Roster, wanted: string): string {
  const taken = (name: string) => members.some((member) => sameText(member.name, name));
  if (!taken(wanted)) return wanted;
  for (let n = 2; ; n++) {
    const suffix = ` ${n}`;
    const name = `${Array.from(wanted)
      .slice(0, 80 - suffix.length)
      .join('')
      .trimEnd()}${suffix}`;
    if (!taken(name)) return name;
  }
}

function accept(roster: Roster, id: string): RosterResult {
  return { roster, answer: { ok: true, id } };
}

function refuse(roster: Roster, refusal: RosterRefusal): RosterResult {
  return { roster, answer: { ok: false, refusal } };
}
