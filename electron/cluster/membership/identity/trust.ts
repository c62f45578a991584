/** Authorises peer connections against the current roster. */
import { type BootId, descendsFrom } from '../../transport/boot.ts';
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
 * @param connectedBoot the boot under which a node is connected now, if any
 */
export function verifyPeer(
  roster: TrustState,
  ids: ShopIds,
  leaf: Uint8Array,
  chain: readonly string[],
  hello: Pick<Hello, 'boot'> | null,
  connectedBoot: (node: string) => BootId | null = () => null,
): PeerVerdict {
  const verdict = verifyCertificate({ leaf, chain }, toTrustStore(roster, ids));
  if (!verdict.ok) return { ok: false, code: codes[verdict.reason], message: verdict.message };
  const rival = connectedBoot(verdict.node);
  // Without a rival, an older copy may connect and resync (see `RollbackGuard`).
  if (hello === null || rival === null || descendsFrom(hello.boot, rival))
    return { ok: true, node: verdict.node };
  // `copy` is final. The roster decides, so that different peers cannot shut out both.
  const code = findMember(roster, verdict.node)?.boot?.nonce === rival.nonce ? 'copy' : 'refused';
  return { ok: false, code, message: 'its records are a copy, and the original is running' };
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
