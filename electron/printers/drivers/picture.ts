import type { Picture } from '#shared/contract/print-files.ts';

/** The formats that every browser shows and that cannot hold a script, by their first bytes in hex. */
const SIGNATURES = [
  ['image/jpeg', /^ffd8ff/],
  ['image/png', /^89504e470d0a1a0a/],
  ['image/webp', /^52494646.{8}57454250565038/],
  ['image/gif', /^474946383[79]61/],
  ['image/bmp', /^424d/],
] as const;

/** Tells a picture's type from its bytes, because devices often declare a wrong one. Null for anything else. */
export function toPicture(bytes: Uint8Array): Picture | null {
  const start = Buffer.from(bytes.subarray(0, 16)).toString('hex');
  const [type] = SIGNATURES.find(([, signature]) => signature.test(start)) ?? [];
  return type === undefined ? null : { type, bytes };
}
