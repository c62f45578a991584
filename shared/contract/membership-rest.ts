/**
 * Response schema for `GET /api/v2/membership`. `POST` takes a `MembershipAction` and returns a
 * `MembershipResult`.
 */
import { z } from 'zod';
import { Health } from './health.ts';
import { Membership } from './membership.ts';

/** Reasons are English sentences, like all API text. */
const RestMembership = Membership.extend({ reasons: z.array(z.string()) });

export const MembershipResponse = Health.pick({
  mode: true,
  shop: true,
  members: true,
  waitingFor: true,
  unjoined: true,
  warnings: true,
  onlyCopy: true,
  system: true,
}).extend({ membership: RestMembership.nullable() });
export type MembershipResponse = z.infer<typeof MembershipResponse>;

/** Extracts the membership fields from a health report. */
export function toMembershipResponse(health: Health): MembershipResponse {
  const { mode, shop, members, waitingFor, membership, unjoined, warnings, onlyCopy, system } = health;
  const restMembership = membership && {
    ...membership,
    reasons: membership.reasons.map(({ message }) => message),
  };
  return {
    mode,
    shop,
    members,
    waitingFor,
    membership: restMembership,
    unjoined,
    warnings,
    onlyCopy,
    system,
  };
}
