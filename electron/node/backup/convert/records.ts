/** Converts the snapshot records of a format 6 backup to today's. See docs/development/backups.md. */
import { canonical } from '#shared/domain/canonical.ts';
import { fieldsOf } from '#shared/domain/entities.ts';
import { newRecord } from '#shared/domain/fields.ts';
import { type ArchiveName, ARCHIVES, type TableName, TABLES } from '#shared/domain/model.ts';
import { Draft } from '#shared/domain/state/draft.ts';
import { fromStored, toStored } from '#shared/domain/state/stored-form.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { runInSlices } from '../../../api/clients/time-slices.ts';
import { StateError } from '../../../cluster/replica/errors.ts';
import { parseLine, parseRecord } from '../../../cluster/replica/snapshots/records.ts';
import { archivedItem } from '../../../cluster/replica/state-machine/archives.ts';
import { hashOf, HashSum } from '../../../cluster/replica/state-machine/digest.ts';
import { rowItem } from '../../../cluster/replica/state-machine/row-digest.ts';
import { inflate, segmentItem, verifySegment } from '../../../cluster/replica/state-machine/segments.ts';
import { StateMachine } from '../../../cluster/replica/state-machine/state-machine.ts';
import { convertParts, type OldShop, type OldTables } from './parts.ts';

/** Consecutive lines of an archive. A sealed segment stays compressed until it is read. */
type Block = Readonly<{ count: number; lines: () => string[] }>;

class OldRecords implements OldShop {
  /** Has the header, sessions and idempotency keys, whose form has not changed. */
  readonly machine = new StateMachine();
  readonly #sum = new HashSum();
  readonly #rows = new Map<unknown, object[]>(TABLES.map((table) => [table, []]));
  readonly #archives: Record<ArchiveName, Block[]> = { jobs: [], prints: [], activity: [] };
  readonly #lengths = { jobs: 0, prints: 0, activity: 0 };
  #digest = '';

  add(line: string): void {
    const [kind, row] = parseLine(line);
    const rows = this.#rows.get(kind);
    if (rows !== undefined) {
      rows.push(fromStored(kind as TableName, row) as object);
      return this.#sum.add(hashOf(canonical([kind, row])));
    }
    const record = parseRecord(line);
    if (record.kind === 'state') this.#digest = record.value.digest;
    if (record.kind === 'segment') {
      const { archive, segment } = record;
      verifySegment(archive, segment);
      this.#append(archive, segmentItem(archive, segment), {
        count: segment.count,
        lines: () => inflate(segment.bytes).split('\n'),
      });
    } else if (record.kind === 'archived') {
      const { archive } = record;
      this.#append(archive, archivedItem(archive, this.#lengths[archive], record.line), {
        count: 1,
        lines: () => [record.line],
      });
    } else this.machine.restore(line);
  }

  #append(archive: ArchiveName, digestItem: string, block: Block): void {
    this.#sum.add(hashOf(digestItem));
    this.#archives[archive].push(block);
    this.#lengths[archive] += block.count;
  }

  /** Call once, after the last line. */
  verify(): void {
    this.#sum.add(Buffer.from(this.machine.digest, 'hex').toString('binary'));
    if (this.#sum.toString() !== this.#digest) throw new StateError('the records do not match their digest');
  }

  rows<T extends TableName>(table: T): OldTables[T][] {
    return (this.#rows.get(table) ?? []) as OldTables[T][];
  }

  *jobs(): Generator<OldTables['jobs']> {
    yield* this.archived('jobs') as Generator<OldTables['jobs']>;
    yield* this.rows('jobs');
  }

  *archived(archive: ArchiveName): Generator<object> {
    for (const { lines } of this.#archives[archive])
      for (const line of lines()) yield fromStored(archive, JSON.parse(line)) as object;
  }
}

function* convert(old: OldRecords, at: number): Generator<undefined, void> {
  const { machine } = old;
  const draft = new Draft(new Tables(), machine.version, at);
  const converters: Partial<Record<TableName, (record: never) => object>> = yield* convertParts(draft, old);
  // New fields get their defaults, and removed ones are dropped.
  const converted = (table: TableName, record: object) =>
    newRecord(fieldsOf(table), (converters[table]?.(record as never) ?? record) as never);
  for (const table of TABLES)
    for (const row of table === 'parts' || table === 'counters' ? draft.all(table) : old.rows(table)) {
      machine.restore(rowItem(table, converted(table, row) as never));
      yield;
    }
  for (const archive of ARCHIVES)
    for (const record of old.archived(archive)) {
      const current = archive === 'activity' ? { ...record, converted: true } : converted(archive, record);
      machine.restore(JSON.stringify(['archived', { archive, line: canonical(toStored(archive, current)) }]));
      yield;
    }
}

/**
 * Reads and verifies every line before it yields the first. Throws StateError, or what `lines` throws.
 * @param createdAt the backup's time, in epoch ms
 */
export async function* convertRecords(
  lines: AsyncIterable<string> | Iterable<string>,
  createdAt: number,
): AsyncGenerator<string> {
  const old = new OldRecords();
  for await (const line of lines) old.add(line);
  old.verify();
  await runInSlices(convert(old, createdAt));
  yield* old.machine.freeze().records;
}
