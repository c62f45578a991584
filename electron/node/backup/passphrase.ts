/** Encrypts a key with a passphrase. */
import { randomBytes, scrypt } from 'node:crypto';
import { z } from 'zod';
import { errorDetail } from '#shared/contract/system-errors.ts';
import { BackupError } from '../../api/backups-interface.ts';
import { decrypt, encrypt, KEY_BYTES } from '../../platform/aes-gcm.ts';

/** From the OWASP Password Storage Cheat Sheet. Part of the backup format. */
const COST = { N: 2 ** 15, r: 8, p: 3, maxmem: 64 * 1024 * 1024 };
const LABEL = 'backup';

export const WrappedKey = z.object({ salt: z.base64(), ciphertext: z.base64() });
export type WrappedKey = z.infer<typeof WrappedKey>;

export async function wrapKey(key: Uint8Array, passphrase: string): Promise<WrappedKey> {
  const salt = randomBytes(16).toString('base64');
  return { salt, ciphertext: encrypt(await derive(passphrase, salt), key, LABEL) };
}

/** Rejects with BackupError if the passphrase is wrong. */
export async function unwrapKey({ salt, ciphertext }: WrappedKey, passphrase: string): Promise<Uint8Array> {
  const derived = await derive(passphrase, salt);
  try {
    return decrypt(derived, ciphertext, LABEL);
  } catch (cause) {
    throw new BackupError(errorDetail('backupWrongPassphrase'), { cause });
  }
}

const derive = (passphrase: string, salt: string) =>
  new Promise<Buffer>((resolve, reject) => {
    scrypt(passphrase.normalize('NFKC'), Buffer.from(salt, 'base64'), KEY_BYTES, COST, (error, key) =>
      error ? reject(error) : resolve(key),
    );
  });
