/** Format and verification of sealed archive segments. */
import { hash } from 'node:crypto';
import { inflateRawSync } from 'node:zlib';
import { canonical } from '#shared/domain/canonical.ts';
import type { ArchiveName } from '#shared/domain/model.ts';
import { StateError } from '../errors.ts';

/** A sealed segment, as held in memory and in snapshots. */
export type Segment = Readonly<{
  /** The position of its first record. */
  first: number;
  count: number;
  /** Empty for activities, whose ids are their sequence numbers. */
  ids: readonly string[];
  /** Each of the records' `archiveKeysOf`, with its record's id. Absent if there is none. */
  keys?: readonly (readonly [id: string, key: string])[];
  /** SHA-256 of its text, in hexadecimal. */
  sha256: string;
  /** The deflated text: one line of canonical JSON per record. */
  bytes: Buffer;
}>;

/** Digest text of a sealed segment. */
export const segmentItem = (name: ArchiveName, { first, count, sha256, ids, keys = [] }: Segment) =>
  canonical(['segment', name, first, count, sha256, ids, ...keys]);

export const isNumbered = (name: ArchiveName) => name === 'activity';

export const hasExpectedIds = (name: ArchiveName, { count, ids }: Segment) =>
  ids.length === (isNumbered(name) ? 0 : count);

/** @throws StateError if the content does not match the hash, count or ids */
export function verifySegment(name: ArchiveName, segment: Segment): void {
  const { bytes, sha256, count } = segment;
  const text = inflate(bytes);
  if (hash('sha256', text) === sha256 && countLines(text) === count && hasExpectedIds(name, segment)) return;
  throw new StateError(`a segment of "${name}" does not match its metadata`);
}

/** JSON escapes line breaks, so each line is one record. */
function countLines(text: string): number {
  let lines = 1;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) lines += 1;
  return lines;
}

/** Exceeds any valid segment, even one that ends with the largest possible record. */
const MAX_TEXT = 64 * 1024 * 1024;

/**
 * Decompresses a segment.
 * @throws StateError
 */
export function inflate(bytes: Buffer): string {
  try {
    return inflateRawSync(bytes, { maxOutputLength: MAX_TEXT }).toString('utf8');
  } catch (cause) {
    throw new StateError('could not decompress an archive segment', { cause });
  }
}
