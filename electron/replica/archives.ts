/**
 * What is over, kept small: records in the order in which they came in, as segments of text that are sealed under
 * their SHA-256 and packed once they are full. The state's digest counts a sealed segment as one item, so that a node
 * that starts with a hundred thousand records has hundreds of items to look at. Which records a segment holds follows
 * from the records alone, so every node seals the same.
 */
import { canonical } from '../../shared/domain/canonical.ts';
import type { ArchiveName, Archived, Stretch } from '../../shared/domain/model.ts';
import type { Filed } from '../../shared/domain/tables.ts';
import { type Item, itemOf, type Items } from './digest.ts';
import { StateError } from './errors.ts';
import { isFull, Packing } from './packing.ts';
import { hasItsIds, inflate, isNumbered, type Segment, segmentItem } from './segments.ts';

/** Unpacked segments that are kept: reading on where one was costs nothing. */
const KEPT = 4;

/** Everything of an archive as it is now, for a snapshot. */
export type FrozenArchive = Readonly<{ segments: readonly Segment[]; open: readonly string[] }>;

/** A record that is in no full segment yet. */
class Open implements Item {
  hash: string | null = null;
  place = 0;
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

const linesOf = (records: readonly Open[]): readonly string[] => records.map(({ line }) => line);

export class SegmentedArchive<A extends ArchiveName> implements Filed<Archived[A]> {
  readonly #name: A;
  readonly #items: Items;
  readonly #segments: Segment[] = [];
  /** The newest records, which fill no segment yet. */
  #open: Open[] = [];
  #openIds: string[] = [];
  #openCharacters = 0;
  /** Where the newest record of each id is. */
  readonly #positions = new Map<string, number>();
  readonly #unpacked = new Map<Segment, readonly string[]>();
  readonly #written = new WeakMap<Archived[A], string>();
  readonly #packing = new Packing();

  constructor(name: A, items: Items) {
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
    return this.#positionOf(id) !== undefined;
  }

  get(id: string): Archived[A] | undefined {
    const position = this.#positionOf(id);
    return position === undefined ? undefined : this.at(position);
  }

  get #isNumbered(): boolean {
    return isNumbered(this.#name);
  }

  #positionOf(id: string): number | undefined {
    if (!this.#isNumbered) return this.#positions.get(id);
    const number = Number(id);
    const isOne = Number.isInteger(number) && number >= 1 && number <= this.length && String(number) === id;
    return isOne ? number - 1 : undefined;
  }

  at(position: number): Archived[A] | undefined {
    const line = this.#line(position);
    return line === undefined ? undefined : this.#record(line);
  }

  /** Up to a segment. It is not kept: whoever searches reads each one once. */
  stretch(end: number): Stretch {
    const sealed = this.#sealed;
    if (end > sealed) return { first: sealed, text: linesOf(this.#open.slice(0, end - sealed)).join('\n') };
    const segment = this.#segmentOf(end - 1);
    if (segment === undefined) return { first: 0, text: '' };
    const text = (this.#unpacked.get(segment) ?? [inflate(segment.bytes)]).join('\n');
    // Whoever has come to the middle of a segment has seen its end.
    const lines = end - segment.first;
    return { first: segment.first, text: lines === segment.count ? text : firstLines(text, lines) };
  }

  /**
   * Puts records into words that will be added next, and packs the segments that they fill, in steps: of many, each can have
   * a turn of its own.
   */
  write(records: readonly Archived[A][]): Generator<undefined, void> {
    const lines = linesOf(this.#open);
    const filling = { first: this.#sealed, lines, characters: this.#openCharacters };
    return this.#packing.expect(this.#linesFor(records), filling);
  }

  *#linesFor(records: readonly Archived[A][]): Generator<string, void> {
    for (const record of records) {
      const line = canonical(record);
      this.#written.set(record, line);
      yield line;
    }
  }

  add(record: Archived[A]): void {
    this.#addLine(record.id, this.#written.get(record) ?? canonical(record));
  }

  /** Puts back a record of a snapshot that was in no full segment yet. */
  restoreLine(line: string): void {
    this.#addLine(this.#record(line).id, line);
  }

  /**
   * Puts back a full segment of a snapshot. What it holds was looked at when the snapshot was written (`recount.ts`), and is
   * covered by the checksum of its file: a long history has hundreds, and to unpack them all would keep a start waiting.
   * @throws StateError where it does not follow, or has not as many ids as records
   */
  restoreSegment(segment: Segment): void {
    if (segment.first !== this.length || this.#open.length > 0)
      throw new StateError(`a segment of "${this.#name}" does not follow the one before`);
    if (!hasItsIds(this.#name, segment)) throw new StateError(`a segment of "${this.#name}" lacks ids`);
    this.#seal(segment);
    segment.ids.forEach((id, i) => this.#positions.set(id, segment.first + i));
  }

  freeze(): FrozenArchive {
    return { segments: [...this.#segments], open: linesOf(this.#open) };
  }

  #addLine(id: string, line: string): void {
    const position = this.length;
    const record = new Open(this.#name, position, line);
    this.#items.add(record);
    if (!this.#isNumbered) {
      this.#positions.set(id, position);
      this.#openIds.push(id);
    }
    this.#open.push(record);
    this.#openCharacters += line.length + 1;
    if (isFull(this.#open.length, this.#openCharacters)) this.#close();
  }

  /** The open records become a segment. */
  #close(): void {
    const first = this.#sealed;
    for (const record of this.#open) this.#items.remove(record);
    const lines = linesOf(this.#open);
    const { sha256, bytes } = this.#packing.pack(first, lines);
    const segment = { first, count: lines.length, ids: this.#openIds, sha256, bytes };
    this.#open = [];
    this.#openIds = [];
    this.#openCharacters = 0;
    this.#seal(segment);
  }

  #seal(segment: Segment): void {
    this.#segments.push(segment);
    this.#items.add(itemOf(() => segmentItem(this.#name, segment)));
  }

  #line(position: number): string | undefined {
    const sealed = this.#sealed;
    if (position >= sealed) return this.#open[position - sealed]?.line;
    const segment = this.#segmentOf(position);
    return segment && this.#lines(segment)[position - segment.first];
  }

  #segmentOf(position: number): Segment | undefined {
    let [low, high] = [0, this.#segments.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      const segment = this.#segments[middle];
      if (segment !== undefined && segment.first + segment.count <= position) low = middle + 1;
      else high = middle;
    }
    return this.#segments[low];
  }

  #lines(segment: Segment): readonly string[] {
    const known = this.#unpacked.get(segment);
    if (known !== undefined) return known;
    if (this.#unpacked.size >= KEPT) {
      const [oldest] = this.#unpacked.keys();
      if (oldest !== undefined) this.#unpacked.delete(oldest);
    }
    const lines = inflate(segment.bytes).split('\n');
    this.#unpacked.set(segment, lines);
    return lines;
  }

  #record(line: string): Archived[A] {
    return JSON.parse(line) as Archived[A];
  }
}

/** A record that is in no full segment yet, as the digest counts it. */
export const archivedItem = (name: ArchiveName, position: number, line: string) =>
  `archived ${name} ${position} ${line}`;

function firstLines(text: string, count: number): string {
  return text.split('\n').slice(0, count).join('\n');
}
