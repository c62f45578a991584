/**
 * Shop keys at rest. Each has its own file, because a key is stored before the log decides whether to use it, and must
 * not replace the one in use.
 */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { z } from 'zod';
import type { Secret } from '#shared/domain/secrets/schema.ts';
import { encrypt } from '../../platform/aes-gcm.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import { restrictFile } from '../membership/identity/permissions.ts';
import type { Keychain } from '../../platform/keychain.ts';
import {
  makeDirectory,
  readTextFile,
  removeDirectory,
  SECRET_MODE,
  writeAtomically,
} from '../../platform/files.ts';

const FORMAT = 1;
const KeyFile = z.strictObject({ format: z.literal(FORMAT), keychain: z.boolean(), key: z.base64() });

export const keyIdOf = (key: Uint8Array): string => createHash('sha256').update(key).digest('hex');

export const sealSecret = (key: Uint8Array, name: string, value: string): Secret => ({
  id: name,
  keyId: keyIdOf(key),
  ciphertext: encrypt(key, Buffer.from(value), name),
});

export class KeyFiles {
  readonly #directory: string;
  readonly #keychain: Keychain | undefined;
  readonly #log: Logger;
  /** Failed reads are cached too, so that a locked keychain asks only once. */
  readonly #keys = new Map<string, Promise<Uint8Array | null>>();

  /** @param keychain not touched until there is a key, so a shop without secrets sees no prompt */
  constructor(directory: string, keychain: Keychain | undefined, log: Logger) {
    this.#directory = directory;
    this.#keychain = keychain;
    this.#log = log;
  }

  /** Resolves with null if the key's file is missing, damaged or locked. Never rejects. */
  get(id: string): Promise<Uint8Array | null> {
    const key = this.#keys.get(id) ?? this.#read(id);
    this.#keys.set(id, key);
    return key;
  }

  /** Resolves once the key is durable. Rejects with the system error. */
  async add(key: Uint8Array): Promise<void> {
    const id = keyIdOf(key);
    const stored = this.get(id).then((known) => known ?? this.#write(key).then(() => key));
    this.#keys.set(
      id,
      stored.catch(() => null),
    );
    await stored;
  }

  /** Waits for writes in progress. */
  async flush(): Promise<void> {
    await Promise.all(this.#keys.values());
  }

  /** Deletes every key. Logs a failure instead of rejecting. */
  async erase(): Promise<void> {
    await this.flush();
    this.#keys.clear();
    await removeDirectory(this.#directory).catch((cause: unknown) =>
      this.#log.error({ err: cause }, 'Could not delete the shop key.'),
    );
  }

  async #read(id: string): Promise<Uint8Array | null> {
    const path = this.#pathOf(id);
    try {
      const text = await readTextFile(path);
      if (text === null) return null;
      await restrictFile(path);
      const file = KeyFile.parse(JSON.parse(text));
      const encoded = file.keychain
        ? await this.#keychain?.decrypt(Buffer.from(file.key, 'base64'))
        : file.key;
      const key = Buffer.from(encoded ?? '', 'base64');
      if (keyIdOf(key) !== id) throw new Error('wrong key');
      // A keychain may have become available since the file was written.
      if (!file.keychain && this.#keychain !== undefined)
        await this.#write(key).catch((cause: unknown) =>
          this.#log.warn({ err: cause }, 'Could not save the shop key.'),
        );
      return key;
    } catch {
      // The cause is left out, because a JSON error quotes the file.
      this.#log.warn(
        `The shop key in ${this.#directory} is damaged, or needs the desktop app and an unlocked keychain.`,
      );
      return null;
    }
  }

  async #write(key: Uint8Array): Promise<void> {
    const encoded = Buffer.from(key).toString('base64');
    const encrypted =
      (await this.#keychain?.encrypt(encoded).catch((cause: unknown) => {
        this.#log.warn(
          { err: cause },
          'Could not use the keychain. Only file permissions protect the shop key.',
        );
        return null;
      })) ?? null;
    const file = {
      format: FORMAT,
      keychain: encrypted !== null,
      key: encrypted?.toString('base64') ?? encoded,
    };
    await makeDirectory(this.#directory);
    await writeAtomically(this.#pathOf(keyIdOf(key)), `${JSON.stringify(file)}\n`, SECRET_MODE);
  }

  #pathOf(id: string): string {
    return join(this.#directory, `${id}.json`);
  }
}
