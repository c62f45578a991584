/**
 * One way of checking everything this room writes as a JSON object. The rule belongs to no format
 * version, so that a newer file can be told from a damaged one.
 */
import { hash } from 'node:crypto';

export type Fields = Readonly<Record<string, unknown>>;

/** The first 16 hex digits of SHA-256 over the JSON of the fields, in their order. */
const checksum = (json: string | Uint8Array): string => hash('sha256', json).slice(0, 16);

/** Adds the checksum, as `crc`, over all other fields. */
export function seal<T extends Fields>(fields: T): T & { readonly crc: string } {
  return { ...fields, crc: checksum(JSON.stringify(fields)) };
}

/**
 * The line of a sealed object, with its end: for what is written with every change.
 * @param head with `body` and `tail` behind it the JSON of its fields
 */
export function sealedLine(head: string, body: Uint8Array, tail: string): Buffer {
  const length = Buffer.byteLength(head) + body.length + Buffer.byteLength(tail);
  // The checksum is written over the last brace and brings its own, which leaves one byte for the end of the line.
  const line = Buffer.allocUnsafe(length + END_LENGTH);
  const at = line.write(head);
  line.set(body, at);
  line.write(tail, at + body.length);
  line.write(`,"crc":"${checksum(line.subarray(0, length))}"}\n`, length - 1);
  return line;
}

/** Parses a sealed object; null if it is not JSON, not an object, or its checksum does not fit. */
export function unseal(text: string): Fields | null {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    return null;
  }
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed)) return null;
  const { crc, ...fields } = parsed as Record<string, unknown>;
  if (crc === ownChecksum(text)) return fields;
  return crc === checksum(JSON.stringify(fields)) ? fields : null;
}

/** As `sealedLine` ends a line. */
const END = /,"crc":"[0-9a-f]{16}"\}$/;
const END_LENGTH = 26;

/** The checksum of a text that `sealedLine` made, as it stands there: to write its fields anew takes longer than all the rest. */
function ownChecksum(text: string): string | null {
  return END.test(text.slice(-END_LENGTH)) ? checksum(`${text.slice(0, -END_LENGTH)}}`) : null;
}
