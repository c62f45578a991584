/** AES-256-GCM with a random 96-bit nonce (NIST SP 800-38D §8.2.2). */
import { createCipheriv, createDecipheriv, type DecipherGCM, randomBytes } from 'node:crypto';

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

/** Like `encrypt`, for up to 64 GB, and without base64. */
export async function* encryptStream(
  key: Uint8Array,
  plaintext: AsyncIterable<Uint8Array>,
  label: string,
): AsyncGenerator<Uint8Array> {
  const iv = randomBytes(IV_BYTES);
  const cipher = createCipheriv(CIPHER, key, iv).setAAD(Buffer.from(label));
  yield iv;
  for await (const chunk of plaintext) yield cipher.update(chunk);
  yield Buffer.concat([cipher.final(), cipher.getAuthTag()]);
}

/** Reverses `encryptStream`. It throws only at the end, so keep nothing that it has yielded before then. */
export async function* decryptStream(
  key: Uint8Array,
  encrypted: AsyncIterable<Uint8Array>,
  label: string,
): AsyncGenerator<Uint8Array> {
  let decipher: DecipherGCM | undefined;
  let held = Buffer.alloc(0);
  for await (const chunk of encrypted) {
    held = Buffer.concat([held, chunk]);
    if (decipher === undefined) {
      if (held.length < IV_BYTES + TAG_BYTES) continue;
      decipher = createDecipheriv(CIPHER, key, held.subarray(0, IV_BYTES), { authTagLength: TAG_BYTES });
      decipher.setAAD(Buffer.from(label));
      held = held.subarray(IV_BYTES);
    }
    yield decipher.update(held.subarray(0, -TAG_BYTES));
    held = held.subarray(-TAG_BYTES);
  }
  if (decipher === undefined) throw new RangeError('too short to hold a nonce and a tag');
  decipher.setAuthTag(held).final();
}
