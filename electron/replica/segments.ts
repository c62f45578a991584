/** A full segment of an archive (`archives.ts`): what it consists of, how it is kept, and whether it holds what it says. */
import { hash } from 'node:crypto';
import { inflateRawSync } from 'node:zlib';
import { canonical } from '../../shared/domain/canonical.ts';
import type { ArchiveName } from '../../shared/domain/model.ts';
import { StateError } from './errors.ts';

/** A full segment: as memory and snapshots hold it. */
export type Segment = Readonly<{
  /** The position of its first record. */
  first: number;
  count: number;
  /** None where an id is the number of the record: of activities. */
  ids: readonly string[];
  /** SHA-256 of its text, in hexadecimal. */
  sha256: string;
  /** The text, deflated: one line of canonical JSON a record. */
  bytes: Buffer;
}>;

/** A full segment as the digest counts it. */
export const segmentItem = (name: ArchiveName, { first, count, sha256, ids }: Segment) =>
  canonical(['segment', name, first, count, sha256, ids]);

export const isNumbered = (name: ArchiveName) => name === 'activity';

export const hasItsIds = (name: ArchiveName, { count, ids }: Segment) =>
  ids.length === (isNumbered(name) ? 0 : count);

/** @throws StateError where a segment does not hold what it says */
export function assertWhole(name: ArchiveName, segment: Segment): void {
  const { bytes, sha256, count } = segment;
  const text = inflate(bytes);
  if (hash('sha256', text) === sha256 && linesIn(text) === count && hasItsIds(name, segment)) return;
  throw new StateError(`a segment of "${name}" does not hold what it says`);
}

/** Records hold no line breaks as they are: JSON writes them in another way. */
function linesIn(text: string): number {
  let lines = 1;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) lines += 1;
  return lines;
}

/** Longer than any segment: its last record may be the longest there is. */
const MAX_TEXT = 64 * 1024 * 1024;

/** The text of a segment. @throws StateError */
export function inflate(bytes: Buffer): string {
  try {
    return inflateRawSync(bytes, { maxOutputLength: MAX_TEXT }).toString('utf8');
  } catch (cause) {
    throw new StateError('a segment of an archive cannot be unpacked', { cause });
  }
}
