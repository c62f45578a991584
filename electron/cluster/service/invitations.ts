/** Creates invitations. The secret is shown once and never stored. */
import { randomBytes } from 'node:crypto';
import { renderSVG } from 'uqr';
import type { Address } from '../transport/types.ts';
import type { CreatedInvitation } from './member-actions.ts';
import { toAnchor } from '../membership/joining/trust-anchor.ts';
import { formatInvitation } from '../membership/joining/invitation.ts';
import { formatKeyFile } from '../membership/joining/key-file.ts';
import { deriveInvitationId, SECRET_BYTES, deriveVerifier } from '../membership/joining/secrets.ts';

export type InvitingShop = Readonly<{
  shop: string;
  clusterId: string;
  /** Fingerprint of the latest CA. */
  authority: string;
  /** Member addresses, most likely to respond first. */
  addresses: readonly Address[];
}>;

/** @param forMs lifetime, for display only; expiry is enforced in cluster time */
export function createInvitation(
  kind: 'invitation' | 'keyFile',
  from: InvitingShop,
  ttlMs: number,
): CreatedInvitation {
  const { shop, clusterId, addresses } = from;
  const secret = randomBytes(SECRET_BYTES);
  const authority = toAnchor(from.authority);
  const id = deriveInvitationId(secret);
  const verifier = deriveVerifier(secret);
  if (kind === 'keyFile') {
    const until = new Date(Date.now() + ttlMs).toISOString();
    const text = formatKeyFile({ shop, clusterId, authority, secret: secret.toString('base64url'), until });
    return { verifier, invitation: { id, text, qr: null } };
  }
  const text = formatInvitation({ shop, authority, secret, addresses });
  return { verifier, invitation: { id, text, qr: renderSVG(text) } };
}
