/**
 * Mutual TLS 1.3 without session resumption. OpenSSL only proves that the peer holds its certificate's key.
 * The certificate is verified separately, because verification must not depend on dates.
 */
import { constants } from 'node:crypto';
import { Duplex } from 'node:stream';
import { connect, createSecureContext, type SecureContext, TLSSocket } from 'node:tls';
import type { Address, TlsIdentity } from './types.ts';

/** ALPN protocol (RFC 7301) of the main connection between members. */
export const PEER_PROTOCOL = 'printraft/2';
/** See `BulkPool`. */
export const BULK_PROTOCOL = 'printraft-bulk/1';
export const JOIN_PROTOCOL = 'printraft-join/1';

/** An identity with its TLS context, used for both client and server handshakes. */
export type Credentials = Readonly<{ identity: TlsIdentity; context: SecureContext }>;

/** Throws if the certificate or key is invalid, or if they do not match. */
export function createCredentials(identity: TlsIdentity): Credentials {
  const context = createSecureContext({
    key: toPem('PRIVATE KEY', identity.privateKey),
    cert: toPem('CERTIFICATE', identity.certificate),
    // Otherwise Node loads about 140 irrelevant public CAs, blocking the event loop for up to 100 ms.
    ca: [],
    minVersion: 'TLSv1.3',
    maxVersion: 'TLSv1.3',
    // A resumed session could present an outdated certificate.
    secureOptions: constants.SSL_OP_NO_TICKET,
    sessionIdContext: 'printraft',
  });
  return { identity, context };
}

/** Starts the server handshake on an accepted socket. Emits 'secure' when done. */
export function acceptTls(socket: Duplex, { context }: Credentials, protocols: string[]): TLSSocket {
  return new TLSSocket(socket, {
    isServer: true,
    secureContext: context,
    requestCert: true,
    rejectUnauthorized: false,
    ALPNProtocols: protocols,
  });
}

/** Starts the client handshake, connecting first if given an address. Emits 'secureConnect' when done. */
export function dialTls(to: Address | Duplex, { context }: Credentials, protocol: string): TLSSocket {
  return connect({
    ...(to instanceof Duplex ? { socket: to } : to),
    secureContext: context,
    rejectUnauthorized: false,
    ALPNProtocols: [protocol],
    // Omit SNI, which would reveal the host name on the LAN.
    servername: '',
  });
}

/** Returns the peer's DER certificate, or null if it presented none. */
export function peerCertificate(socket: TLSSocket): Uint8Array | null {
  return socket.getPeerX509Certificate()?.raw ?? null;
}

/** Wraps base64 DER as PEM (RFC 7468). */
export function toPem(label: string, base64: string): string {
  const lines = base64.match(/.{1,64}/g) ?? [];
  return [`-----BEGIN ${label}-----`, ...lines, `-----END ${label}-----`, ''].join('\n');
}
