/**
 * Verifies a snapshot while it is written. Parses the records as a loader would and recomputes the digest,
 * holding only one record in memory at a time.
 */
import { crc32 } from 'node:zlib';
import { canonical } from '../../shared/domain/canonical.ts';
import type { ArchiveName } from '../../shared/domain/model.ts';
import { archivedItem } from './archives.ts';
import { hashOf, HashSum } from './digest.ts';
import { StateError } from './errors.ts';
import { keyItem } from './keys.ts';
import { type Header, parseRecord } from './records.ts';
import { rowItem } from './row-digest.ts';
import { assertWhole, segmentItem } from './segments.ts';
import { sessionItems } from './sessions.ts';

/** A verified segment. `item` is its hash in the digest. */
type Segment = Readonly<{ archive: ArchiveName; first: number; count: number; item: string }>;
/**
 * Segments that need no decompression, by `segmentKey`. Segments are immutable, so successive snapshots share
 * most of them. Null marks a segment loaded from a snapshot, which its writer verified.
 */
export type KnownSegments = Map<string, Segment | null>;

const PLACE = /^\["segment",\{"archive":"(\w+)","first":(\d+),/;

/** A segment's position plus a checksum of its line, to catch memory corruption. Null for other records. */
function nameOf(line: string): string | null {
  const place = PLACE.exec(line);
  return place && `${place[1]} ${place[2]} ${crc32(line)}`;
}

/** Call for each line of a loaded snapshot, or the next verification decompresses the whole history. */
export function noteLoaded(known: KnownSegments, line: string): void {
  const name = nameOf(line);
  if (name !== null && !known.has(name)) known.set(name, null);
}

export class Recount {
  readonly #known: KnownSegments;
  readonly #sum = new HashSum();
  /** Number of records seen per archive. */
  readonly #filed = { jobs: 0, prints: 0, activity: 0 };
  /** Archives for which unsealed records have been seen. */
  readonly #open = new Set<ArchiveName>();
  #header: Header | null = null;

  /** @param known cache shared between verifications; this one adds to it */
  constructor(known: KnownSegments) {
    this.#known = known;
  }

  /** @throws NewerSnapshotError, StateError */
  take(line: string): void {
    if (this.#header !== null && this.#takeKnownSegment(line)) return;
    const record = parseRecord(line);
    if ((record.kind === 'state') !== (this.#header === null))
      throw new StateError('a snapshot begins with the header of its state and has no other');
    switch (record.kind) {
      case 'state':
        this.#header = record.value;
        return headerItems(record.value).forEach((item) => this.#count(item));
      case 'session':
        for (const item of sessionItems(record.value)) this.#count(item);
        return;
      case 'key':
        return this.#count(keyItem(record.value));
      case 'row':
        // Snapshots contain no deleted rows.
        if (record.change.entity !== null) this.#count(rowItem(record.change.table, record.change.entity));
        return;
      case 'segment': {
        const { archive, segment } = record;
        const name = nameOf(line);
        if (name === null || !this.#known.has(name)) assertWhole(archive, segment);
        const { first, count } = segment;
        const known = { archive, first, count, item: hashOf(segmentItem(archive, segment)) };
        if (name !== null) this.#known.set(name, known);
        return this.#takeSegment(known);
      }
      case 'archived':
        JSON.parse(record.line);
        this.#open.add(record.archive);
        return this.#count(archivedItem(record.archive, this.#filed[record.archive]++, record.line));
    }
  }

  /** Counts a segment that an earlier snapshot already verified. Returns false for any other line. */
  #takeKnownSegment(line: string): boolean {
    const segment = this.#known.get(nameOf(line) ?? '') ?? null;
    if (segment !== null) this.#takeSegment(segment);
    return segment !== null;
  }

  #takeSegment({ archive, first, count, item }: Segment): void {
    if (first !== this.#filed[archive] || this.#open.has(archive))
      throw new StateError(`a segment of "${archive}" does not follow the one before`);
    this.#filed[archive] += count;
    this.#sum.add(item);
  }

  #count(item: string): void {
    this.#sum.add(hashOf(item));
  }

  /** @throws StateError if the records do not match the header's digest */
  assertWhole(): void {
    if (this.#header !== null && this.#header.digest === this.#sum.toString()) return;
    throw new StateError(
      `a snapshot of entry ${this.#header?.index ?? 0} does not hold the state that it says`,
    );
  }
}

/** Digest text of the singleton values. Must match what `StateMachine` adds. */
function headerItems({ v, founding, roster }: Header): readonly string[] {
  return [
    canonical(['version', v]),
    ...(founding === null ? [] : [canonical(['founding', founding])]),
    canonical(['roster', roster]),
  ];
}
