/**
 * Response schema for `GET /api/v2/membership`. `POST` takes a `MembershipAction` and returns a
 * `MembershipResult`.
 */
import { z } from 'zod';
import { Health } from './health.ts';
import { Membership } from './membership.ts';

/** Reasons are English sentences, like all API text. */
const Told = Membership.extend({ reasons: z.array(z.string()) });

export const MembershipAnswer = Health.pick({
  mode: true,
  shop: true,
  members: true,
  waitingFor: true,
  lobby: true,
}).extend({ membership: Told.nullable() });
export type MembershipAnswer = z.infer<typeof MembershipAnswer>;

/** Extracts the membership fields from a health report. */
export function membershipAnswer(health: Health): MembershipAnswer {
  const { mode, shop, members, waitingFor, membership, lobby } = health;
  const told = membership && {
    ...membership,
    reasons: membership.reasons.map(({ sentence }) => sentence),
  };
  return { mode, shop, members, waitingFor, membership: told, lobby };
}
