/**
 * Stores the node's identity in `identity/` under its data directory, and never in the log, a snapshot or a
 * backup. Only the owner can read the files; loosened permissions are restored on read.
 */
import { SystemError, errorDetail } from '#shared/contract/system-errors.ts';
import { hkdfSync, randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { z } from 'zod';
import { decrypt, encrypt } from '../../../platform/aes-gcm.ts';
import { makeDirectory, readTextFile, SECRET_MODE, writeAtomically } from '../../../platform/files.ts';
import { BootId, nextBoot } from '../../transport/boot.ts';
import { Roster } from '../roster/types.ts';
import type { Authority } from './authority.ts';
import { MAX_CERTIFICATE_BYTES, MAX_CHAIN } from './verify-certificate.ts';
import { restrictDirectory, restrictFile } from './permissions.ts';
import type { TrustState } from './trust.ts';

const FORMAT = 1;

/** Number of CA keys kept. */
const MAX_KEYS = 3;

const Base64 = z.base64().min(1).max(MAX_CERTIFICATE_BYTES);

const NodeFile = z.strictObject({
  format: z.literal(FORMAT),
  node: z.string().min(1).max(64),
  /** Private key: PKCS8, DER, base64. */
  key: Base64,
  /** Certificate: DER, base64. */
  leaf: Base64,
  /** The newest CA certificates known when the leaf was signed, oldest first: DER, base64. */
  chain: z.array(Base64).min(1).max(MAX_CHAIN).readonly(),
  boot: BootId,
});

const AuthorityFile = z.strictObject({
  format: z.literal(FORMAT),
  /** The newest CA keys, oldest first. A new key is stored before its rotation is committed. */
  keys: z
    .array(z.strictObject({ generation: z.int().nonnegative(), wrapped: Base64 }))
    .min(1)
    .max(MAX_KEYS)
    .readonly(),
});

const { members, tombstones, authorities } = Roster.unwrap().shape;
const RemovalsFile = z.strictObject({ format: z.literal(FORMAT), members, tombstones, authorities });

export type NodeIdentity = Readonly<Omit<z.output<typeof NodeFile>, 'format'>>;
export type AuthorityKey = Pick<Authority, 'generation' | 'privateKey'>;

/** The identity cannot be read or written. The message is shown to the user. */
export class IdentityError extends SystemError {
  override readonly name: string = 'IdentityError';
}

/** The identity was written by a newer PrintRaft and has been left unchanged. */
export class NewerIdentityError extends IdentityError {
  override readonly name = 'NewerIdentityError';
}

/** Writes are durable once they resolve. All methods reject with IdentityError. */
export interface KeyStore {
  /** Returns null if the directory has no identity yet. */
  readNode(): Promise<NodeIdentity | null>;
  writeNode(identity: NodeIdentity): Promise<void>;
  /** Returns the stored CA keys, oldest first. Empty if the node has not received any. */
  readAuthorities(): Promise<readonly AuthorityKey[]>;
  /**
   * Encrypts the key with the node's key, so call `writeNode` first. Replaces a key of the same generation,
   * or evicts the oldest.
   */
  writeAuthority(authority: AuthorityKey): Promise<void>;
  /**
   * Returns the trust state as of the latest known removal (see `RevocationCache`), or null if there was
   * none.
   */
  readRemovals(): Promise<TrustState | null>;
  writeRemovals(state: TrustState): Promise<void>;
}

/** @param directory the node's data directory */
export function createKeyStore(directory: string): KeyStore {
  return new FileKeyStore(join(directory, 'identity'));
}

/**
 * Adds a nonce to the boot chain and persists it before any peer sees it, so that a clone or an older
 * copy of this disk can be detected. Rejects with IdentityError, including when there is no identity.
 */
export async function startBoot(store: KeyStore): Promise<NodeIdentity> {
  const stored = await store.readNode();
  if (stored === null) throw new IdentityError(errorDetail('noIdentity'));
  const boot = nextBoot(stored.boot, randomBytes(16).toString('base64url'));
  const identity = { ...stored, boot };
  await store.writeNode(identity);
  return identity;
}

class FileKeyStore implements KeyStore {
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  async readNode(): Promise<NodeIdentity | null> {
    const file = await this.#read('node.json', NodeFile);
    if (file === null) return null;
    const { node, key, leaf, chain, boot } = file;
    return { node, key, leaf, chain, boot };
  }

  writeNode(identity: NodeIdentity): Promise<void> {
    return this.#write('node.json', NodeFile, { format: FORMAT, ...identity });
  }

  async readAuthorities(): Promise<readonly AuthorityKey[]> {
    const file = await this.#read('authority.json', AuthorityFile);
    const node = await this.readNode();
    if (file === null) return [];
    try {
      if (node === null) throw new IdentityError(errorDetail('noIdentity'));
      const { key } = node;
      return file.keys.map(({ generation, wrapped }) => {
        return { generation, privateKey: unwrap(wrapped, key, labelOf(generation)) };
      });
    } catch (cause) {
      const path = join(this.#directory, 'authority.json');
      throw new IdentityError(errorDetail('identityInvalid', { path }), { cause });
    }
  }

  async writeAuthority({ generation, privateKey }: AuthorityKey): Promise<void> {
    const node = await this.readNode();
    if (node === null) throw new IdentityError(errorDetail('noIdentity'));
    const wrapped = wrap(privateKey, node.key, labelOf(generation));
    // Discard keys wrapped for a previous identity, as after rejoining.
    const stored = await this.#read('authority.json', AuthorityFile).catch(() => null);
    const others = (stored?.keys ?? []).filter(
      (entry) => entry.generation !== generation && isWrappedFor(node, entry),
    );
    const keys = [...others, { generation, wrapped }].sort((a, b) => a.generation - b.generation);
    await this.#write('authority.json', AuthorityFile, { format: FORMAT, keys: keys.slice(-MAX_KEYS) });
  }

  readRemovals(): Promise<TrustState | null> {
    return this.#read('removals.json', RemovalsFile);
  }

  writeRemovals({ members, tombstones, authorities }: TrustState): Promise<void> {
    return this.#write('removals.json', RemovalsFile, { format: FORMAT, members, tombstones, authorities });
  }

  async #read<T>(name: string, schema: z.ZodType<T>): Promise<T | null> {
    const path = join(this.#directory, name);
    let text: string | null;
    try {
      text = await readTextFile(path);
      if (text !== null) await Promise.all([restrictDirectory(this.#directory), restrictFile(path)]);
    } catch (cause) {
      throw new IdentityError(errorDetail('secretUnreadable', { path }), { cause });
    }
    return text === null ? null : parse(path, text, schema);
  }

  async #write<T>(name: string, schema: z.ZodType<T>, value: T): Promise<void> {
    const path = join(this.#directory, name);
    // Validate first, so that the file can always be read back.
    const text = `${JSON.stringify(schema.parse(value), null, 2)}\n`;
    try {
      await makeDirectory(this.#directory);
      await restrictDirectory(this.#directory);
      await writeAtomically(path, text, SECRET_MODE);
    } catch (cause) {
      throw new IdentityError(errorDetail('secretUnwritable', { path }), { cause });
    }
  }
}

function isWrappedFor(node: NodeIdentity, entry: Readonly<{ generation: number; wrapped: string }>): boolean {
  try {
    unwrap(entry.wrapped, node.key, labelOf(entry.generation));
    return true;
  } catch {
    return false;
  }
}

function labelOf(generation: number): string {
  return `authority ${generation}`;
}

function parse<T>(path: string, text: string, schema: z.ZodType<T>): T {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw new IdentityError(errorDetail('notJson', { path }), { cause });
  }
  const preface = z.object({ format: z.number() }).safeParse(value);
  if (preface.success && preface.data.format > FORMAT)
    throw new NewerIdentityError(errorDetail('newerOwnFile', { path }));
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  // Report the path but not the value, which may be a key.
  const [issue] = parsed.error.issues;
  const where = issue?.path.join('.') ?? '';
  throw new IdentityError(
    where === '' ? errorDetail('damaged', { path }) : errorDetail('damagedAt', { path, where }),
    { cause: parsed.error },
  );
}

/**
 * Encrypts a CA key at rest with AES-256-GCM, using a key derived from the node's private key.
 * @param secret the CA key, base64 PKCS8
 * @param nodeKey the node key, base64 PKCS8
 * @param label associated data, so that one wrapped key cannot be substituted for another
 */
function wrap(secret: string, nodeKey: string, label: string): string {
  return encrypt(wrappingKey(nodeKey), Buffer.from(secret, 'base64'), label);
}

/** Reverses `wrap`. Throws if the key or label is wrong or the data was modified. */
function unwrap(wrapped: string, nodeKey: string, label: string): string {
  return decrypt(wrappingKey(nodeKey), wrapped, label).toString('base64');
}

function wrappingKey(nodeKey: string): Buffer {
  return Buffer.from(
    hkdfSync('sha256', Buffer.from(nodeKey, 'base64'), '', 'printraft authority key at rest', 32),
  );
}
