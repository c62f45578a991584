/** How a backup with a passphrase stores each of its entries: compressed, encrypted, and under a name that tells nothing. */
import { createHmac, hkdfSync, randomBytes } from 'node:crypto';
import { pipeline } from 'node:stream/promises';
import { createGunzip, createGzip, type Gunzip, type Gzip } from 'node:zlib';
import { decryptStream, encryptStream, KEY_BYTES } from '../../platform/aes-gcm.ts';
import { unwrapKey, type WrappedKey, wrapKey } from './passphrase.ts';

type Bytes = AsyncIterable<Uint8Array>;

export class Encryption {
  /** The backup's own random key, encrypted with the passphrase. */
  readonly wrappedKey: WrappedKey;
  readonly #contentKey: Uint8Array;
  readonly #nameKey: Uint8Array;

  private constructor(key: Uint8Array, wrappedKey: WrappedKey) {
    const derive = (purpose: string) => new Uint8Array(hkdfSync('sha256', key, '', purpose, KEY_BYTES));
    this.wrappedKey = wrappedKey;
    this.#contentKey = derive('contents');
    this.#nameKey = derive('names');
  }

  static async create(passphrase: string): Promise<Encryption> {
    const key = randomBytes(KEY_BYTES);
    return new Encryption(key, await wrapKey(key, passphrase));
  }

  /** Rejects with BackupError if the passphrase is wrong. */
  static async open(wrappedKey: WrappedKey, passphrase: string): Promise<Encryption> {
    return new Encryption(await unwrapKey(wrappedKey, passphrase), wrappedKey);
  }

  /** A library file is named by its hash, which would show anyone who has that file that the shop has it too. */
  storedName(name: string): string {
    return createHmac('sha256', this.#nameKey).update(name).digest('hex');
  }

  encrypt(name: string, contents: AsyncIterable<string | Uint8Array>): Bytes {
    return encryptStream(this.#contentKey, through(contents, createGzip({ level: 1 })), name);
  }

  decrypt(name: string, stored: Bytes): Bytes {
    return through(decryptStream(this.#contentKey, stored, name), createGunzip());
  }
}

/** Ends only once `source` has, because gunzip can stop early and a decryption is verified last. */
async function* through(
  source: AsyncIterable<string | Uint8Array>,
  zlib: Gzip | Gunzip,
): AsyncGenerator<Uint8Array> {
  const piping = pipeline(source, zlib);
  // A failure also ends the loop below.
  piping.catch(() => undefined);
  yield* zlib as Bytes;
  await piping;
}
