/**
 * The shop's certificate authority (CA), which issues CA and member certificates. Certificates are DER and
 * keys PKCS8 or SPKI, all base64. Validity dates exist only for external tools. PrintRaft ignores them,
 * because clocks can be far off and certificates end by revocation (see `verifyCertificate`).
 */
import { randomBytes, webcrypto } from 'node:crypto';
import type { Extension, JsonName } from '@peculiar/x509';
import { loadX509, type X509 } from '../../../platform/x509.ts';
import { createKeyPair, ECDSA, publicKeyOf } from './keys.ts';
import { authorityCommonName, authorityUri, type LeafName, leafUri } from './certificate-names.ts';

export type Authority = Readonly<{
  /** Starts at 0 and increases with each rotation. */
  generation: number;
  certificate: string;
  privateKey: string;
}>;

export type AuthorityRequest = Readonly<{
  clusterId: string;
  generation: number;
  /** The CA being replaced. Absent only for generation 0, which is self-signed. */
  parent?: Pick<Authority, 'generation' | 'privateKey'>;
}>;

export type LeafRequest = LeafName & Readonly<{ publicKey: string }>;

/** A certificate could not be created from the given input. */
export class CertificateError extends Error {
  override readonly name = 'CertificateError';
}

const SIGNING = { name: 'ECDSA', hash: 'SHA-256' } as const;
const VALIDITY_YEARS = 20;

/** Creates a CA with a new key. Rejects with CertificateError. */
export async function createAuthority({
  clusterId,
  generation,
  parent,
}: AuthorityRequest): Promise<Authority> {
  if (generation !== (parent === undefined ? 0 : parent.generation + 1))
    throw new CertificateError(`An authority of generation ${generation} must directly follow its parent.`);
  const { privateKey, publicKey } = await createKeyPair();
  const certificate = await sign({
    subject: commonName(authorityCommonName(generation)),
    publicKey,
    issuer: {
      name: commonName(authorityCommonName(parent?.generation ?? 0)),
      key: parent?.privateKey ?? privateKey,
    },
    extensions: (x509) => [
      new x509.BasicConstraintsExtension(true, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
      uriExtension(x509, authorityUri({ clusterId, generation })),
    ],
  });
  return { generation, certificate, privateKey };
}

/**
 * Issues a member's client and server certificate. It grants membership, so call this only after the
 * admission is committed. Rejects with CertificateError for an unsupported key or a name that cannot be
 * encoded.
 */
export async function issueLeaf(
  authority: Pick<Authority, 'generation' | 'privateKey'>,
  { publicKey, ...name }: LeafRequest,
): Promise<string> {
  return sign({
    subject: commonName('PrintRaft workstation'),
    publicKey,
    issuer: {
      name: commonName(authorityCommonName(authority.generation)),
      key: authority.privateKey,
    },
    extensions: (x509) => [
      new x509.BasicConstraintsExtension(false, undefined, true),
      // Required by BoringSSL, because TLS 1.3 signs the handshake.
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([
        x509.ExtendedKeyUsage.serverAuth,
        x509.ExtendedKeyUsage.clientAuth,
      ]),
      uriExtension(x509, leafUri(name)),
    ],
  });
}

/**
 * Creates a joiner's self-signed certificate, which only identifies its key. Rejects with CertificateError.
 */
export async function createSelfSigned(privateKey: string): Promise<string> {
  const name = commonName('PrintRaft joiner');
  return sign({
    subject: name,
    publicKey: requirePublicKey(privateKey),
    issuer: { name, key: privateKey },
    extensions: (x509) => [
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([
        x509.ExtendedKeyUsage.serverAuth,
        x509.ExtendedKeyUsage.clientAuth,
      ]),
    ],
  });
}

type SigningRequest = Readonly<{
  subject: JsonName;
  publicKey: string;
  issuer: Readonly<{ name: JsonName; key: string }>;
  extensions: (x509: X509) => Extension[];
}>;

async function sign({ subject, publicKey, issuer, extensions }: SigningRequest): Promise<string> {
  try {
    const [x509, key, signingKey] = await Promise.all([
      loadX509(),
      webcrypto.subtle.importKey('spki', Buffer.from(publicKey, 'base64'), ECDSA, true, ['verify']),
      webcrypto.subtle.importKey('pkcs8', Buffer.from(issuer.key, 'base64'), ECDSA, false, ['sign']),
    ]);
    const certificate = await x509.X509CertificateGenerator.create(
      {
        serialNumber: serialNumber(),
        subject,
        issuer: issuer.name,
        ...validity(new Date()),
        signingAlgorithm: SIGNING,
        publicKey: key,
        signingKey,
        extensions: extensions(x509),
      },
      webcrypto,
    );
    return Buffer.from(certificate.rawData).toString('base64');
  } catch (cause) {
    throw new CertificateError('Could not create a certificate.', { cause });
  }
}

function requirePublicKey(privateKey: string): string {
  try {
    return publicKeyOf(privateKey);
  } catch (cause) {
    throw new CertificateError('Could not create a certificate: invalid private key.', { cause });
  }
}

/** For fixed text only. User-chosen values go in the URI, which can encode any character. */
function commonName(text: string): JsonName {
  return [{ CN: [text] }];
}

function uriExtension(x509: X509, value: string): Extension {
  return new x509.SubjectAlternativeNameExtension([{ type: 'url', value }]);
}

/** Positive, and at most 20 octets (RFC 5280 §4.1.2.2). */
function serialNumber(): string {
  const bytes = randomBytes(16);
  bytes[0] = ((bytes[0] ?? 0) & 0x7f) | 0x40;
  return bytes.toString('hex');
}

function validity(now: Date): { notBefore: Date; notAfter: Date } {
  const year = Math.max(2026, now.getUTCFullYear()) + VALIDITY_YEARS;
  return { notBefore: new Date(Date.UTC(2000, 0, 1)), notAfter: new Date(Date.UTC(year, 0, 1)) };
}
