/** Builds a shop's initial roster from its bootstrap record. */
import { EMPTY_ROSTER, type MemberRow, type Roster } from '../../membership/roster/types.ts';
import type { BootstrapRecord, MemberRecord } from './envelope.ts';

export function initialRoster({ members, authority }: BootstrapRecord): Roster {
  const rows = members.map(toMemberRow).filter((row) => row !== null);
  const authorities =
    authority === undefined ? [] : [{ generation: 0, certificate: authority, tombstones: 0 }];
  return { ...EMPTY_ROSTER, members: rows, authorities };
}

function toMemberRow({ id, name, key, peerAddress, http }: MemberRecord): MemberRow | null {
  if (key === undefined) return null;
  const addresses = peerAddress.port === 0 ? [] : [peerAddress];
  return { id, name, key, addresses, http, admittedAt: 0, pinned: false, leaving: null, boot: null };
}
