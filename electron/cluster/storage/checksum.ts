/**
 * The checksum used for all JSON objects in storage. It is independent of the format version, so that a newer
 * file can be told from a corrupt one.
 */
import { hash } from 'node:crypto';

export type Fields = Readonly<Record<string, unknown>>;

/** The first 16 hex digits of SHA-256 over the JSON of the fields, in their order. */
const checksum = (json: string): string => hash('sha256', json).slice(0, 16);

/** Adds the checksum, as `crc`, over all other fields. */
export function withChecksum<T extends Fields>(fields: T): T & { readonly crc: string } {
  return { ...fields, crc: checksum(JSON.stringify(fields)) };
}

/**
 * Returns the fields without `crc`, or null if the text is not a JSON object or the checksum does not match.
 */
export function parseChecksummed(text: string): Fields | null {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    return null;
  }
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed)) return null;
  const { crc, ...fields } = parsed as Record<string, unknown>;
  return crc === checksum(JSON.stringify(fields)) ? fields : null;
}
