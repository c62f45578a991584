import { beforeAll, expect, it } from 'vitest';
import { EMPTY_ROSTER, type Roster } from '../roster/types.ts';
import { createAuthority, issueLeaf } from './authority.ts';
import { fingerprintOf } from './fingerprint.ts';
import { createKeyPair } from './keys.ts';
import { verifyPeer } from './trust.ts';

const ids = { clusterId: 'cluster-1', epoch: 0 };
const boot = (counter: number, nonce: string) => ({ boot: { counter, nonce } });

let leaf: Buffer;
let roster: Roster;
beforeAll(async () => {
  const authority = await createAuthority({ clusterId: ids.clusterId, generation: 0 });
  const { publicKey } = await createKeyPair();
  leaf = Buffer.from(await issueLeaf(authority, { ...ids, node: 'b', publicKey }), 'base64');
  const key = fingerprintOf(Buffer.from(publicKey, 'base64'));
  const row = { id: 'b', name: 'B', key, addresses: [], http: null, admittedAt: 0, pinned: false };
  roster = {
    ...EMPTY_ROSTER,
    members: [{ ...row, leaving: null, boot: { counter: 3, nonce: 'third' } }],
    authorities: [{ generation: 0, certificate: authority.certificate, tombstones: 0 }],
  };
});

const codeOf = (hello: Parameters<typeof verifyPeer>[4], current = roster, shopIds = ids) => {
  const verdict = verifyPeer(current, shopIds, leaf, [], hello);
  return verdict.ok ? verdict.node : verdict.code;
};

it('accepts a member with any boot while no other is connected', () => {
  expect(codeOf(boot(2, 'second'))).toBe('b');
  expect(codeOf(null)).toBe('b');
});

it.each([
  [{ counter: 3, nonce: 'third' }, 'third', { ok: true }],
  [{ counter: 5, nonce: 'fifth', previous: ['fourth', 'third'] }, 'third', { ok: true }],
  [{ counter: 2, nonce: 'second' }, 'third', { code: 'copy' }],
  [{ counter: 3, nonce: 'another' }, 'third', { code: 'copy' }],
  [{ counter: 5, nonce: 'fifth', previous: ['fourth', 'another'] }, 'third', { code: 'copy' }],
  [{ counter: 3, nonce: 'third' }, 'unregistered', { code: 'refused' }],
])('answers %j, while the %s boot is connected, with %j', (own, nonce, verdict) => {
  expect(verifyPeer(roster, ids, leaf, [], { boot: own }, () => ({ counter: 3, nonce }))).toMatchObject(
    verdict,
  );
});

it('rejects a removed node from its tombstone alone', () => {
  const tombstone = { id: 'b', name: 'B', key: 'k'.repeat(43), reason: 'removed' as const, at: 0 };
  expect(codeOf(boot(3, 'third'), { ...roster, members: [], tombstones: [tombstone] })).toBe('removed');
});

it('reports another shop or epoch, but gives unknown peers no reason', () => {
  expect(codeOf(null, roster, { ...ids, clusterId: 'cluster-2' })).toBe('otherShop');
  expect(codeOf(null, roster, { ...ids, epoch: 1 })).toBe('otherShop');
  expect(codeOf(null, { ...roster, authorities: [] })).toBe('refused');
});
