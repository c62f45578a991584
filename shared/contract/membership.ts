/**
 * The membership API used by the UI and CLI: the state included in health reports, the actions and their
 * results.
 */
import { z } from 'zod';
import { Id, line, requiredLine } from '../domain/text.ts';
import { OptionalMessageCode } from './message-code.ts';
import type { MembershipMessage } from './membership-messages.ts';

const Address = z.object({ host: z.string().trim().min(1).max(255), port: z.int().min(1).max(65_535) });

/** A pending join request, as shown on the workstation that received it. */
export const JoinRequest = z.object({
  id: z.string(),
  /** The name that the joiner chose. */
  name: z.string(),
  host: z.string(),
  /** Six-digit verification code. If the two screens differ, there is a man in the middle. */
  digits: z.string(),
});
export type JoinRequest = z.infer<typeof JoinRequest>;

export const OpenInvitation = z.object({
  id: z.string(),
  label: z.string(),
  kind: z.enum(['invitation', 'keyFile']),
  /** How often the invitation can still be used. Null means unlimited. */
  usesLeft: z.number().nullable(),
  /** Milliseconds until the invitation expires. */
  leftMs: z.number(),
});
export type OpenInvitation = z.infer<typeof OpenInvitation>;

/** Schema for `MembershipMessage`. */
const Message = z.object({ message: z.string(), reason: OptionalMessageCode });

/** Included in the health report of a shop member. */
export const Membership = z.object({
  requests: z.array(JoinRequest),
  invitations: z.array(OpenInvitation),
  /** Recent and blocked voter changes with their reasons, newest first. */
  reasons: z.array(Message),
});
export type Membership = z.infer<typeof Membership>;

/** A shop discovered on the LAN. Unauthenticated, so only a hint. */
export const DiscoveredShop = z.object({
  clusterId: z.string(),
  shop: z.string(),
  workstations: z.array(z.object({ name: z.string(), address: Address })),
});
export type DiscoveredShop = z.infer<typeof DiscoveredShop>;

/** This workstation's progress in joining a shop. */
export const JoinProgress = z.discriminatedUnion('phase', [
  z.object({ phase: z.literal('idle') }),
  z.object({ phase: z.literal('connecting'), ...Message.shape }),
  /** Both sides display the code. The member approves it and the joiner confirms it. */
  z.object({
    phase: z.literal('compare'),
    shop: z.string(),
    /** The member that displays the same code. */
    member: z.string(),
    digits: z.string(),
    confirmed: z.boolean(),
  }),
  z.object({ phase: z.literal('failed'), ...Message.shape }),
]);
export type JoinProgress = z.infer<typeof JoinProgress>;

/** Included in the health report of a workstation that is not in a shop. */
export const UnjoinedState = z.object({
  /** The default name for this workstation. */
  name: z.string(),
  shops: z.array(DiscoveredShop),
  joining: JoinProgress,
  /** The shop that this workstation used to belong to, if any. */
  former: z.object({ shop: z.string(), ...Message.shape }).nullable(),
});
export type UnjoinedState = z.infer<typeof UnjoinedState>;

const Name = requiredLine(80);
/** Says who a new invitation is for. Labels already in the log are not revalidated. */
export const InvitationLabel = line(80);
/** An invitation's lifetime in hours, at most six months. */
const Hours = z
  .number()
  .positive()
  .max(24 * 183);

/** Membership actions available to a user. This validates only their shape; the shop checks the rest. */
export const MembershipAction = z.discriminatedUnion('action', [
  // Before joining a shop.
  z.object({ action: z.literal('create'), shop: Name, name: Name }),
  /** Joins by verification code, either a discovered shop (`join`) or one at a given address (`joinAt`). */
  z.object({ action: z.literal('join'), name: Name, clusterId: z.string().max(64) }),
  z.object({ action: z.literal('joinAt'), name: Name, address: Address }),
  z.object({ action: z.literal('joinWith'), name: Name, invitation: z.string().max(4_096) }),
  /** Confirms that both screens show the same code. */
  z.object({ action: z.literal('confirm') }),
  z.object({ action: z.literal('cancel') }),
  // As a member.
  z.object({ action: z.literal('approve'), id: Id }),
  z.object({ action: z.literal('decline'), id: Id }),
  z.object({
    action: z.literal('invite'),
    label: InvitationLabel,
    kind: z.enum(['invitation', 'keyFile']),
    /** How often the invitation can be used. Null means unlimited. */
    uses: z.int().min(1).max(100).nullable(),
    hours: Hours,
  }),
  z.object({ action: z.literal('revoke'), id: Id }),
  /** Clears a `diverged` warning on every workstation. The export is kept. */
  z.object({ action: z.literal('clearWarning'), id: Id }),
  z.object({ action: z.literal('rename'), id: Id, name: Name }),
  z.object({ action: z.literal('pin'), id: Id, pinned: z.boolean() }),
  /** Looks for an unreachable member at `address`. Writes nothing to the log, so it needs no quorum. */
  z.object({ action: z.literal('find'), id: Id, address: Address }),
  z.object({ action: z.literal('remove'), id: Id }),
  /** Replaces a permanently lost workstation with `by`. */
  z.object({ action: z.literal('replace'), id: Id, by: Id }),
  /** Removes this workstation from the shop. The others keep the data. */
  z.object({ action: z.literal('leave') }),
  /** Archives a former member's data so that it can join again. */
  z.object({ action: z.literal('startOver') }),
  /**
   * Returns what `recover` would do, or its refusal: `majorityReachable`, `otherVersion`, `stillLooking`, `recovering`
   * or `noRecords`.
   */
  z.object({ action: z.literal('previewRecovery') }),
  /** Continues without the unreachable workstations. Resolves once the shop is writable. */
  z.object({ action: z.literal('recover') }),
  /** After a `recoveredElsewhere` or `recoveredTwice` warning: archives the data and starts joining that shop by code. */
  z.object({ action: z.literal('rejoin') }),
  /** Clears those warnings and `oldShopRunning`. The shop stays separate, and starts prints again. */
  z.object({ action: z.literal('staySeparate') }),
  /** Says that this workstation's clock is right, although it is before the last record or long after it. */
  z.object({ action: z.literal('confirmClock') }),
]);
export type MembershipAction = z.output<typeof MembershipAction>;

/** A new invitation. It is shown once and never stored. */
export const NewInvitation = z.object({
  id: z.string(),
  /** The text to type, paste or save as a key file. */
  text: z.string(),
  /** The text as an SVG QR code; null for a key file. */
  qr: z.string().nullable(),
});
export type NewInvitation = z.infer<typeof NewInvitation>;

/** What a recovery keeps and what it may lose. Workstations are given by name. */
export const RecoveryPlan = z.object({
  /** The workstations that continue, this one first. */
  survivors: z.array(z.string()),
  lost: z.array(z.string()),
  /** The survivor with the most complete records. */
  source: z.string(),
  /** Changes made after this time (epoch ms) may be missing. Null if unknown. */
  missingSince: z.number().nullable(),
  /** The number of library files that only the lost workstations hold. */
  missingFiles: z.number(),
});
export type RecoveryPlan = z.infer<typeof RecoveryPlan>;

/** `code` is stable; `message` and `reason` are for display. */
export const MembershipResult = z.discriminatedUnion('ok', [
  z.object({
    ok: z.literal(true),
    invitation: NewInvitation.nullable(),
    /** The activity that the action logged, if any; see `ActivityRange`. */
    activityRange: z.tuple([z.int(), z.int()]).readonly().optional(),
    /** Set by `previewRecovery` and `recover`. */
    recovery: RecoveryPlan.optional(),
    /** Set by `rejoin`: the folder with the previous data and a readable export of it. */
    archive: z.string().optional(),
  }),
  z.object({ ok: z.literal(false), code: z.string(), ...Message.shape }),
]);
export type MembershipResult = z.infer<typeof MembershipResult>;

export type MembershipRefusal = Extract<MembershipResult, { ok: false }>;

export const DONE: MembershipResult = { ok: true, invitation: null };

export function membershipRefusal(code: string, message: MembershipMessage): MembershipRefusal {
  return { ok: false, code, ...message };
}
