/**
 * The signed manifest of an update feed. Pure. The defences against replay are those of The Update Framework's timestamp
 * role (specification §5.4): a manifest expires, and none older than the last one seen is accepted.
 */
import { createPublicKey, type KeyObject, sign, verify } from 'node:crypto';
import { z } from 'zod';
import { DAY_MS } from '#shared/lib/time.ts';

export const MANIFEST_FILE = 'release.json';
export const MAX_MANIFEST_BYTES = 64 * 1024;
/** A prefix of the signed text, so that a signature that the same key made for another purpose does not count. */
const CONTEXT = 'PrintRaft release manifest 1\n';
/** A manifest from further in the future would make every later one look replayed. */
const MAX_CLOCK_ERROR_MS = DAY_MS;

export type PackageType = 'nsis' | 'mac' | 'appImage' | 'deb' | 'rpm';

/**
 * One downloadable package. `type` and `arch` accept any string, so that a later release can add values. `arch` is as
 * in `process.arch`.
 */
const Package = z.object({
  type: z.string(),
  arch: z.string(),
  file: z.string().regex(/^\w[\w.+~-]*$/),
  sizeBytes: z.int().positive(),
  sha512: z.base64().length(88),
});
export type Package = Readonly<z.output<typeof Package>>;

/** The one version on offer. Any other is withdrawn. */
const Manifest = z.object({
  version: z.string(),
  signedAt: z.iso.datetime(),
  expiresAt: z.iso.datetime(),
  packages: z.array(Package),
});
export type Manifest = Readonly<z.output<typeof Manifest>>;

/** The manifest is kept as text, so that the signed bytes need no canonical form. */
const Envelope = z.object({ manifest: z.string(), signature: z.base64() });

export class SignatureError extends Error {
  override readonly name = 'SignatureError';
}

/** @param text the 32 bytes of an Ed25519 public key, in Base64url. Returns null for anything else. */
export function parsePublicKey(text: unknown): KeyObject | null {
  if (typeof text !== 'string' || !/^[\w-]{43}$/.test(text)) return null;
  return createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x: text } });
}

/** The public half of a private key, as `parsePublicKey` reads it. */
export const formatPublicKey = (privateKey: KeyObject): string =>
  createPublicKey(privateKey).export({ format: 'jwk' }).x ?? '';

/** Returns the contents of `MANIFEST_FILE`. */
export function signManifest(unsigned: Manifest, privateKey: KeyObject): string {
  const manifest = JSON.stringify(Manifest.parse(unsigned));
  const signature = sign(null, Buffer.from(CONTEXT + manifest), privateKey).toString('base64');
  return `${JSON.stringify({ manifest, signature })}\n`;
}

/** `lastSignedAt` is that of the newest manifest seen so far. Times are epoch milliseconds. */
type Trust = Readonly<{ key: KeyObject; now: number; lastSignedAt: number }>;

/**
 * Returns the manifest, which may have expired.
 * @throws SyntaxError if `text` is not JSON, as a captive portal's page is not
 * @throws SignatureError if the signature is missing, wrong or replayed
 */
export function verifyManifest(text: string, { key, now, lastSignedAt }: Trust): Manifest {
  const { data } = Envelope.safeParse(JSON.parse(text));
  if (data === undefined) throw new SignatureError('The manifest is not signed.');
  if (!verify(null, Buffer.from(CONTEXT + data.manifest), key, Buffer.from(data.signature, 'base64')))
    throw new SignatureError('The signature is not that of the publisher.');
  const manifest = Manifest.parse(JSON.parse(data.manifest));
  const signedAt = Date.parse(manifest.signedAt);
  if (signedAt < lastSignedAt) throw new SignatureError('A newer manifest has replaced this one.');
  if (signedAt > now + MAX_CLOCK_ERROR_MS) throw new SignatureError('The manifest is from the future.');
  return manifest;
}
