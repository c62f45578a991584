/**
 * The identity that this node joins with. Generated once, so that a retry does not create a second member.
 */
import { createSelfSigned } from '../membership/identity/authority.ts';
import { fingerprintOf } from '../membership/identity/fingerprint.ts';
import { MAX_CHAIN } from '../membership/identity/verify-certificate.ts';
import type { AuthorityKey, KeyStore } from '../membership/identity/key-store.ts';
import { createKeyPair } from '../membership/identity/keys.ts';
import type { Grant } from '../membership/joining/protocol.ts';
import { newNodeId } from './node-id.ts';

export type PendingIdentity = Readonly<{
  node: string;
  privateKey: string;
  /** Self-signed, which is enough to prove possession of the key. */
  certificate: string;
  /** Public key fingerprint, as stored in the roster. */
  key: string;
}>;

/** Rejects with CertificateError. */
export async function createPendingIdentity(): Promise<PendingIdentity> {
  const { privateKey, publicKey } = await createKeyPair();
  return {
    node: newNodeId(),
    privateKey,
    certificate: await createSelfSigned(privateKey),
    key: fingerprintOf(Buffer.from(publicKey, 'base64')),
  };
}

/** Durably stores the credentials granted by a shop. Rejects with IdentityError. */
export async function saveGrant(
  store: KeyStore,
  { node, privateKey }: PendingIdentity,
  grant: Pick<Grant, 'leaf' | 'chain' | 'authorityKey'>,
): Promise<void> {
  const { leaf, chain, authorityKey } = grant;
  const boot = { counter: 0, nonce: 'never started' };
  // Each removal adds a CA and the store's chain is bounded. Peer connections use the roster's full chain.
  await store.writeNode({ node, key: privateKey, leaf, chain: chain.slice(-MAX_CHAIN), boot });
  const authority: AuthorityKey = { generation: authorityKey.generation, privateKey: authorityKey.key };
  await store.writeAuthority(authority);
}
