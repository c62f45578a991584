/** Authorises peer connections against the current roster. */
import { isCopy } from '../../links/boot.ts';
import type { Hello, RefusalCode, Verdict } from '../../links/types.ts';
import { memberOf } from '../roster/roster.ts';
import type { Roster } from '../roster/types.ts';
import { judgePeer, type PeerRefusal, type Trust } from './judge.ts';

export type ShopIds = Readonly<{ clusterId: string; epoch: number }>;

/** The parts of the roster that determine which peers are trusted. */
export type Believed = Pick<Roster, 'members' | 'tombstones' | 'authorities'>;

export function trustOf({ members, tombstones, authorities }: Believed, ids: ShopIds): Trust {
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
export function judgeLink(
  roster: Believed,
  ids: ShopIds,
  leaf: Uint8Array,
  chain: readonly string[],
  hello: Pick<Hello, 'boot'> | null,
): Verdict {
  const judged = judgePeer({ leaf, chain }, trustOf(roster, ids));
  if (!judged.ok) return { ok: false, code: codes[judged.reason], sentence: judged.sentence };
  const member = memberOf(roster, judged.node);
  if (hello !== null && member !== null && isCopy(member.boot, hello.boot))
    return { ok: false, code: 'copy', sentence: 'its records are a copy, and the original has run since' };
  return { ok: true, node: judged.node };
}

const codes: Readonly<Record<PeerRefusal, RefusalCode>> = {
  malformed: 'refused',
  otherShop: 'otherShop',
  otherEpoch: 'otherShop',
  unknownAuthority: 'refused',
  oldAuthority: 'refused',
  otherKey: 'refused',
  removed: 'removed',
};
