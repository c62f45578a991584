/** Encrypts CA keys at rest with AES-256-GCM, using a key derived from the node's private key. */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto';

const CIPHER = 'aes-256-gcm';
const IV_BYTES = 12;
const TAG_BYTES = 16;

/**
 * @param secret the CA key, base64 PKCS8
 * @param nodeKey the node key, base64 PKCS8
 * @param label associated data, so that one wrapped key cannot be substituted for another
 */
export function wrap(secret: string, nodeKey: string, label: string): string {
  const iv = randomBytes(IV_BYTES);
  const cipher = createCipheriv(CIPHER, wrappingKey(nodeKey), iv).setAAD(Buffer.from(label));
  const sealed = Buffer.concat([cipher.update(Buffer.from(secret, 'base64')), cipher.final()]);
  return Buffer.concat([iv, sealed, cipher.getAuthTag()]).toString('base64');
}

/** Reverses `wrap`. Throws if the key or label is wrong or the data was modified. */
export function unwrap(wrapped: string, nodeKey: string, label: string): string {
  const bytes = Buffer.from(wrapped, 'base64');
  if (bytes.length <= IV_BYTES + TAG_BYTES) throw new RangeError('too short to hold a key');
  const decipher = createDecipheriv(CIPHER, wrappingKey(nodeKey), bytes.subarray(0, IV_BYTES), {
    authTagLength: TAG_BYTES,
  });
  decipher.setAAD(Buffer.from(label)).setAuthTag(bytes.subarray(-TAG_BYTES));
  const sealed = bytes.subarray(IV_BYTES, -TAG_BYTES);
  return Buffer.concat([decipher.update(sealed), decipher.final()]).toString('base64');
}

function wrappingKey(nodeKey: string): Buffer {
  return Buffer.from(
    hkdfSync('sha256', Buffer.from(nodeKey, 'base64'), '', 'printraft authority key at rest', 32),
  );
}
