/**
 * Extracts an invitation from pasted text: a quoted or wrapped email, a chat message, HTML or a
 * `printraft://` link. The workstation parses and validates it.
 */

import { tryDecodeUri } from '#shared/lib/strings.ts';

/** Crockford base 32: O reads as 0, I and L as 1, and U is unused. */
const DIGITS = '0123456789abcdefghjkmnpqrstvwxyz';
/** Allowed between digits: whitespace, dashes, email quote markers and invisible characters. */
const SEPARATOR = /[\s\p{Pd}\p{Cf}\u2212>|=]/u;
const SEPARATORS = new RegExp(SEPARATOR.source, 'gu');
/** Matches text made up only of leading whitespace and punctuation. */
const OPENING = /^[\s\p{Pd}\p{Cf}>|"'“„‘‚«‹<([{]*$/u;
const PREFIX = /(?<![\p{L}\p{N}])pr[0-9oil]/giu;
/** Sizes in bytes of the length prefix and checksum, then the payload bounds. */
const FRAME = { length: 2, checksum: 5 } as const;
const PAYLOAD_BYTES = { least: 34, most: 1_102 } as const;
/** The contract's length limit. */
const MAX_LENGTH = 4_096;
/** Enough for a whole email. */
const MAX_SCAN_LENGTH = 100_000;
const MAX_CANDIDATES = 100;
/** Includes bidi marks. */
const INVISIBLE = /\p{Cf}/gu;

/** @returns the invitation as a single line, or null if the text has nothing resembling one */
export function extractInvitation(text: string): string | null {
  const scanned = text.slice(0, MAX_SCAN_LENGTH).replaceAll(INVISIBLE, '');
  const variants = [withoutTags(scanned), scanned, tryDecodeUri(scanned)];
  for (const variant of variants) {
    for (const candidate of findCandidates(variant)) {
      const digits = digitsOf(candidate.rest);
      // Canonical form: groups of five.
      if (digits !== null) return [candidate.prefix, ...(digits.match(/.{1,5}/g) ?? [])].join('-');
    }
  }
  // No complete invitation. Return the closest match so the workstation can diagnose it.
  for (const variant of variants) {
    const closest = findCandidates(variant).find(looksLikeInvitation);
    if (closest === undefined) continue;
    // Assume that it extends to the end of the paragraph.
    const [paragraph = ''] = closest.rest.split(/\n\s*\n/, 1);
    return `${closest.prefix}-${compact(paragraph)}`.slice(0, MAX_LENGTH);
  }
  return null;
}

/** A possible start of an invitation. */
type Candidate = Readonly<{ before: string; prefix: string; rest: string }>;

function findCandidates(text: string): readonly Candidate[] {
  return [...text.matchAll(PREFIX)].slice(0, MAX_CANDIDATES).map(({ 0: prefix, index }) => ({
    before: text.slice(0, index),
    prefix,
    rest: text.slice(index + prefix.length, index + 4 * MAX_LENGTH),
  }));
}

/** Whether the prefix has a version digit and is followed by a dash or starts the text. */
function looksLikeInvitation({ before, prefix, rest }: Candidate): boolean {
  if (!/^pr[0-9]$/i.test(prefix)) return false;
  return /^\s*\p{Pd}/u.test(rest) || (OPENING.test(before) && compact(rest) !== '');
}

/** Reads as many digits as the length prefix declares. Returns null on an invalid character or length. */
function digitsOf(text: string): string | null {
  let digits = '';
  let expectedLength = Infinity;
  for (const character of text) {
    if (SEPARATOR.test(character)) continue;
    if (valueOf(character) === null) return null;
    digits += character;
    if (digits.length === 4) {
      expectedLength = declaredLength(digits);
      if (expectedLength === Infinity) return null;
    }
    if (digits.length === expectedLength) return digits;
  }
  return null;
}

/** Total digit count, from the payload length in the first 16 bits. Infinity if out of bounds. */
function declaredLength(first: string): number {
  const bits = Array.from(first).reduce((sum, digit) => sum * 32 + (valueOf(digit) ?? 0), 0);
  const payloadBytes = Math.floor(bits / 2 ** 4);
  if (payloadBytes < PAYLOAD_BYTES.least || payloadBytes > PAYLOAD_BYTES.most) return Infinity;
  return Math.ceil(((FRAME.length + payloadBytes + FRAME.checksum) * 8) / 5);
}

function valueOf(character: string): number | null {
  // Reject non-ASCII characters that `toLowerCase` would map to Latin letters.
  if (!/^[0-9a-zA-Z]$/.test(character)) return null;
  const value = DIGITS.indexOf(character.toLowerCase().replace('o', '0').replace(/[il]/, '1'));
  return value === -1 ? null : value;
}

const compact = (text: string) => text.replaceAll(SEPARATORS, '').replace(/["'”’»›.,;:)\]}<]+$/u, '');

/** Strips HTML tags, but not an invitation in angle brackets. */
function withoutTags(text: string): string {
  return text
    .replaceAll(/<(?!\s*(?:pr[0-9]|printraft:))[!/a-z][^<>]*>/gi, '')
    .replaceAll(/&(?:nbsp|shy|#160|#173|#8203|#8209);/gi, ' ');
}
