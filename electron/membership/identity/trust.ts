/** Authorises peer connections against the current roster. */
import { isClone } from '../../transport/boot.ts';
import type { Hello, RejectionCode, PeerVerdict } from '../../transport/types.ts';
import { findMember } from '../roster/roster.ts';
import type { Roster } from '../roster/types.ts';
import { verifyCertificate, type CertificateRejection, type TrustStore } from './verify-certificate.ts';

export type ShopIds = Readonly<{ clusterId: string; epoch: number }>;

/** The parts of the roster that determine which peers are trusted. */
export type TrustState = Pick<Roster, 'members' | 'tombstones' | 'authorities'>;

export function toTrustStore({ members, tombstones, authorities }: TrustState, ids: ShopIds): TrustStore {
  return {
    ...ids,
    authorities,
    memberKeys: new Map(members.map(({ id, key }) => [id, key])),
    tombstones: new Set(tombstones.map(({ id }) => id)),
  };
}

/**
 * Verifies a peer's certificate and checks that its boot is not a clone's. See `PeerVerifier`.
 * @param hello null to check only the certificate
 */
export function verifyPeer(
  roster: TrustState,
  ids: ShopIds,
  leaf: Uint8Array,
  chain: readonly string[],
  hello: Pick<Hello, 'boot'> | null,
): PeerVerdict {
  const verdict = verifyCertificate({ leaf, chain }, toTrustStore(roster, ids));
  if (!verdict.ok) return { ok: false, code: codes[verdict.reason], sentence: verdict.sentence };
  const member = findMember(roster, verdict.node);
  if (hello !== null && member !== null && isClone(member.boot, hello.boot))
    return { ok: false, code: 'copy', sentence: 'its records are a copy, and the original has run since' };
  return { ok: true, node: verdict.node };
}

const codes: Readonly<Record<CertificateRejection, RejectionCode>> = {
  malformed: 'refused',
  otherShop: 'otherShop',
  otherEpoch: 'otherShop',
  unknownAuthority: 'refused',
  oldAuthority: 'refused',
  otherKey: 'refused',
  removed: 'removed',
};
