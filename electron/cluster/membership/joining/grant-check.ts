/** Validates a received grant before it is written to disk. */
import { X509Certificate } from 'node:crypto';
import { publicKeyOf } from '../identity/keys.ts';
import { fingerprintOf } from '../identity/fingerprint.ts';
import { parseLeafName } from '../identity/certificate-names.ts';
import { chainsFrom } from './authority-proof.ts';
import type { Grant } from './protocol.ts';

export type ExpectedGrant = Readonly<{
  clusterId: string;
  node: string;
  /** Fingerprint of the joiner's public key. */
  key: string;
  /** The CA authenticated in the handshake, base64 DER. It may have been rotated since. */
  authority: string;
}>;

/** Never throws. */
export function isValidGrant({ leaf, chain, authorityKey }: Grant, expected: ExpectedGrant): boolean {
  const newest = chain.at(-1);
  if (newest === undefined || !chainsFrom(expected.authority, chain)) return false;
  try {
    const certificate = new X509Certificate(Buffer.from(leaf, 'base64'));
    const signer = new X509Certificate(Buffer.from(newest, 'base64'));
    const name = parseLeafName(certificate.subjectAltName);
    return (
      name?.clusterId === expected.clusterId &&
      name.node === expected.node &&
      fingerprintOf(spkiOf(certificate)) === expected.key &&
      certificate.verify(signer.publicKey) &&
      spkiOf(signer).equals(Buffer.from(publicKeyOf(authorityKey.key), 'base64'))
    );
  } catch {
    return false;
  }
}

function spkiOf({ publicKey }: X509Certificate): Buffer {
  return publicKey.export({ format: 'der', type: 'spki' });
}
