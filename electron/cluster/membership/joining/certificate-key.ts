/** Extracts the public key from a TLS certificate. The join protocol ignores all other fields. */
import { X509Certificate } from 'node:crypto';
import { fingerprintOf } from '../identity/fingerprint.ts';

/** Returns the fingerprint of a DER certificate's key, or null if the certificate is invalid. */
export function certificateKeyFingerprint(certificate: Uint8Array): string | null {
  const publicKey = extractPublicKey(certificate);
  return publicKey === null ? null : fingerprintOf(publicKey);
}

/** Returns a DER certificate's key as SPKI, or null if the certificate is invalid. */
export function extractPublicKey(certificate: Uint8Array): Buffer | null {
  try {
    const { publicKey } = new X509Certificate(certificate);
    return publicKey.export({ format: 'der', type: 'spki' });
  } catch {
    return null;
  }
}
