/** Random secrets, and hashes of them and of passwords. */
import { createHash, randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import { Unavailable } from '../../api/workstation-interface.ts';

/** Returns 256 random bits, safe to use in a URL or a cookie. */
export const randomSecret = (): string => randomBytes(32).toString('base64url');

/** The prefix lets secret scanners recognise a token, and keeps it from starting with a dash. */
export const randomToken = (): string => `prt_${randomSecret()}`;

/** SHA-256. A random secret needs no salt, and comparing digests reveals nothing about it through timing. */
export const digest = (secret: string): string => createHash('sha256').update(secret).digest('base64url');

export type ScryptCost = Readonly<{ N: number; r: number; p: number }>;

/** The 32 MiB setting of the OWASP Password Storage Cheat Sheet. */
const COST: ScryptCost = { N: 2 ** 15, r: 8, p: 3 };
const MAX_MEMORY_BYTES = 256 * 1024 * 1024;
const SALT_BYTES = 16;
const KEY_BYTES = 32;
export const MAX_QUEUED_HASHES = 32;

/** `scrypt$N$r$p$salt$key`. Each hash records its cost, so that the default can be raised. */
const FORMAT = /^scrypt\$(\d+)\$(\d+)\$(\d+)\$([\w-]+)\$([\w-]{43})$/;

/**
 * Hashes passwords and PINs one at a time, because scrypt shares Node's four worker threads with the log's disk
 * writes. Both methods reject with Unavailable if the queue is full.
 */
export class PasswordHasher {
  readonly #cost: ScryptCost;
  #queue: Promise<unknown> = Promise.resolve();
  #queued = 0;

  constructor(cost: ScryptCost = COST) {
    this.#cost = cost;
  }

  async hash(password: string): Promise<string> {
    const { N, r, p } = this.#cost;
    const salt = randomBytes(SALT_BYTES);
    const key = await this.#derive(password, salt, this.#cost);
    return ['scrypt', N, r, p, salt.toString('base64url'), key.toString('base64url')].join('$');
  }

  /** Takes as long without a hash as with one, so that timing does not reveal who has an account. */
  async verify(password: string, hash: string | null): Promise<boolean> {
    const [, N, r, p, salt, key] = FORMAT.exec(hash ?? '') ?? [];
    if (salt === undefined || key === undefined) {
      await this.hash(password);
      return false;
    }
    const cost = { N: Number(N), r: Number(r), p: Number(p) };
    const derived = await this.#derive(password, Buffer.from(salt, 'base64url'), cost);
    return timingSafeEqual(derived, Buffer.from(key, 'base64url'));
  }

  #derive(password: string, salt: Buffer, cost: ScryptCost): Promise<Buffer> {
    if (this.#queued >= MAX_QUEUED_HASHES)
      throw new Unavailable('Too many passwords are being checked. Try again shortly.');
    this.#queued += 1;
    const key = this.#queue.then(() => deriveKey(password, salt, cost)).finally(() => (this.#queued -= 1));
    this.#queue = key.catch(() => undefined);
    return key;
  }
}

function deriveKey(password: string, salt: Buffer, cost: ScryptCost): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    // Keyboards differ in how they encode accented letters.
    scrypt(
      password.normalize('NFKC'),
      salt,
      KEY_BYTES,
      { ...cost, maxmem: MAX_MEMORY_BYTES },
      (error, key) => (error === null ? resolve(key) : reject(error)),
    );
  });
}
