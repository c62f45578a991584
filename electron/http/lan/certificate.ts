/**
 * The self-signed certificate for HTTPS on the LAN, stored with its key in the data directory. Users verify
 * it by fingerprint when the browser asks.
 */
import { createPrivateKey, webcrypto, X509Certificate } from 'node:crypto';
import { chmod } from 'node:fs/promises';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { z } from 'zod';
import { SystemError, errorDetail } from '#shared/contract/system-errors.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { readTextFile, SECRET_MODE, writeAtomically } from '../../platform/files.ts';
import { loadX509 } from '../../platform/x509.ts';
import type { MachineNames } from './addresses.ts';

/** PEM-encoded. `cert` may include the issuer chain. */
export type LanCertificate = Readonly<{ key: string; cert: string }>;

/** Returns a certificate for the given names. Called again when they change. */
export type CertificateSource = (names: MachineNames) => Promise<LanCertificate>;

/** No certificate is available. The message is user-facing. */
export class CertificateError extends SystemError {
  override readonly name = 'CertificateError';
}

const FORMAT = 1;
const CertificateFile = z.strictObject({ format: z.literal(FORMAT), key: z.string(), cert: z.string() });

/** ECDSA P-256 is supported by all browsers and by Electron's BoringSSL. */
const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;
/** The longest lifetime that Apple platforms accept (support.apple.com/102028). */
const LIFETIME_MS = 397 * DAY_MS;
const RENEW_BEFORE_MS = 30 * DAY_MS;
/** Allows for devices whose clocks are behind. */
const BACKDATE_MS = 2 * DAY_MS;

/** Always included, so that the server also works locally. */
const LOOPBACK: MachineNames = { addresses: ['127.0.0.1', '::1'], names: ['localhost'] };

/**
 * Stores the certificate in `lan-certificate.json` and renews it, with the same key, when it lacks a name or
 * is about to expire. The source rejects with `CertificateError`.
 */
export function createSelfSignedSource(directory: string, now: () => number = Date.now): CertificateSource {
  const path = join(directory, 'lan-certificate.json');
  return async (names) => {
    const all = {
      addresses: [...LOOPBACK.addresses, ...names.addresses],
      names: [...LOOPBACK.names, ...names.names],
    };
    const stored = await read(path);
    if (stored !== null && isUsable(stored.cert, all, now())) return stored;
    const generated = await generate(all, now(), stored?.key ?? null);
    try {
      await writeAtomically(
        path,
        `${JSON.stringify({ format: FORMAT, ...generated }, null, 2)}\n`,
        SECRET_MODE,
      );
    } catch (cause) {
      throw new CertificateError(errorDetail('certificateNotSaved', { path }), { cause });
    }
    return generated;
  };
}

/**
 * Returns the leaf certificate's SHA-256 fingerprint in the format browsers show. Throws if it cannot be
 * parsed.
 */
export const fingerprintOf = ({ cert }: LanCertificate): string => new X509Certificate(cert).fingerprint256;

/** Returns null if the file is missing or unusable. */
async function read(path: string): Promise<LanCertificate | null> {
  let value: unknown;
  try {
    const text = await readTextFile(path);
    if (text === null) return null;
    if (process.platform !== 'win32') await chmod(path, SECRET_MODE);
    value = JSON.parse(text);
  } catch {
    return null;
  }
  const header = z.object({ format: z.number() }).safeParse(value);
  if (header.success && header.data.format > FORMAT) {
    throw new CertificateError(errorDetail('newerOwnFile', { path }));
  }
  try {
    const { key, cert } = CertificateFile.parse(value);
    return new X509Certificate(cert).checkPrivateKey(createPrivateKey(key)) ? { key, cert } : null;
  } catch {
    return null;
  }
}

/** Whether the certificate is valid, not about to expire, and covers all the names. */
function isUsable(cert: string, { addresses, names }: MachineNames, now: number): boolean {
  const parsed = new X509Certificate(cert);
  const isCurrent = Date.parse(parsed.validFrom) <= now && now < Date.parse(parsed.validTo) - RENEW_BEFORE_MS;
  return (
    isCurrent &&
    addresses.every((address) => parsed.checkIP(address) !== undefined) &&
    names.every((name) => parsed.checkHost(name) !== undefined)
  );
}

async function generate(
  { addresses, names }: MachineNames,
  now: number,
  pem: string | null,
): Promise<LanCertificate> {
  const keys =
    pem === null
      ? await webcrypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify'])
      : await importKeyPair(pem);
  const x509 = await loadX509();
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    keys,
    name: 'CN=PrintRaft workstation',
    notBefore: new Date(now - BACKDATE_MS),
    notAfter: new Date(now - BACKDATE_MS + LIFETIME_MS),
    signingAlgorithm: ALGORITHM,
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
      new x509.SubjectAlternativeNameExtension([
        ...names.map((value) => ({ type: 'dns' as const, value })),
        ...addresses.filter((value) => isIP(value) !== 0).map((value) => ({ type: 'ip' as const, value })),
      ]),
    ],
  });
  const key = Buffer.from(await webcrypto.subtle.exportKey('pkcs8', keys.privateKey));
  return { key: privatePem(key), cert: certificate.toString('pem') };
}

const privatePem = (pkcs8: Buffer): string =>
  createPrivateKey({ key: pkcs8, format: 'der', type: 'pkcs8' }).export({
    format: 'pem',
    type: 'pkcs8',
  });

/** Derives the key pair from a private key. */
async function importKeyPair(pem: string): Promise<webcrypto.CryptoKeyPair> {
  const privateKey = createPrivateKey(pem);
  const { kty, crv, x, y } = privateKey.export({ format: 'jwk' });
  const publicJwk = { kty, crv, x, y } as webcrypto.JsonWebKey;
  const der = privateKey.export({ format: 'der', type: 'pkcs8' });
  const { subtle } = webcrypto;
  return {
    privateKey: await subtle.importKey('pkcs8', der, ALGORITHM, true, ['sign']),
    publicKey: await subtle.importKey('jwk', publicJwk, ALGORITHM, true, ['verify']),
  };
}
