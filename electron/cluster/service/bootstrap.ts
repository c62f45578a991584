/**
 * Bootstraps a shop: its ID, its CA and an identity for each initial member. Public data goes in the first
 * log entry; secrets go in each member's key store.
 */
import { randomBytes, randomInt } from 'node:crypto';
import { createAuthority, issueLeaf } from '../membership/identity/authority.ts';
import { fingerprintOf } from '../membership/identity/fingerprint.ts';
import { type AuthorityKey, createKeyStore, type NodeIdentity } from '../membership/identity/key-store.ts';
import { createKeyPair } from '../membership/identity/keys.ts';
import type { BootstrapRecord, MemberRecord } from '../replica/state-machine/envelope.ts';

/** A shop starts in epoch 0. Later ones are random, so that two recoveries of one shop never accept each other. */
export const randomEpoch = (): number => randomInt(1, 2 ** 48);

export type InitialMember = Omit<MemberRecord, 'key'>;

export type BootstrapResult = Readonly<{
  bootstrap: BootstrapRecord;
  /** In the same order as the members. */
  identities: readonly NodeIdentity[];
  authority: AuthorityKey;
}>;

/** Generates a shop with these members. Writes nothing to disk. */
export async function bootstrapCluster(
  shop: string,
  members: readonly InitialMember[],
  clusterId = randomBytes(16).toString('hex'),
  epoch = 0,
): Promise<BootstrapResult> {
  const authority = await createAuthority({ clusterId, generation: 0 });
  const generated = await Promise.all(
    members.map(async (member) => {
      const { privateKey, publicKey } = await createKeyPair();
      const leaf = await issueLeaf(authority, { clusterId, epoch, node: member.id, publicKey });
      const boot = { counter: 0, nonce: 'never started' };
      const identity: NodeIdentity = {
        node: member.id,
        key: privateKey,
        leaf,
        chain: [authority.certificate],
        boot,
      };
      return { identity, record: { ...member, key: fingerprintOf(Buffer.from(publicKey, 'base64')) } };
    }),
  );
  return {
    bootstrap: {
      clusterId,
      epoch,
      shop,
      members: generated.map(({ record }) => record),
      authority: authority.certificate,
    },
    identities: generated.map(({ identity }) => identity),
    authority,
  };
}

/** Durably stores a member's secrets in its data directory. Rejects with IdentityError. */
export async function saveIdentity(
  directory: string,
  identity: NodeIdentity,
  authority: AuthorityKey,
): Promise<void> {
  const store = createKeyStore(directory);
  await store.writeNode(identity);
  await store.writeAuthority(authority);
}
