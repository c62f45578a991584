/**
 * The roster lists the shop's members. It is replicated, changed only by log entries and included in every
 * snapshot. The schemas validate both.
 */
import { z } from 'zod';
import type { ActivityRange } from '#shared/domain/results.ts';
import { requiredLine } from '#shared/domain/text.ts';
import { EMPTY_PRESENCE, PresenceLog } from './presence.ts';

/** Size limits, so that commands cannot grow these lists without bound. */
export const MAX_MEMBERS = 100;
export const MAX_INVITATIONS = 100;
const MAX_ADDRESSES = 8;

const Id = z.string().min(1).max(64);
/** Display name. */
const Name = requiredLine(80);
/**
 * Not normalised: an initial member's name comes from the cluster file and must survive a snapshot unchanged.
 */
const StoredName = z.string().min(1).max(80);
const Fingerprint = z.string().min(16).max(64);
export const Address = z.strictObject({ host: z.string().min(1).max(255), port: z.int().min(1).max(65_535) });
const Addresses = z.array(Address).max(MAX_ADDRESSES).readonly();
/** Log age in ms. */
const Age = z.number().nonnegative();

/** One start of a member (see `transport/boot.ts`). */
const Boot = z.strictObject({ counter: z.int().nonnegative(), nonce: z.string().min(1).max(64) });
type Boot = Readonly<z.output<typeof Boot>>;

/** Why a member left the roster. */
export const Departure = z.enum(['left', 'removed', 'replaced']);
export type Departure = z.output<typeof Departure>;

export const MemberRow = z
  .strictObject({
    id: Id,
    name: StoredName,
    /** SHA-256 of the public key (SPKI), base64url. */
    key: Fingerprint,
    /** Transport addresses, most likely first. */
    addresses: Addresses,
    /** Address of the web UI and REST API on the member's own machine. */
    http: Address.nullable(),
    admittedAt: Age,
    /** A user marked the member as always on. */
    pinned: z.boolean(),
    /** Set while the member is waiting to be removed from the Raft configuration. */
    leaving: Departure.nullable(),
    /** The latest boot, or null if the member has not reported one yet. */
    boot: Boot.nullable(),
  })
  .readonly();
export type MemberRow = z.output<typeof MemberRow>;

/** A permanently revoked member ID. */
const Tombstone = z
  .strictObject({ id: Id, name: StoredName, key: Fingerprint, reason: Departure, at: Age })
  .readonly();
type Tombstone = z.output<typeof Tombstone>;

/** One of the shop's CAs. The newest issues certificates. `certificate` is base64 DER. */
const Authority = z
  .strictObject({
    generation: z.int().nonnegative(),
    certificate: z.string().min(1).max(4_096),
    /** Number of tombstones when the CA was created. Any further one triggers a rotation. */
    tombstones: z.int().nonnegative(),
  })
  .readonly();
type Authority = z.output<typeof Authority>;

/** Lets a workstation join without interactive approval. */
export const Invitation = z
  .strictObject({
    id: Id,
    /** Shown in the list of invitations. */
    label: z.string().max(80),
    kind: z.enum(['invitation', 'keyFile']),
    /** Public key that verifies the joiner's proof (see `joining/secrets.ts`). */
    verifier: z.string().min(1).max(128),
    /** How many more times the invitation can be used. Null means unlimited. */
    usesLeft: z.int().nonnegative().nullable(),
    until: Age,
  })
  .readonly();
export type Invitation = z.output<typeof Invitation>;

/** Workstation `name` held changes that the majority had lost, and exported its records to `file` on its own disk. */
export const Divergence = z
  .strictObject({ id: Id, name: StoredName, file: z.string().min(1).max(4_096) })
  .readonly();
export type Divergence = z.output<typeof Divergence>;

export const Roster = z
  .strictObject({
    /** The members, in the order in which they were admitted. */
    members: z.array(MemberRow).max(MAX_MEMBERS).readonly(),
    tombstones: z.array(Tombstone).readonly(),
    /** The shop's CAs, oldest first. */
    authorities: z.array(Authority).readonly(),
    invitations: z.array(Invitation).max(MAX_INVITATIONS).readonly(),
    /** Which members were online in each hour of log age. */
    presence: PresenceLog,
    /** Shown as warnings until a person clears them. */
    divergences: z.exactOptional(z.array(Divergence).max(MAX_MEMBERS).readonly()),
    /** The member whose turn it is to restart. */
    restartLock: z.exactOptional(z.strictObject({ id: Id, until: Age }).readonly()),
  })
  .readonly();
export type Roster = z.output<typeof Roster>;

export const EMPTY_ROSTER: Roster = {
  members: [],
  tombstones: [],
  authorities: [],
  invitations: [],
  presence: EMPTY_PRESENCE,
};

/** What authorised an admission. */
export const Consent = z.discriminatedUnion('kind', [
  /** A user approved it on member `by`. */
  z.strictObject({ kind: z.literal('approval'), by: Id }),
  z.strictObject({ kind: z.literal('invitation'), id: Id }),
]);
export type Consent = Readonly<z.output<typeof Consent>>;

/** Log commands that change the roster. Times are durations, so wall clocks play no part. */
export const RosterCommand = z.discriminatedUnion('type', [
  z.strictObject({
    type: z.literal('roster.admit'),
    member: z.strictObject({ id: Id, name: Name, key: Fingerprint, addresses: Addresses }),
    consent: Consent,
  }),
  /** A member reports its boot and addresses, at startup and whenever they change. */
  z.strictObject({
    type: z.literal('roster.register'),
    id: Id,
    boot: Boot,
    addresses: Addresses,
    http: Address.nullable(),
  }),
  z.strictObject({ type: z.literal('roster.rename'), id: Id, name: Name }),
  z.strictObject({ type: z.literal('roster.pin'), id: Id, pinned: z.boolean() }),
  z.strictObject({ type: z.literal('roster.remove'), id: Id, reason: z.enum(['left', 'removed']) }),
  /** `by` replaces a dead machine and inherits its name and pin. */
  z.strictObject({ type: z.literal('roster.replace'), id: Id, by: Id }),
  z.strictObject({
    type: z.literal('roster.invite'),
    id: Id,
    label: z.string().max(80),
    kind: z.enum(['invitation', 'keyFile']),
    verifier: z.string().min(1).max(128),
    uses: z.int().min(1).max(MAX_MEMBERS).nullable(),
    forMs: z.int().min(1_000),
  }),
  z.strictObject({ type: z.literal('roster.revoke'), id: Id }),
  z.strictObject({ type: z.literal('roster.reportDivergence'), divergence: Divergence }),
  z.strictObject({ type: z.literal('roster.clearWarning'), id: Id }),
  /** Has no effect while another member holds the lock. */
  z.strictObject({ type: z.literal('roster.lockRestart'), id: Id, forMs: z.int().min(1_000) }),
  z.strictObject({ type: z.literal('roster.unlockRestart'), id: Id }),
  /** The leader records which members are online. */
  z.strictObject({
    type: z.literal('roster.recordPresence'),
    online: z.array(Id).max(MAX_MEMBERS).readonly(),
  }),
  z.strictObject({
    type: z.literal('roster.rotateAuthority'),
    generation: z.int().positive(),
    certificate: z.string().min(1).max(4_096),
    /** Number of tombstones before the key was distributed. */
    tombstones: z.int().nonnegative(),
  }),
]);
export type RosterCommand = Readonly<z.output<typeof RosterCommand>>;

/** Every reason for refusing a roster command. */
export type RosterRefusal =
  | Readonly<{ code: 'removedId'; params: Readonly<{ id: string }> }>
  | Readonly<{ code: 'idTaken'; params: Readonly<{ id: string }> }>
  | Readonly<{ code: 'keyTaken'; params: Readonly<{ name: string }> }>
  | Readonly<{ code: 'notAMember'; params: Readonly<{ id: string }> }>
  | Readonly<{ code: 'unknownWarning'; params: Readonly<Record<string, never>> }>
  | Readonly<{ code: 'nameTaken'; params: Readonly<{ name: string }> }>
  | Readonly<{ code: 'lastMember'; params: Readonly<Record<string, never>> }>
  | Readonly<{ code: 'shopFull'; params: Readonly<{ max: number }> }>
  | Readonly<{ code: 'tooManyInvitations'; params: Readonly<{ max: number }> }>
  | Readonly<{ code: 'unknownInvitation'; params: Readonly<Record<string, never>> }>
  | Readonly<{ code: 'invitationExpired'; params: Readonly<Record<string, never>> }>
  | Readonly<{ code: 'invitationUsedUp'; params: Readonly<Record<string, never>> }>
  | Readonly<{ code: 'staleAuthority'; params: Readonly<Record<string, never>> }>;

export type RosterAnswer =
  | Readonly<{ ok: true; id: string; activityRange?: ActivityRange }>
  | Readonly<{ ok: false; refusal: RosterRefusal }>;
