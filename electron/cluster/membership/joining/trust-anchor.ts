/**
 * A trust anchor lets a joiner authenticate the shop. It is at least the first 128 bits of a CA key's
 * fingerprint; a shorter prefix could be brute-forced.
 */
export const ANCHOR_BYTES = 16;

/** Truncates a fingerprint (base64url) for use in an invitation. */
export function toAnchor(fingerprint: string): string {
  return Buffer.from(fingerprint, 'base64url').subarray(0, ANCHOR_BYTES).toString('base64url');
}

export function matchesAnchor(fingerprint: string, anchor: string): boolean {
  const expected = Buffer.from(anchor, 'base64url');
  const actual = Buffer.from(fingerprint, 'base64url');
  return expected.length >= ANCHOR_BYTES && actual.subarray(0, expected.length).equals(expected);
}
