/** Encrypts CA keys at rest with AES-256-GCM, using a key derived from the node's private key. */
import { hkdfSync } from 'node:crypto';
import { decrypt, encrypt } from '../../../platform/aes-gcm.ts';

/**
 * @param secret the CA key, base64 PKCS8
 * @param nodeKey the node key, base64 PKCS8
 * @param label associated data, so that one wrapped key cannot be substituted for another
 */
export function wrap(secret: string, nodeKey: string, label: string): string {
  return encrypt(wrappingKey(nodeKey), Buffer.from(secret, 'base64'), label);
}

/** Reverses `wrap`. Throws if the key or label is wrong or the data was modified. */
export function unwrap(wrapped: string, nodeKey: string, label: string): string {
  return decrypt(wrappingKey(nodeKey), wrapped, label).toString('base64');
}

function wrappingKey(nodeKey: string): Buffer {
  return Buffer.from(
    hkdfSync('sha256', Buffer.from(nodeKey, 'base64'), '', 'printraft authority key at rest', 32),
  );
}
