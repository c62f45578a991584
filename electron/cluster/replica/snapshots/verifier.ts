/**
 * Verifies a snapshot while it is written. Parses the records as a loader would and recomputes the digest,
 * holding only one record in memory at a time.
 */
import { crc32 } from 'node:zlib';
import { canonical } from '#shared/domain/canonical.ts';
import type { ArchiveName } from '#shared/domain/model.ts';
import { archivedItem } from '../state-machine/archives.ts';
import { hashOf, HashSum } from '../state-machine/digest.ts';
import { StateError } from '../errors.ts';
import { keyItem } from '../state-machine/idempotency-keys.ts';
import { type Header, parseRecord } from './records.ts';
import { rowItem } from '../state-machine/row-digest.ts';
import { verifySegment, segmentItem } from '../state-machine/segments.ts';
import { sessionItems } from '../state-machine/sessions.ts';

/** A verified segment. `item` is its hash in the digest. */
type VerifiedSegment = Readonly<{ archive: ArchiveName; first: number; count: number; item: string }>;
/**
 * Segments that need no decompression, by `segmentKey`. Segments are immutable, so successive snapshots share
 * most of them. Null marks a segment loaded from a snapshot, which its writer verified.
 */
export type KnownSegments = Map<string, VerifiedSegment | null>;

const SEGMENT_PREFIX = /^\["segment",\{"archive":"(\w+)","first":(\d+),/;

/** A segment's position plus a checksum of its line, to catch memory corruption. Null for other records. */
function segmentKey(line: string): string | null {
  const match = SEGMENT_PREFIX.exec(line);
  return match && `${match[1]} ${match[2]} ${crc32(line)}`;
}

/** Call for each line of a loaded snapshot, or the next verification decompresses the whole history. */
export function markLoaded(known: KnownSegments, line: string): void {
  const key = segmentKey(line);
  if (key !== null && !known.has(key)) known.set(key, null);
}

export class SnapshotVerifier {
  readonly #known: KnownSegments;
  readonly #sum = new HashSum();
  /** Number of records seen per archive. */
  readonly #archiveLengths = { jobs: 0, prints: 0, orders: 0, activity: 0 };
  /** Archives for which unsealed records have been seen. */
  readonly #open = new Set<ArchiveName>();
  #header: Header | null = null;

  /** @param known cache shared between verifications; this one adds to it */
  constructor(known: KnownSegments) {
    this.#known = known;
  }

  /** @throws StateError */
  add(line: string): void {
    if (this.#header !== null && this.#addKnownSegment(line)) return;
    const record = parseRecord(line);
    if ((record.kind === 'state') !== (this.#header === null))
      throw new StateError('a snapshot must have exactly one header, as its first record');
    switch (record.kind) {
      case 'state':
        this.#header = record.value;
        return headerItems(record.value).forEach((item) => this.#addItem(item));
      case 'session':
        for (const item of sessionItems(record.value)) this.#addItem(item);
        return;
      case 'key':
        return this.#addItem(keyItem(record.value));
      case 'row':
        // Snapshots contain no deleted rows.
        if (record.change.entity !== null) this.#addItem(rowItem(record.change.table, record.change.entity));
        return;
      case 'segment': {
        const { archive, segment } = record;
        const key = segmentKey(line);
        if (key === null || !this.#known.has(key)) verifySegment(archive, segment);
        const { first, count } = segment;
        const known = { archive, first, count, item: hashOf(segmentItem(archive, segment)) };
        if (key !== null) this.#known.set(key, known);
        return this.#addSegment(known);
      }
      case 'archived':
        JSON.parse(record.line);
        this.#open.add(record.archive);
        return this.#addItem(
          archivedItem(record.archive, this.#archiveLengths[record.archive]++, record.line),
        );
    }
  }

  /** Counts a segment that an earlier snapshot already verified. Returns false for any other line. */
  #addKnownSegment(line: string): boolean {
    const key = segmentKey(line);
    const segment = key === null ? null : (this.#known.get(key) ?? null);
    if (segment !== null) this.#addSegment(segment);
    return segment !== null;
  }

  #addSegment({ archive, first, count, item }: VerifiedSegment): void {
    if (first !== this.#archiveLengths[archive] || this.#open.has(archive))
      throw new StateError(`a segment of "${archive}" is out of sequence`);
    this.#archiveLengths[archive] += count;
    this.#sum.add(item);
  }

  #addItem(item: string): void {
    this.#sum.add(hashOf(item));
  }

  /** @throws StateError if the records do not match the header's digest */
  assertValid(): void {
    if (this.#header !== null && this.#header.digest === this.#sum.toString()) return;
    throw new StateError(`the snapshot at index ${this.#header?.index ?? 0} does not match its digest`);
  }
}

/** Digest text of the singleton values. Must match what `StateMachine` adds. */
function headerItems({ bootstrap, roster }: Header): readonly string[] {
  return [
    ...(bootstrap === null ? [] : [canonical(['bootstrap', bootstrap])]),
    canonical(['roster', roster]),
  ];
}
