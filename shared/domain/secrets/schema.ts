/** Secrets as they are replicated: encrypted with the shop key, which is never in the log. */
import { z } from 'zod';
import { managed, type RecordOf } from '../fields.ts';
import { Id } from '../text.ts';

/** In UTF-16 code units. Enough for a 4096-bit RSA key in PEM form. */
export const MAX_SECRET_LENGTH = 4_096;

export const SecretName = z
  .string()
  .regex(/^[A-Za-z0-9][\w.:-]*$/, 'must start with a letter or digit, and may also contain . _ : and -')
  .pipe(Id);

/** The SHA-256 of a shop key. */
export const KeyId = z.string().regex(/^[0-9a-f]{64}$/);

/** A code unit takes up to three bytes, or four in base64. The rest is room for the nonce and the tag. */
export const Ciphertext = z.base64().max(4 * MAX_SECRET_LENGTH + 64);

export const secretFields = {
  /** The secret's name. */
  id: managed(Id),
  keyId: managed(KeyId),
  ciphertext: managed(Ciphertext),
};
export type Secret = RecordOf<typeof secretFields>;
