/**
 * A key file lets workstations join unattended, and is usually placed by an installer. It is an invitation
 * without addresses, bound to one shop. It is JSON so that its purpose and expiry are readable.
 */
import { createHash } from 'node:crypto';
import { open } from 'node:fs/promises';
import { z } from 'zod';
import { errorMessage } from '#shared/contract/error-message.ts';
import { canonical } from '#shared/domain/canonical.ts';
import { requiredLine } from '#shared/domain/text.ts';
import { type ErrorDetail, SystemError, errorDetail } from '#shared/contract/system-errors.ts';
import { ANCHOR_BYTES } from './trust-anchor.ts';
import { deriveInvitationId, SECRET_BYTES } from './secrets.ts';

const FORMAT = 1;
const KIND = 'printraft shop key';
/** Real key files are under 1 KiB. */
const MAX_BYTES = 16 * 1024;

const base64url = (minimum: number, maximum: number) =>
  z.string().refine((text) => {
    const bytes = Buffer.from(text, 'base64url');
    return bytes.length >= minimum && bytes.length <= maximum && bytes.toString('base64url') === text;
  }, 'must be base64url of the expected length');

const Contents = z.strictObject({
  /** The shop's display name. */
  shop: requiredLine(80),
  clusterId: z.string().min(8).max(64),
  /** Fingerprint of the newest CA when the file was created, base64url. */
  authority: base64url(ANCHOR_BYTES, 32),
  /** base64url. */
  secret: base64url(SECRET_BYTES, SECRET_BYTES),
  /** Informational, by the creator's wall clock. Expiry is enforced in cluster time. */
  until: z.iso.datetime(),
});

const File = z.strictObject({
  kind: z.literal(KIND),
  format: z.literal(FORMAT),
  ...Contents.shape,
  id: z.string(),
  check: z.string(),
});

export type KeyContents = Readonly<z.output<typeof Contents>>;
/** `id`: the invitation's ID in the roster (see `deriveInvitationId`). */
export type KeyFile = KeyContents & Readonly<{ id: string }>;

export type KeyFileFault = 'damaged' | 'newer' | 'unreadable' | 'missing' | 'notAKey';

/** A key file cannot be used. The message is shown to the user. */
export class KeyFileError extends SystemError {
  override readonly name = 'KeyFileError';
  readonly fault: KeyFileFault;

  constructor(fault: KeyFileFault, detail: ErrorDetail, options?: ErrorOptions) {
    super(detail, options);
    this.fault = fault;
  }
}

export function formatKeyFile(contents: KeyContents): string {
  const { shop, clusterId, authority, secret, until } = contents;
  const fields = { shop, clusterId, authority, secret, until };
  const id = deriveInvitationId(Buffer.from(secret, 'base64url'));
  return `${JSON.stringify({ kind: KIND, format: FORMAT, ...fields, id, check: checksumOf(fields) }, null, 2)}\n`;
}

/** Throws KeyFileError. `path` is used only in error messages. */
export function parseKeyFile(text: string, path: string): KeyFile {
  let value: unknown;
  try {
    // Notepad adds a byte order mark.
    value = JSON.parse(text.replace(/^\ufeff/, ''));
  } catch (cause) {
    throw damagedError(path, cause);
  }
  const preface = z.object({ kind: z.literal(KIND), format: z.number() }).safeParse(value);
  if (!preface.success)
    throw new KeyFileError('notAKey', errorDetail('notAKeyFile', { path }), { cause: preface.error });
  if (preface.data.format > FORMAT) throw new KeyFileError('newer', errorDetail('keyFileNewer', { path }));
  const parsed = File.safeParse(value);
  if (!parsed.success) throw damagedError(path, parsed.error);
  const { id, shop, clusterId, authority, secret, until, check } = parsed.data;
  const contents = { shop, clusterId, authority, secret, until };
  if (check !== checksumOf(contents) || id !== deriveInvitationId(Buffer.from(secret, 'base64url')))
    throw damagedError(path);
  return { ...contents, id };
}

/**
 * Rejects with KeyFileError. Ignores file permissions, since an installer may have made it world-readable.
 */
export async function readKeyFile(path: string): Promise<KeyFile> {
  return parseKeyFile(await readBounded(path), path);
}

/** Rejects a file over `MAX_BYTES` without reading all of it. */
async function readBounded(path: string): Promise<string> {
  try {
    const handle = await open(path, 'r');
    try {
      const { bytesRead, buffer } = await handle.read(Buffer.alloc(MAX_BYTES + 1), 0, MAX_BYTES + 1, 0);
      if (bytesRead > MAX_BYTES) throw new KeyFileError('notAKey', errorDetail('keyFileTooLarge', { path }));
      return buffer.toString('utf8', 0, bytesRead);
    } finally {
      await handle.close();
    }
  } catch (cause) {
    if (cause instanceof KeyFileError) throw cause;
    if (codeOf(cause) === 'ENOENT')
      throw new KeyFileError('missing', errorDetail('keyFileMissing', { path }), { cause });
    const reason = reasonOf(cause);
    throw new KeyFileError('unreadable', errorDetail('keyFileUnreadable', { path, reason }), { cause });
  }
}

function checksumOf(contents: KeyContents): string {
  return createHash('sha256')
    .update(`${KIND} ${FORMAT} ${canonical(contents)}`)
    .digest('base64url')
    .slice(0, 16);
}

function damagedError(path: string, cause?: unknown): KeyFileError {
  return new KeyFileError('damaged', errorDetail('keyFileDamaged', { path }), { cause });
}

function reasonOf(cause: unknown): ErrorDetail | string {
  const code = codeOf(cause);
  if (code === 'EACCES' || code === 'EPERM') return errorDetail('permissionDenied');
  if (code === 'EISDIR') return errorDetail('isFolder');
  return errorMessage(cause);
}

function codeOf(cause: unknown): string | null {
  return cause instanceof Error && 'code' in cause ? String(cause.code) : null;
}
