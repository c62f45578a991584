/**
 * What the records of a snapshot amount to, read as whoever loads it will read them, but without becoming a state: a
 * snapshot is checked while it is written, in the room of one record at a time.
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

/** A full segment that was found to hold what it says. `item`: its hash in the digest. */
type Segment = Readonly<{ archive: ArchiveName; first: number; count: number; item: string }>;
/**
 * Those that need not be unpacked, by `nameOf` their line: a segment never changes, and every snapshot holds nearly the same as
 * the one before. Null: it came in a snapshot, with which it was checked.
 */
export type KnownSegments = Map<string, Segment | null>;

const PLACE = /^\["segment",\{"archive":"(\w+)","first":(\d+),/;

/** Where a segment stands, and a checksum of its line against faults of memory. Null: the line is of something else. */
function nameOf(line: string): string | null {
  const place = PLACE.exec(line);
  return place && `${place[1]} ${place[2]} ${crc32(line)}`;
}

/** To be told each line of a snapshot that is loaded: else the next one that is written unpacks the whole history. */
export function noteLoaded(known: KnownSegments, line: string): void {
  const name = nameOf(line);
  if (name !== null && !known.has(name)) known.set(name, null);
}

export class Recount {
  readonly #known: KnownSegments;
  readonly #sum = new HashSum();
  /** How many records each archive has so far. */
  readonly #filed = { jobs: 0, prints: 0, activity: 0 };
  /** Archives of which records came that are in no full segment. */
  readonly #open = new Set<ArchiveName>();
  #header: Header | null = null;

  /** @param known from the counts before; takes in what this one finds */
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
        // A snapshot holds no row that was taken away.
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

  /** @throws StateError unless the records are all that the header says */
  assertWhole(): void {
    if (this.#header !== null && this.#header.digest === this.#sum.toString()) return;
    throw new StateError(
      `a snapshot of entry ${this.#header?.index ?? 0} does not hold the state that it says`,
    );
  }
}

/** What there is once in a state, as the digest counts it: `Machine` adds the same bit by bit. */
function headerItems({ v, founding, roster }: Header): readonly string[] {
  return [
    canonical(['version', v]),
    ...(founding === null ? [] : [canonical(['founding', founding])]),
    canonical(['roster', roster]),
  ];
}
