/**
 * Key pairs of nodes and CAs. They use ECDSA P-256 because Electron's BoringSSL rejects Ed25519 certificates.
 * Keys are stored and sent as base64: PKCS8 if private, SPKI if public.
 */
import { createPrivateKey, createPublicKey, webcrypto } from 'node:crypto';

export const ECDSA = { name: 'ECDSA', namedCurve: 'P-256' } as const;

/** `privateKey`: PKCS8, `publicKey`: SPKI; DER, base64. */
export type KeyPair = Readonly<{ privateKey: string; publicKey: string }>;

export async function createKeyPair(): Promise<KeyPair> {
  const keys = await webcrypto.subtle.generateKey(ECDSA, true, ['sign', 'verify']);
  const [pkcs8, spki] = await Promise.all([
    webcrypto.subtle.exportKey('pkcs8', keys.privateKey),
    webcrypto.subtle.exportKey('spki', keys.publicKey),
  ]);
  return {
    privateKey: Buffer.from(pkcs8).toString('base64'),
    publicKey: Buffer.from(spki).toString('base64'),
  };
}

/** Derives the public key (base64 SPKI) from a private key (base64 PKCS8). Throws if the key is invalid. */
export function publicKeyOf(privateKey: string): string {
  const key = createPrivateKey({ key: Buffer.from(privateKey, 'base64'), format: 'der', type: 'pkcs8' });
  return createPublicKey(key).export({ format: 'der', type: 'spki' }).toString('base64');
}
