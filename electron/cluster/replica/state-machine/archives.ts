/**
 * Compact storage for finished records. Records are appended to text segments, which are hashed (SHA-256) and
 * compressed once full. A sealed segment is a single digest item, so loading 100,000 records hashes only
 * hundreds of items. Segment boundaries depend on the records alone, so all nodes seal identical segments.
 */
import { canonical } from '#shared/domain/canonical.ts';
import type { ArchiveName, Archived, RawBlock } from '#shared/domain/model.ts';
import { withAddedFields } from '#shared/domain/state/added-fields.ts';
import { Groups } from '#shared/domain/state/groups.ts';
import { archiveKeysOf } from '#shared/domain/state/keys.ts';
import type { AppendableArchive } from '#shared/domain/state/tables.ts';
import { partitionPoint } from '#shared/lib/arrays.ts';
import { type DigestItem, createDigestItem, type DigestSink } from './digest.ts';
import { StateError } from '../errors.ts';
import { isFull, SegmentCompressor } from './segment-compressor.ts';
import { hasExpectedIds, inflate, isNumbered, type Segment, segmentItem } from './segments.ts';

/** Number of decompressed segments cached for sequential reads. */
const CACHED_SEGMENTS = 4;

/** A point-in-time copy of an archive, for a snapshot. */
export type FrozenArchive = Readonly<{ segments: readonly Segment[]; open: readonly string[] }>;

/** A record that is not yet in a sealed segment. */
class UnsealedRecord implements DigestItem {
  hash: string | null = null;
  slot = 0;
  readonly archive: ArchiveName;
  readonly position: number;
  readonly line: string;

  constructor(archive: ArchiveName, position: number, line: string) {
    this.archive = archive;
    this.position = position;
    this.line = line;
  }
  text(): string {
    return archivedItem(this.archive, this.position, this.line);
  }
}

const linesOf = (records: readonly UnsealedRecord[]): readonly string[] => records.map(({ line }) => line);

export class SegmentedArchive<A extends ArchiveName> implements AppendableArchive<Archived[A]> {
  readonly #name: A;
  readonly #items: DigestSink;
  readonly #segments: Segment[] = [];
  /** The newest records, not yet sealed. */
  #open: UnsealedRecord[] = [];
  #openIds: string[] = [];
  #openKeys: [id: string, key: string][] = [];
  #openCharacters = 0;
  /** Position of the newest record with each id. */
  readonly #positions = new Map<string, number>();
  readonly #keys = new Groups();
  readonly #cache = new Map<Segment, readonly string[]>();
  readonly #serialised = new WeakMap<Archived[A], string>();
  readonly #compressor = new SegmentCompressor();

  constructor(name: A, items: DigestSink) {
    this.#name = name;
    this.#items = items;
  }

  get length(): number {
    return this.#sealed + this.#open.length;
  }
  get #sealed(): number {
    const last = this.#segments.at(-1);
    return last === undefined ? 0 : last.first + last.count;
  }

  has(id: string): boolean {
    return this.positionOf(id) !== undefined;
  }

  get(id: string): Archived[A] | undefined {
    const position = this.positionOf(id);
    return position === undefined ? undefined : this.at(position);
  }

  find(key: string): Iterable<string> {
    return this.#keys.membersOf(key);
  }

  get #isNumbered(): boolean {
    return isNumbered(this.#name);
  }

  positionOf(id: string): number | undefined {
    if (!this.#isNumbered) return this.#positions.get(id);
    const number = Number(id);
    const isValid = Number.isInteger(number) && number >= 1 && number <= this.length && String(number) === id;
    return isValid ? number - 1 : undefined;
  }

  at(position: number): Archived[A] | undefined {
    const line = this.#line(position);
    return line === undefined ? undefined : this.#parseRecord(line);
  }

  /** Returns up to one segment of text before `end`. Not cached, because a search reads each segment once. */
  rawBlockBefore(end: number): RawBlock {
    const sealed = this.#sealed;
    if (end > sealed) return { first: sealed, text: linesOf(this.#open.slice(0, end - sealed)).join('\n') };
    const segment = this.#segmentOf(end - 1);
    if (segment === undefined) return { first: 0, text: '' };
    const text = (this.#cache.get(segment) ?? [inflate(segment.bytes)]).join('\n');
    // The caller reads backwards and has already seen the records from `end` on.
    const lines = end - segment.first;
    return { first: segment.first, text: lines === segment.count ? text : firstLines(text, lines) };
  }

  /**
   * Serialises records that are about to be added and compresses the segments they will fill. Yields between
   * steps so that a large batch does not block the event loop.
   */
  write(records: readonly Archived[A][]): Generator<undefined, void> {
    const lines = linesOf(this.#open);
    const filling = { first: this.#sealed, lines, characters: this.#openCharacters };
    return this.#compressor.precompress(this.#linesFor(records), filling);
  }

  *#linesFor(records: readonly Archived[A][]): Generator<string, void> {
    for (const record of records) {
      const line = canonical(record);
      this.#serialised.set(record, line);
      yield line;
    }
  }

  add(record: Archived[A]): void {
    this.#addLine(record, this.#serialised.get(record) ?? canonical(record));
  }

  /** Restores an unsealed record from a snapshot. */
  restoreLine(line: string): void {
    this.#addLine(this.#parseRecord(line), line);
  }

  /**
   * Restores a sealed segment from a snapshot without decompressing it, which would slow down startup. Its
   * content was verified when the snapshot was written and is covered by the file's checksum.
   * @throws StateError if the segment is out of order, or its id count differs from its record count
   */
  restoreSegment(segment: Segment): void {
    if (segment.first !== this.length || this.#open.length > 0)
      throw new StateError(`a segment of "${this.#name}" is out of sequence`);
    if (!hasExpectedIds(this.#name, segment)) throw new StateError(`a segment of "${this.#name}" lacks ids`);
    this.#seal(segment);
    segment.ids.forEach((id, i) => this.#positions.set(id, segment.first + i));
    for (const [id, key] of segment.keys ?? []) this.#keys.move(id, undefined, key);
  }

  freeze(): FrozenArchive {
    return { segments: [...this.#segments], open: linesOf(this.#open) };
  }

  #addLine(entity: Archived[A], line: string): void {
    const { id } = entity;
    for (const key of archiveKeysOf(entity)) {
      this.#keys.move(id, undefined, key);
      this.#openKeys.push([id, key]);
    }
    const position = this.length;
    const record = new UnsealedRecord(this.#name, position, line);
    this.#items.add(record);
    if (!this.#isNumbered) {
      this.#positions.set(id, position);
      this.#openIds.push(id);
    }
    this.#open.push(record);
    this.#openCharacters += line.length + 1;
    if (isFull(this.#open.length, this.#openCharacters)) this.#close();
  }

  /** Seals the open records into a segment. */
  #close(): void {
    const first = this.#sealed;
    for (const record of this.#open) this.#items.remove(record);
    const lines = linesOf(this.#open);
    const { sha256, bytes } = this.#compressor.compress(first, lines);
    const keys = this.#openKeys.length > 0 && { keys: this.#openKeys };
    const segment = { first, count: lines.length, ids: this.#openIds, ...keys, sha256, bytes };
    this.#open = [];
    this.#openIds = [];
    this.#openKeys = [];
    this.#openCharacters = 0;
    this.#seal(segment);
  }

  #seal(segment: Segment): void {
    this.#segments.push(segment);
    this.#items.add(createDigestItem(() => segmentItem(this.#name, segment)));
  }

  #line(position: number): string | undefined {
    const sealed = this.#sealed;
    if (position >= sealed) return this.#open[position - sealed]?.line;
    const segment = this.#segmentOf(position);
    return segment && this.#lines(segment)[position - segment.first];
  }

  #segmentOf(position: number): Segment | undefined {
    const index = partitionPoint(this.#segments, ({ first, count }) => first + count <= position);
    return this.#segments[index];
  }

  #lines(segment: Segment): readonly string[] {
    const cached = this.#cache.get(segment);
    if (cached !== undefined) return cached;
    if (this.#cache.size >= CACHED_SEGMENTS) {
      const [oldest] = this.#cache.keys();
      if (oldest !== undefined) this.#cache.delete(oldest);
    }
    const lines = inflate(segment.bytes).split('\n');
    this.#cache.set(segment, lines);
    return lines;
  }

  #parseRecord(line: string): Archived[A] {
    return withAddedFields(this.#name, JSON.parse(line) as object) as Archived[A];
  }
}

/** Digest text of an unsealed record. */
export const archivedItem = (name: ArchiveName, position: number, line: string) =>
  `archived ${name} ${position} ${line}`;

function firstLines(text: string, count: number): string {
  return text.split('\n').slice(0, count).join('\n');
}
