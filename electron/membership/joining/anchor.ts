/**
 * A trust anchor lets a joiner authenticate the shop. It is at least the first 128 bits of a CA key's
 * fingerprint; a shorter prefix could be brute-forced.
 */
export const ANCHOR_BYTES = 16;

/** Truncates a fingerprint (base64url) for use in an invitation. */
export function anchorOf(fingerprint: string): string {
  return Buffer.from(fingerprint, 'base64url').subarray(0, ANCHOR_BYTES).toString('base64url');
}

export function isAnchoredBy(fingerprint: string, anchor: string): boolean {
  const wanted = Buffer.from(anchor, 'base64url');
  const found = Buffer.from(fingerprint, 'base64url');
  return wanted.length >= ANCHOR_BYTES && found.subarray(0, wanted.length).equals(wanted);
}
