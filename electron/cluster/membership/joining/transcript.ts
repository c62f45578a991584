/**
 * Encodes the handshake transcript for signing and hashing. The encoding is canonical, so both sides get the
 * same bytes, and includes a purpose for domain separation.
 */
import { createHash } from 'node:crypto';
import { FORMAT } from '#shared/contract/format.ts';
import { canonical } from '#shared/domain/canonical.ts';
import { PROTOCOL } from './protocol.ts';

/**
 * Identifies a connection by the TLS key fingerprints at both ends, as this side saw them. A man in the
 * middle has different keys, so each side gets a different binding. The field names are part of the
 * transcript.
 */
export type Binding = Readonly<{
  clusterId: string;
  joiner: Readonly<{ node: string; name: string; key: string }>;
  memberKey: string;
  /** From the hello and the terms. They prevent replay from an earlier connection. */
  joinerNonce: string;
  memberNonce: string;
}>;

export type Purpose =
  | Readonly<{ purpose: 'authority' }>
  | Readonly<{ purpose: 'invitation'; invitation: string }>
  | Readonly<{ purpose: 'commitment'; by: 'joiner' | 'member'; opening: string }>
  | Readonly<{ purpose: 'digits'; joinerOpening: string; memberOpening: string }>;

export function encodeTranscript(binding: Binding, purpose: Purpose): Uint8Array {
  return Buffer.from(canonical({ protocol: PROTOCOL, version: FORMAT, ...purpose, binding }), 'utf8');
}

export function hashTranscript(transcript: Uint8Array): Buffer {
  return createHash('sha256').update(transcript).digest();
}
