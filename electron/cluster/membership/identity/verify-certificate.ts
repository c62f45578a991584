/**
 * Verifies a peer's certificate. TLS has proved that the peer holds the leaf's key. Membership is checked
 * here rather than by OpenSSL, because dates must not matter and a node that was offline must accept a leader
 * that joined in the meantime. Pure; never throws on invalid input.
 */
import { X509Certificate } from 'node:crypto';
import { fingerprintOf } from './fingerprint.ts';
import { parseAuthorityName, parseIssuerGeneration, parseLeafName } from './certificate-names.ts';

/** Larger certificates are not parsed. */
export const MAX_CERTIFICATE_BYTES = 4_096;
/** Maximum chain length, and so the number of CA rotations that an offline node can catch up on. */
export const MAX_CHAIN = 64;

type KnownAuthority = Readonly<{ generation: number; certificate: string }>;

/** The local state that peers are verified against. */
export type TrustStore = Readonly<{
  clusterId: string;
  epoch: number;
  /** From the roster, oldest first. Certificates are base64 DER. */
  authorities: readonly KnownAuthority[];
  /** Members' key fingerprints by node id. */
  memberKeys: ReadonlyMap<string, string>;
  /** Permanently revoked node IDs. */
  tombstones: ReadonlySet<string>;
}>;

export type PresentedCertificates = Readonly<{
  /** The certificate from the TLS handshake, DER. */
  leaf: Uint8Array;
  /** The peer's CA chain: base64 DER, oldest first, without gaps. */
  chain: readonly string[];
}>;

export type CertificateRejection =
  'malformed' | 'otherShop' | 'otherEpoch' | 'unknownAuthority' | 'oldAuthority' | 'otherKey' | 'removed';

export type CertificateVerdict =
  | Readonly<{ ok: true; node: string; key: string }>
  | Readonly<{ ok: false; reason: CertificateRejection; message: string }>;

/** On success, returns the peer's node ID and public key fingerprint. */
export function verifyCertificate(presented: PresentedCertificates, trust: TrustStore): CertificateVerdict {
  const leaf = parse(presented.leaf);
  const name = leaf === null ? null : parseLeafName(leaf.subjectAltName);
  const spki = leaf === null ? null : spkiOf(leaf);
  if (leaf === null || name === null || spki === null || leaf.ca)
    return reject('malformed', 'its certificate is not a PrintRaft workstation certificate');
  const { node } = name;
  if (name.clusterId !== trust.clusterId) return reject('otherShop', 'it belongs to another shop');
  if (name.epoch !== trust.epoch)
    return reject('otherEpoch', `its certificate is for epoch ${name.epoch}, expected ${trust.epoch}`);

  const signer = findSigner(leaf, presented.chain, trust);
  if (signer === null)
    return reject('unknownAuthority', 'its certificate is not signed by a CA of this shop');
  if (trust.tombstones.has(node)) return reject('removed', 'it was removed from the shop');
  const key = fingerprintOf(spki);
  const known = trust.memberKeys.get(node);
  if (known === undefined && signer === 'earlier')
    return reject('oldAuthority', 'its certificate was issued by a superseded CA, and it is not a member');
  if (known !== undefined && known !== key)
    return reject('otherKey', 'its key does not match the key registered for its id');
  return { ok: true, node, key };
}

/** `later`: a CA that is not yet known but chains to the newest known one. */
type Signer = 'newest' | 'earlier' | 'later';

function findSigner(leaf: X509Certificate, chain: readonly string[], trust: TrustStore): Signer | null {
  const claimed = parseIssuerGeneration(leaf.issuer);
  const newest = trust.authorities.at(-1);
  if (claimed === null || newest === undefined) return null;
  if (claimed > newest.generation)
    return verifyChain(leaf, claimed, chain, newest, trust.clusterId) ? 'later' : null;
  const known = trust.authorities.find(({ generation }) => generation === claimed);
  const certificate = known === undefined ? null : parse(Buffer.from(known.certificate, 'base64'));
  if (certificate === null || !isSignedBy(leaf, certificate)) return null;
  return claimed === newest.generation ? 'newest' : 'earlier';
}

/**
 * Verifies each signature from the newest known CA to the leaf. Stops at the first failure, so a forged chain
 * costs only one verification.
 */
function verifyChain(
  leaf: X509Certificate,
  claimed: number,
  chain: readonly string[],
  newest: KnownAuthority,
  clusterId: string,
): boolean {
  if (chain.length > MAX_CHAIN || claimed - newest.generation > MAX_CHAIN) return false;
  const first = readAuthority(chain[0], clusterId)?.generation;
  let signer = parse(Buffer.from(newest.certificate, 'base64'));
  if (first === undefined || signer === null) return false;
  for (let generation = newest.generation + 1; generation <= claimed; generation++) {
    const next = readAuthority(chain[generation - first], clusterId);
    if (next?.generation !== generation || !isSignedBy(next.certificate, signer)) return false;
    signer = next.certificate;
  }
  return isSignedBy(leaf, signer);
}

function readAuthority(text: string | undefined, clusterId: string) {
  if (text === undefined || text.length > MAX_CERTIFICATE_BYTES) return null;
  const certificate = parse(Buffer.from(text, 'base64'));
  if (certificate?.ca !== true || spkiOf(certificate) === null) return null;
  const name = parseAuthorityName(certificate.subjectAltName);
  return name?.clusterId === clusterId ? { certificate, generation: name.generation } : null;
}

function isSignedBy(certificate: X509Certificate, signer: X509Certificate): boolean {
  try {
    return certificate.verify(signer.publicKey);
  } catch {
    return false;
  }
}

function parse(der: Uint8Array): X509Certificate | null {
  if (der.length === 0 || der.length > MAX_CERTIFICATE_BYTES) return null;
  try {
    const certificate = new X509Certificate(der);
    // Node.js decodes these only when they are read, and throws if they are malformed.
    for (const field of ['subjectAltName', 'issuer', 'ca'] as const) Reflect.get(certificate, field);
    return certificate;
  } catch {
    return null;
  }
}

/** Returns null unless the key is P-256. */
function spkiOf(certificate: X509Certificate): Buffer | null {
  try {
    const { publicKey } = certificate;
    if (publicKey.asymmetricKeyDetails?.namedCurve !== 'prime256v1') return null;
    return publicKey.export({ format: 'der', type: 'spki' });
  } catch {
    return null;
  }
}

function reject(reason: CertificateRejection, message: string): CertificateVerdict {
  return { ok: false, reason, message };
}
