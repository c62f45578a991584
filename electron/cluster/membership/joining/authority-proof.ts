/**
 * A member authenticates itself to a joiner by signing the transcript with the newest CA key, which removed
 * members do not have. Its own certificate is not enough: it may predate a removal, and only members know
 * which such certificates are still valid.
 */
import { createPrivateKey, sign, verify, X509Certificate } from 'node:crypto';
import { fingerprintOf } from '../identity/fingerprint.ts';
import { matchesAnchor } from './trust-anchor.ts';

const FORMAT = 'ieee-p1363';

/**
 * Throws if the key is invalid.
 * @param privateKey PKCS #8, base64
 */
export function signAsAuthority(privateKey: string, transcript: Uint8Array): string {
  const key = createPrivateKey({ key: Buffer.from(privateKey, 'base64'), format: 'der', type: 'pkcs8' });
  return sign('sha256', transcript, { key, dsaEncoding: FORMAT }).toString('base64url');
}

export type AuthorityClaim = Readonly<{
  /** DER, base64, oldest first. */
  authorities: readonly string[];
  transcript: Uint8Array;
  proof: string;
}>;

/**
 * Checks that the newest CA signed the transcript and that the chain is valid from the anchor, or from its
 * first certificate if there is no anchor. Never throws.
 */
export function verifyAuthorityProof(
  { authorities, transcript, proof }: AuthorityClaim,
  anchor: string | null,
): 'ok' | 'otherShop' | 'malformed' {
  try {
    const presented = authorities.map(parse);
    const start =
      anchor === null ? 0 : presented.findLastIndex(({ fingerprint }) => matchesAnchor(fingerprint, anchor));
    if (start === -1) return 'otherShop';
    const chain = presented.slice(start).map(({ certificate }) => certificate);
    const [newest] = chain.slice(-1);
    if (newest === undefined || !isValidChain(chain)) return 'malformed';
    const signature = Buffer.from(proof, 'base64url');
    const key = { key: newest.publicKey, dsaEncoding: FORMAT } as const;
    return verify('sha256', transcript, key, signature) ? 'ok' : 'otherShop';
  } catch {
    return 'malformed';
  }
}

/** Whether the chain contains `known` and is validly signed from there on. */
export function chainsFrom(known: string, authorities: readonly string[]): boolean {
  try {
    const chain = authorities.map((text) => parse(text).certificate);
    const index = chain.findIndex(({ raw }) => raw.equals(Buffer.from(known, 'base64')));
    return index !== -1 && isValidChain(chain.slice(index));
  } catch {
    return false;
  }
}

function isValidChain(chain: readonly X509Certificate[]): boolean {
  return chain.every((certificate, index) => {
    const signer = chain[index - 1];
    return certificate.ca && (signer === undefined || certificate.verify(signer.publicKey));
  });
}

function parse(text: string): { certificate: X509Certificate; fingerprint: string } {
  const certificate = new X509Certificate(Buffer.from(text, 'base64'));
  const spki = certificate.publicKey.export({ format: 'der', type: 'spki' });
  return { certificate, fingerprint: fingerprintOf(spki) };
}
