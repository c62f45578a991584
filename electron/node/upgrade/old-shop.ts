/**
 * A shop's snapshot records as plain JSON, for the steps of `migrate.ts` to change. Archives stay compressed: their changes
 * are collected, and made in one pass at the end, a segment at a time.
 */
import { canonical } from '#shared/domain/canonical.ts';
import { type ArchiveName, ARCHIVES, TABLES } from '#shared/domain/model.ts';
import { withAddedFields } from '#shared/domain/state/added-fields.ts';
import { archiveKeysOf } from '#shared/domain/state/keys.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import { parseLine, parseRecord, segmentLine } from '../../cluster/replica/snapshots/records.ts';
import { compress } from '../../cluster/replica/state-machine/segment-compressor.ts';
import { inflate } from '../../cluster/replica/state-machine/segments.ts';
import { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import type { Records } from './types.ts';

export type Fields = Record<string, unknown>;
type Change = (record: Fields) => Fields;
type ChangeOptions = Readonly<{
  /** Skips the archived records whose JSON lacks this text. Without it all are parsed, which is slow for years of jobs. */
  containing?: string;
}>;
type LoggedChange = Readonly<{ table: string; before: Fields | null; after: Fields | null }>;

export class OldShop {
  /** The first record, with the bootstrap record and the roster. */
  header: Fields = {};
  /** The live rows of each table that has any, and those of `session` and `key`. Steps may add and delete both. */
  readonly tables = new Map<string, Fields[]>();
  readonly #archives = new Map<unknown, OldArchive>(ARCHIVES.map((name) => [name, new OldArchive(name)]));

  static async read(records: Records): Promise<OldShop> {
    const shop = new OldShop();
    for await (const line of records) {
      const [kind, value] = parseLine(line) as [string, Fields];
      if (kind === 'state') shop.header = value;
      else if (kind === 'segment' || kind === 'archived') shop.#archives.get(value['archive'])?.add(line);
      else shop.rows(kind).push(value);
    }
    return shop;
  }

  /** A table's live rows, to read or to add to. */
  rows(table: string): Fields[] {
    const rows = this.tables.get(table) ?? [];
    this.tables.set(table, rows);
    return rows;
  }

  /**
   * An archive's records with the changes so far, oldest first. If an id comes again, the later record counts.
   * @param matching skips the records whose stored JSON does not match, which saves parsing them
   */
  archived(name: ArchiveName, matching?: RegExp): Iterable<Fields> {
    return this.#archives.get(name)?.records(matching) ?? [];
  }

  /**
   * Changes each live and archived record of a table, or each activity. An archived record must keep its id. A record may
   * lack a field that holds its default.
   */
  change(table: string, change: Change, { containing = '' }: ChangeOptions = {}): void {
    this.tables.set(table, this.rows(table).map(change));
    this.#archives.get(table)?.changes.push({ change, containing });
  }

  /**
   * Changes a table's values in the activity log, from which undo restores them. `change` gets those before and after each
   * command. For an edit, they are only the fields that it changed.
   */
  changeLogged(
    table: string,
    change: Change,
    { containing = `"table":"${table}"` }: ChangeOptions = {},
  ): void {
    const changeOne = ({ before, after, ...one }: LoggedChange) =>
      one.table === table
        ? { ...one, before: before && change(before), after: after && change(after) }
        : { ...one, before, after };
    this.change(
      'activity',
      (activity) => ({ ...activity, changes: (activity['changes'] as LoggedChange[]).map(changeOne) }),
      { containing },
    );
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
    yield JSON.stringify(['state', this.header]);
    for (const [kind, rows] of this.tables) {
      const table = TABLES.find((name) => name === kind);
      for (const row of rows) yield JSON.stringify([kind, table ? withAddedFields(table, row) : row]);
    }
    for (const archive of this.#archives.values()) yield* archive.lines();
  }
}

class OldArchive {
  readonly changes: Readonly<{ change: Change; containing: string }>[] = [];
  readonly #name: ArchiveName;
  /** Snapshot records: the sealed segments, then the newest records one by one. */
  readonly #lines: string[] = [];

  constructor(name: ArchiveName) {
    this.#name = name;
  }

  add(line: string): void {
    this.#lines.push(line);
  }

  *records(matching?: RegExp): Generator<Fields> {
    for (const line of this.#lines)
      for (const json of unpack(line).text.split('\n'))
        if (matching?.test(json) ?? true) yield this.#changed(json).record;
  }

  /** The snapshot records, with the changes made. */
  *lines(): Generator<string> {
    for (const line of this.#lines) yield this.changes.length === 0 ? line : this.#repack(line);
  }

  #repack(line: string): string {
    const { text, segment } = unpack(line);
    if (!this.#isAffected(text)) return line;
    if (!segment)
      return JSON.stringify(['archived', { archive: this.#name, line: this.#changed(text).json }]);
    const changed = text.split('\n').map((json) => this.#changed(json));
    const { sha256, bytes } = compress(changed.map(({ json }) => json));
    const keys = changed.flatMap((one) => {
      const record = withAddedFields(this.#name, one.record) as Readonly<{ id: string }>;
      return archiveKeysOf(record).map((key) => [record.id, key] as const);
    });
    const { first, count, ids } = segment;
    return segmentLine(this.#name, { first, count, ids, ...(keys.length > 0 && { keys }), sha256, bytes });
  }

  #isAffected(text: string): boolean {
    return this.changes.some(({ containing }) => text.includes(containing));
  }

  #changed(json: string): Readonly<{ json: string; record: Fields }> {
    let record = JSON.parse(json) as Fields;
    for (const { change, containing } of this.changes) {
      if (!json.includes(containing)) continue;
      record = change(record);
      json = canonical(record);
    }
    return { json, record };
  }
}

/** The text of an archive's snapshot record: one line of JSON for each archived record. */
function unpack(line: string) {
  const record = parseRecord(line);
  if (record.kind === 'segment') return { text: inflate(record.segment.bytes), segment: record.segment };
  return { text: record.kind === 'archived' ? record.line : '', segment: null };
}
