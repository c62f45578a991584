/**
 * Proof of possession of the secret in an invitation or key file.
 *
 * The shop stores only a public key derived from the secret. The roster is on every disk, in every backup and
 * on removed machines, so it must not contain anything that allows joining. The proof is therefore a
 * signature (ECDSA P-256 with SHA-256) rather than a MAC.
 */
import {
  createECDH,
  createHash,
  createPrivateKey,
  createPublicKey,
  hkdfSync,
  sign,
  verify,
} from 'node:crypto';

/** 128 bits, so the secret cannot be brute-forced from its public key. */
export const SECRET_BYTES = 16;

const CURVE = 'prime256v1';
/** The order of P-256 (FIPS 186-5, SP 800-186 §3.2.1.3). */
const ORDER = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;
const POINT_BYTES = 65;
const FORMAT = 'ieee-p1363';

/** Derives the ID used in the roster and in proofs. It does not reveal the secret. */
export function deriveInvitationId(secret: Uint8Array): string {
  const hash = createHash('sha256').update('printraft invitation id').update(secret).digest('hex');
  return `i-${hash.slice(0, 24)}`;
}

/** Derives the public key stored in the roster: 87 characters of base64url. */
export function deriveVerifier(secret: Uint8Array): string {
  return deriveKeys(secret).point.toString('base64url');
}

/** Signs the transcript to prove possession of the secret. */
export function createProof(secret: Uint8Array, transcript: Uint8Array): string {
  const { scalar, point } = deriveKeys(secret);
  const key = createPrivateKey({
    key: { ...jwk(point), d: scalar.toString('base64url') },
    format: 'jwk',
  });
  return sign('sha256', transcript, { key, dsaEncoding: FORMAT }).toString('base64url');
}

/** Verifies a proof for this transcript. Returns false for malformed input and never throws. */
export function verifyProof(verifier: string, transcript: Uint8Array, proof: string): boolean {
  const point = Buffer.from(verifier, 'base64url');
  if (point.length !== POINT_BYTES) return false;
  try {
    const key = createPublicKey({ key: jwk(point), format: 'jwk' });
    const signature = Buffer.from(proof, 'base64url');
    return verify('sha256', transcript, { key, dsaEncoding: FORMAT }, signature);
  } catch {
    return false;
  }
}

/**
 * Derives 128 bits more than the group order has, so that the modulo bias is negligible (FIPS 186-5 A.2.1).
 */
function deriveKeys(secret: Uint8Array): { scalar: Buffer; point: Buffer } {
  const wide = Buffer.from(hkdfSync('sha256', secret, '', 'printraft invitation key', 48));
  const scalar = Buffer.from(
    ((BigInt(`0x${wide.toString('hex')}`) % (ORDER - 1n)) + 1n).toString(16).padStart(64, '0'),
    'hex',
  );
  const ecdh = createECDH(CURVE);
  ecdh.setPrivateKey(scalar);
  return { scalar, point: ecdh.getPublicKey() };
}

/** An uncompressed point: 4, x, y (SEC 1 §2.3.3). */
function jwk(point: Buffer) {
  const x = point.subarray(1, 33);
  const y = point.subarray(33);
  return { kty: 'EC', crv: 'P-256', x: x.toString('base64url'), y: y.toString('base64url') };
}
