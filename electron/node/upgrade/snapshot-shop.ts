/**
 * Reads a snapshot's records for the migrations, and writes them again. Archives stay compressed: the changes of all steps
 * are collected, and made in one pass at the end, a segment at a time.
 */
import { canonical } from '#shared/domain/canonical.ts';
import { type ArchiveName, ARCHIVES, TABLES } from '#shared/domain/model.ts';
import { withAddedFields } from '#shared/domain/state/added-fields.ts';
import { archiveKeysOf } from '#shared/domain/state/keys.ts';
import { type Change, type Fields, type OldArchive, OldShop } from '#shared/migrations/old-shop.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import { parseLine, parseRecord, segmentLine } from '../../cluster/replica/snapshots/records.ts';
import { compress } from '../../cluster/replica/state-machine/segment-compressor.ts';
import { inflate } from '../../cluster/replica/state-machine/segments.ts';
import { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import type { Records } from './types.ts';

export class SnapshotShop {
  readonly #archives = new Map<string, SnapshotArchive>(
    ARCHIVES.map((name) => [name, new SnapshotArchive(name)]),
  );
  readonly shop = new OldShop(this.#archives);

  static async read(records: Records): Promise<SnapshotShop> {
    const snapshot = new SnapshotShop();
    for await (const line of records) {
      const [kind, value] = parseLine(line) as [string, Fields];
      if (kind === 'state') snapshot.shop.header = value;
      else if (kind === 'segment' || kind === 'archived')
        snapshot.#archives.get(String(value['archive']))?.add(line);
      else snapshot.shop.rows(kind).push(value);
    }
    return snapshot;
  }

  /**
   * Gives new fields their defaults, and computes the digest.
   * @throws StateError if a live row does not match today's schema
   */
  async toRecords(): Promise<Iterable<string>> {
    const machine = new StateMachine();
    await runInSlices(this.#lines().map((line) => machine.restore(line)));
    return machine.freeze().records;
  }

  *#lines(): Generator<string, undefined> {
    yield JSON.stringify(['state', this.shop.header]);
    for (const [kind, rows] of this.shop.tables) {
      const table = TABLES.find((name) => name === kind);
      for (const row of rows) yield JSON.stringify([kind, table ? withAddedFields(table, row) : row]);
    }
    for (const archive of this.#archives.values()) yield* archive.lines();
  }
}

/** `containing` is null for a change that only fills in defaults, which is no reason to parse a record. */
type Pending = Readonly<{ change: Change; containing: string | null }>;

class SnapshotArchive implements OldArchive {
  readonly #name: ArchiveName;
  readonly #pending: Pending[] = [];
  /** Snapshot records: the sealed segments, then the newest records one by one. Each has had `skipped` of the changes. */
  readonly #lines: Readonly<{ line: string; skipped: number }>[] = [];

  constructor(name: ArchiveName) {
    this.#name = name;
  }

  add(line: string): void {
    this.#lines.push({ line, skipped: this.#pending.length });
  }

  append(record: Fields): void {
    this.add(this.#lineOf(canonical(record)));
  }

  change(change: Change, containing: string): void {
    this.#pending.push({ change, containing });
  }

  fill(change: Change): void {
    this.#pending.push({ change, containing: null });
  }

  *records(matching?: RegExp): Generator<Fields> {
    for (const { line, skipped } of this.#lines) {
      const pending = this.#pending.slice(skipped);
      for (const json of unpack(line).text.split('\n')) {
        const record = isAffected(json, pending) ? changed(json, pending) : undefined;
        if (matching?.test(record ? canonical(record) : json) ?? true) yield record ?? changed(json, pending);
      }
    }
  }

  /** The snapshot records, with the changes made. */
  *lines(): Generator<string> {
    for (const { line, skipped } of this.#lines) {
      const pending = this.#pending.slice(skipped);
      yield pending.some(({ containing }) => containing !== null) ? this.#repack(line, pending) : line;
    }
  }

  #repack(line: string, pending: readonly Pending[]): string {
    const { text, segment } = unpack(line);
    if (!isAffected(text, pending)) return line;
    if (!segment) return this.#lineOf(canonical(changed(text, pending)));
    const records = text
      .split('\n')
      .map((json) => (isAffected(json, pending) ? changed(json, pending) : (JSON.parse(json) as Fields)));
    const { sha256, bytes } = compress(records.map(canonical));
    const keys = records.flatMap((stored) => {
      const record = withAddedFields(this.#name, stored) as Readonly<{ id: string }>;
      return archiveKeysOf(record).map((key) => [record.id, key] as const);
    });
    const { first, count, ids } = segment;
    return segmentLine(this.#name, { first, count, ids, ...(keys.length > 0 && { keys }), sha256, bytes });
  }

  #lineOf(json: string): string {
    return JSON.stringify(['archived', { archive: this.#name, line: json }]);
  }
}

const isAffected = (text: string, pending: readonly Pending[]): boolean =>
  pending.some(({ containing }) => containing !== null && text.includes(containing));

/** Each change looks for its text in what the earlier ones have left. */
function changed(stored: string, pending: readonly Pending[]): Fields {
  let record = JSON.parse(stored) as Fields;
  let json: string | undefined = stored;
  for (const { change, containing } of pending) {
    if (containing && !(json ??= canonical(record)).includes(containing)) continue;
    record = change(record);
    json = undefined;
  }
  return record;
}

/** The text of an archive's snapshot record: one line of JSON for each archived record. */
function unpack(line: string) {
  const record = parseRecord(line);
  if (record.kind === 'segment') return { text: inflate(record.segment.bytes), segment: record.segment };
  return { text: record.kind === 'archived' ? record.line : '', segment: null };
}
