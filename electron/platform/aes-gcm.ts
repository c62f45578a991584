/** AES-256-GCM with a random 96-bit nonce (NIST SP 800-38D §8.2.2). */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';

export const KEY_BYTES = 32;
const CIPHER = 'aes-256-gcm';
const IV_BYTES = 12;
const TAG_BYTES = 16;

/**
 * Returns the nonce, ciphertext and tag as one base64 string.
 * @param label associated data, so that one value cannot be substituted for another
 */
export function encrypt(key: Uint8Array, plaintext: Uint8Array, label: string): string {
  const iv = randomBytes(IV_BYTES);
  const cipher = createCipheriv(CIPHER, key, iv).setAAD(Buffer.from(label));
  return Buffer.concat([iv, cipher.update(plaintext), cipher.final(), cipher.getAuthTag()]).toString(
    'base64',
  );
}

/** Reverses `encrypt`. Throws if the key or label is wrong or the data was modified. */
export function decrypt(key: Uint8Array, encrypted: string, label: string): Buffer {
  const bytes = Buffer.from(encrypted, 'base64');
  if (bytes.length < IV_BYTES + TAG_BYTES) throw new RangeError('too short to hold a nonce and a tag');
  const decipher = createDecipheriv(CIPHER, key, bytes.subarray(0, IV_BYTES), { authTagLength: TAG_BYTES });
  decipher.setAAD(Buffer.from(label)).setAuthTag(bytes.subarray(-TAG_BYTES));
  return Buffer.concat([decipher.update(bytes.subarray(IV_BYTES, -TAG_BYTES)), decipher.final()]);
}
