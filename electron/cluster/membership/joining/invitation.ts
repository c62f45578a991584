/**
 * Text form of an invitation, safe for email, chat, paper and typing: `PR1-` followed by groups of
 * Crockford's base 32. A length and a 40-bit checksum distinguish a truncated or mistyped invitation from one
 * that the shop rejects.
 */
import { createHash } from 'node:crypto';
import { base32Length, decodeBase32, encodeBase32 } from './base32.ts';
import { type MembershipMessage, membershipMessage } from '#shared/contract/membership-messages.ts';
import { type InvitationContents, packContents, unpackContents } from './invitation-codec.ts';
import { deriveInvitationId } from './secrets.ts';

const VERSION = 1;
const LENGTH_BYTES = 2;
const CHECKSUM_BYTES = 5;
const GROUP_LENGTH = 5;
/** Well above the longest invitation. Longer input is not parsed. */
const MAX_TEXT = 8_192;

/** `id`: the invitation's ID in the roster (see `deriveInvitationId`). */
type Invitation = InvitationContents & Readonly<{ id: string }>;

type InvitationFault = 'invitationIncomplete' | 'invitationMistyped' | 'invitationTooNew' | 'notAnInvitation';

export type ParsedInvitation =
  | Readonly<{ ok: true; invitation: Invitation }>
  | (Readonly<{ ok: false; fault: InvitationFault }> & MembershipMessage);

/** Whitespace, invisible characters and any dash that a mail client might substitute for a hyphen. */
const SEPARATORS = /[\s\p{Pd}\u2212\u00ad\u200b-\u200f\u2060\ufeff]+/gu;
const PREFIX = /^pr([0-9oil])(.*)$/is;

/** Throws RangeError if the contents are invalid (see `packContents`). */
export function formatInvitation(contents: InvitationContents): string {
  const packed = packContents(contents);
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt16BE(packed.length);
  const body = Buffer.concat([length, packed]);
  const digits = encodeBase32(Buffer.concat([body, checksumOf(body)]));
  return [`PR${VERSION}`, ...(digits.match(new RegExp(`.{1,${GROUP_LENGTH}}`, 'g')) ?? [])].join('-');
}

/** Parses typed or pasted text. Never throws. */
export function parseInvitation(text: string): ParsedInvitation {
  if (text.length > MAX_TEXT) return fault('notAnInvitation');
  const compact = text.replaceAll(SEPARATORS, '');
  const [, digit, body] = PREFIX.exec(compact) ?? [];
  if (digit === undefined || body === undefined)
    return fault(isTruncatedPrefix(compact) ? 'invitationIncomplete' : 'notAnInvitation');
  const parsed = parseBody(body);
  if (parseDigit(digit) === VERSION) return parsed;
  // If the body is valid for this version, only the prefix was mistyped.
  return fault(parseDigit(digit) > VERSION && !parsed.ok ? 'invitationTooNew' : 'invitationMistyped');
}

/** Accepts the same look-alike letters as the body. */
function parseDigit(character: string): number {
  return Number(character.replace(/o/i, '0').replace(/[il]/i, '1'));
}

function isTruncatedPrefix(text: string): boolean {
  return text !== '' && 'PR'.startsWith(text.toUpperCase());
}

function parseBody(digits: string): ParsedInvitation {
  const decoded = decodeBase32(digits);
  if (decoded === null) return fault('invitationMistyped');
  const bytes = Buffer.from(decoded.bytes);
  if (bytes.length < LENGTH_BYTES) return fault('invitationIncomplete');
  const length = LENGTH_BYTES + bytes.readUInt16BE() + CHECKSUM_BYTES;
  if (digits.length < base32Length(length)) return fault('invitationIncomplete');
  // Padding bits must be zero, or a change to the last character could go undetected.
  if (digits.length > base32Length(length) || decoded.rest !== 0) return fault('invitationMistyped');
  const body = bytes.subarray(0, length - CHECKSUM_BYTES);
  if (!checksumOf(body).equals(bytes.subarray(body.length, length))) return fault('invitationMistyped');
  const contents = unpackContents(body.subarray(LENGTH_BYTES));
  // A valid checksum over unknown contents means a newer version.
  if (contents === null) return fault('invitationTooNew');
  return { ok: true, invitation: { ...contents, id: deriveInvitationId(contents.secret) } };
}

function checksumOf(body: Uint8Array): Buffer {
  return createHash('sha256')
    .update(`printraft invitation ${VERSION}`)
    .update(body)
    .digest()
    .subarray(0, CHECKSUM_BYTES);
}

function fault(kind: InvitationFault): ParsedInvitation {
  return { ok: false, fault: kind, ...membershipMessage(kind) };
}
