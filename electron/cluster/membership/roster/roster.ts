/**
 * The roster's state machine: a pure, deterministic function of the roster and a committed command. Expiry
 * uses log age rather than wall clocks, which may be far off.
 */
import { sameText } from '#shared/domain/text.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { addSample } from './presence.ts';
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

export type RosterResult = Readonly<{ roster: Roster; answer: RosterAnswer }>;

/** Replicated state that commands need besides the roster. */
export type RosterContext = Readonly<{
  /** Log age, ms. */
  age: number;
  /** Whether the node is in the last applied Raft configuration. */
  isConfigured: (id: string) => boolean;
}>;

type CommandOf<T extends RosterCommand['type']> = Extract<RosterCommand, { type: T }>;

/** Applies one committed command. A refusal leaves the roster unchanged. */
export function applyRoster(roster: Roster, command: RosterCommand, context: RosterContext): RosterResult {
  switch (command.type) {
    case 'roster.admit':
      return admit(roster, command, context.age);
    case 'roster.register':
      return arrive(roster, command);
    case 'roster.rename':
      return rename(roster, command);
    case 'roster.pin':
      return updateMember(roster, command.id, (member) => ({ ...member, pinned: command.pinned }));
    case 'roster.remove':
      return remove(roster, command.id, command.reason, context);
    case 'roster.replace':
      return replace(roster, command, context);
    case 'roster.invite':
      return invite(roster, command, context.age);
    case 'roster.revoke':
      return revoke(roster, command);
    case 'roster.reportDivergence':
      return diverge(roster, command);
    case 'roster.clearWarning':
      return clearWarning(roster, command);
    case 'roster.lockRestart':
      return lockRestart(roster, command, context.age);
    case 'roster.unlockRestart':
      return unlockRestart(roster, command);
    case 'roster.recordPresence':
      return sample(roster, command, context.age);
    case 'roster.rotateAuthority':
      return rotateCa(roster, command);
  }
}

/** Call when a configuration commits. Tombstones the leaving members that are no longer in it. */
export function applyConfiguration(roster: Roster, { age, isConfigured }: RosterContext): Roster {
  return roster.members
    .filter(({ id, leaving }) => leaving !== null && !isConfigured(id))
    .reduce((current, { id }) => addTombstone(current, id, age), roster);
}

/** Whether the ID has a tombstone. */
export function isRevoked({ tombstones }: Pick<Roster, 'tombstones'>, id: string): boolean {
  return tombstones.some((tombstone) => tombstone.id === id);
}

export function findMember({ members }: Pick<Roster, 'members'>, id: string): MemberRow | null {
  return members.find((member) => member.id === id) ?? null;
}

/** Whether the ID was ever admitted. Stays true after its removal. */
export function wasAdmitted(roster: Roster, id: string): boolean {
  return findMember(roster, id) !== null || isRevoked(roster, id);
}

/** Whether a member has been removed since the last CA rotation. */
export function needsCaRotation({ authorities, tombstones }: Roster): boolean {
  const newest = authorities.at(-1);
  return newest !== undefined && newest.tombstones < tombstones.length;
}

export function hasExpired({ until }: Readonly<{ until: number }>, age: number): boolean {
  return age > until;
}

/** The holder of the restart lock, unless the lock has expired or the member was removed. */
export function restartingMember(roster: Roster, age: number): MemberRow | null {
  const lock = roster.restartLock;
  return lock === undefined || hasExpired(lock, age) ? null : findMember(roster, lock.id);
}

function admit(roster: Roster, { member, consent }: CommandOf<'roster.admit'>, age: number): RosterResult {
  if (isRevoked(roster, member.id)) return refuse(roster, { code: 'removedId', params: { id: member.id } });
  const existing = findMember(roster, member.id);
  // A retry after a lost response.
  if (existing?.key === member.key) return accept(roster, member.id);
  if (existing !== null) return refuse(roster, { code: 'idTaken', params: { id: member.id } });
  const holder = roster.members.find(({ key }) => key === member.key);
  if (holder !== undefined) return refuse(roster, { code: 'keyTaken', params: { name: holder.name } });
  if (roster.members.length >= MAX_MEMBERS)
    return refuse(roster, { code: 'shopFull', params: { max: MAX_MEMBERS } });
  const redeemed = redeemConsent(roster, consent, age);
  if ('code' in redeemed) return refuse(roster, redeemed);
  const row: MemberRow = {
    ...member,
    name: uniqueName(roster, member.name),
    http: null,
    admittedAt: age,
    pinned: false,
    leaving: null,
    boot: null,
  };
  return accept({ ...redeemed, members: [...roster.members, row] }, member.id);
}

/** Validates the consent and counts an invitation's use, cluster-wide. */
function redeemConsent(roster: Roster, consent: Consent, age: number): Roster | RosterRefusal {
  if (consent.kind === 'approval')
    return findMember(roster, consent.by) === null
      ? { code: 'notAMember', params: { id: consent.by } }
      : roster;
  const invitation = roster.invitations.find(({ id }) => id === consent.id);
  if (invitation === undefined) return { code: 'unknownInvitation', params: {} };
  if (hasExpired(invitation, age)) return { code: 'invitationExpired', params: {} };
  if (invitation.usesLeft === 0) return { code: 'invitationUsedUp', params: {} };
  const usesLeft = invitation.usesLeft === null ? null : invitation.usesLeft - 1;
  const invitations = roster.invitations.map((entry) =>
    entry === invitation ? { ...entry, usesLeft } : entry,
  );
  return { ...roster, invitations };
}

function arrive(roster: Roster, { id, boot, addresses, http }: CommandOf<'roster.register'>): RosterResult {
  return updateMember(roster, id, (row) => ({ ...row, boot, addresses, http }));
}

function rename(roster: Roster, { id, name }: CommandOf<'roster.rename'>): RosterResult {
  const holder = roster.members.find((member) => sameText(member.name, name) && member.id !== id);
  if (holder !== undefined) return refuse(roster, { code: 'nameTaken', params: { name } });
  return updateMember(roster, id, (member) => ({ ...member, name }));
}

function remove(roster: Roster, id: string, reason: Departure, context: RosterContext): RosterResult {
  const member = findMember(roster, id);
  if (member === null) return refuse(roster, { code: 'notAMember', params: { id } });
  if (!roster.members.some((other) => other.id !== id && other.leaving === null))
    return refuse(roster, { code: 'lastMember', params: {} });
  const { roster: marked } = updateMember(roster, id, (row) => ({ ...row, leaving: row.leaving ?? reason }));
  // Users of a removed machine may know open invitations, including the one it joined with.
  const invitations = reason === 'left' ? marked.invitations : [];
  return accept(applyConfiguration({ ...marked, invitations }, context), id);
}

function replace(
  roster: Roster,
  { id, by }: CommandOf<'roster.replace'>,
  context: RosterContext,
): RosterResult {
  const replaced = findMember(roster, id);
  const replacement = findMember(roster, by);
  if (replaced === null || replacement === null || id === by)
    return refuse(roster, { code: 'notAMember', params: { id: replaced === null ? id : by } });
  const members = roster.members.map((member) => {
    if (member.id === by) return { ...member, name: replaced.name, pinned: replaced.pinned };
    return member.id === id ? { ...member, name: uniqueName(roster, replaced.name) } : member;
  });
  return remove({ ...roster, members }, id, 'replaced', context);
}

function invite(roster: Roster, command: CommandOf<'roster.invite'>, age: number): RosterResult {
  const { id, label, kind, verifier, uses, forMs } = command;
  const active = roster.invitations.filter((entry) => !hasExpired(entry, age) && entry.usesLeft !== 0);
  if (active.some((entry) => entry.id === id)) return refuse(roster, { code: 'idTaken', params: { id } });
  if (active.length >= MAX_INVITATIONS)
    return refuse(roster, { code: 'tooManyInvitations', params: { max: MAX_INVITATIONS } });
  const invitation = { id, label, kind, verifier, usesLeft: uses, until: age + forMs };
  return accept({ ...roster, invitations: [...active, invitation] }, id);
}

function revoke(roster: Roster, { id }: CommandOf<'roster.revoke'>): RosterResult {
  const invitations = roster.invitations.filter((entry) => entry.id !== id);
  if (invitations.length === roster.invitations.length)
    return refuse(roster, { code: 'unknownInvitation', params: {} });
  return accept({ ...roster, invitations }, id);
}

function diverge(roster: Roster, { divergence }: CommandOf<'roster.reportDivergence'>): RosterResult {
  const others = (roster.divergences ?? []).filter(({ id }) => id !== divergence.id);
  return accept({ ...roster, divergences: [...others, divergence].slice(-MAX_MEMBERS) }, divergence.id);
}

function clearWarning(roster: Roster, { id }: CommandOf<'roster.clearWarning'>): RosterResult {
  const { divergences = [] } = roster;
  const remaining = divergences.filter((divergence) => divergence.id !== id);
  if (remaining.length === divergences.length) return refuse(roster, { code: 'unknownWarning', params: {} });
  return accept({ ...roster, divergences: remaining }, id);
}

function lockRestart(
  roster: Roster,
  { id, forMs }: CommandOf<'roster.lockRestart'>,
  age: number,
): RosterResult {
  const holder = restartingMember(roster, age)?.id ?? id;
  return accept(holder === id ? { ...roster, restartLock: { id, until: age + forMs } } : roster, holder);
}

function unlockRestart(roster: Roster, { id }: CommandOf<'roster.unlockRestart'>): RosterResult {
  const { restartLock, ...unlocked } = roster;
  return accept(restartLock?.id === id ? unlocked : roster, id);
}

/** The sample counts for the hour of log age in which it was appended. */
function sample(roster: Roster, { online }: CommandOf<'roster.recordPresence'>, age: number): RosterResult {
  const hour = Math.floor(age / HOUR_MS);
  const members = roster.members.map(({ id }) => id);
  return accept({ ...roster, presence: addSample(roster.presence, { hour, online, members }) }, String(hour));
}

/**
 * Of two concurrent rotations, the first wins. A CA created before the latest removal is refused, because the
 * removed member may have its key.
 */
function rotateCa(roster: Roster, command: CommandOf<'roster.rotateAuthority'>): RosterResult {
  const { generation, certificate, tombstones } = command;
  const newest = roster.authorities.at(-1)?.generation ?? -1;
  if (generation !== newest + 1 || tombstones !== roster.tombstones.length)
    return refuse(roster, { code: 'staleAuthority', params: {} });
  const authority = { generation, certificate, tombstones };
  return accept({ ...roster, authorities: [...roster.authorities, authority] }, String(generation));
}

function addTombstone(roster: Roster, id: string, age: number): Roster {
  const member = findMember(roster, id);
  if (member === null) return roster;
  const { name, key, leaving } = member;
  const tombstone = { id, name, key, reason: leaving ?? 'removed', at: age };
  const members = roster.members.filter((other) => other.id !== id);
  return { ...roster, members, tombstones: [...roster.tombstones, tombstone] };
}

function updateMember(roster: Roster, id: string, change: (member: MemberRow) => MemberRow): RosterResult {
  if (findMember(roster, id) === null) return refuse(roster, { code: 'notAMember', params: { id } });
  const members = roster.members.map((member) => (member.id === id ? change(member) : member));
  return accept({ ...roster, members }, id);
}

/** Appends a number if the name is taken, so that users can tell workstations apart. */
function uniqueName({ members }: Roster, requested: string): string {
  const taken = (name: string) => members.some((member) => sameText(member.name, name));
  if (!taken(requested)) return requested;
  for (let n = 2; ; n++) {
    const suffix = ` ${n}`;
    const name = `${Array.from(requested)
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
