/**
 * Crockford's base 32 (https://www.crockford.com/base32.html), for text that people read out, type or paste.
 * It is case-insensitive, reads O as 0 and I and L as 1, and has no U.
 */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

/** Lists both cases explicitly, because `toUpperCase` maps some non-ASCII letters to ASCII. */
const VALUES: ReadonlyMap<string, number> = new Map([
  ...Array.from(ALPHABET).flatMap((letter, value): [string, number][] => [
    [letter, value],
    [letter.toLowerCase(), value],
  ]),
  ...Array.from('Oo').map((letter): [string, number] => [letter, 0]),
  ...Array.from('IiLl').map((letter): [string, number] => [letter, 1]),
]);

export function encodeBase32(bytes: Uint8Array): string {
  let text = '';
  let bits = 0;
  let buffer = 0;
  for (const byte of bytes) {
    buffer = (buffer << 8) | byte;
    for (bits += 8; bits >= 5;) {
      bits -= 5;
      text += ALPHABET.charAt((buffer >>> bits) & 31);
    }
    buffer &= (1 << bits) - 1;
  }
  return bits === 0 ? text : text + ALPHABET.charAt((buffer << (5 - bits)) & 31);
}

/** Returns null if a character is invalid. `rest` holds the trailing bits that do not fill a byte. */
export function decodeBase32(text: string): { bytes: Uint8Array; rest: number } | null {
  const bytes: number[] = [];
  let bits = 0;
  let buffer = 0;
  for (const character of text) {
    const value = VALUES.get(character);
    if (value === undefined) return null;
    buffer = (buffer << 5) | value;
    bits += 5;
    if (bits < 8) continue;
    bits -= 8;
    bytes.push(buffer >>> bits);
    buffer &= (1 << bits) - 1;
  }
  return { bytes: Uint8Array.from(bytes), rest: buffer };
}

/** Returns the encoded length of this many bytes. */
export function base32Length(bytes: number): number {
  return Math.ceil((bytes * 8) / 5);
}
