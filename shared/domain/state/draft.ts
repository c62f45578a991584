/** The uncommitted changes of one command or batch. Reads see earlier writes to the draft. */
import { idPrefixOf, type NumberedTable } from '../entities.ts';
import { needsAllocation, storedJob } from '../jobs/schema.ts';
import {
  type ArchiveAppend,
  type Archived,
  type ArchiveName,
  type ArchivedTable,
  type Change,
  type Entities,
  type FinishingTable,
  hasArchive,
  type Job,
  type State,
  type TableName,
  TABLES,
} from '../model.ts';
import { ARCHIVE_TABLES, archiveTableOf, createArchives, liveOrArchived } from './archives.ts';
import { completionOf } from './indexes.ts';
import { isSameValue } from '../canonical.ts';
import { KeyIndex, ProductIndex } from './key-index.ts';
import { type KeyedTable, keysOf, productKey } from './keys.ts';
import { reservationsOf } from '../prints/schema.ts';
import { byId, type Id, inIdOrder, type OptionalId } from '../text.ts';
import type { AccessTables } from '../access/permissions.ts';
import type { PrinterAction } from '../printers/connection-schema.ts';
import { DEFAULT_SETTINGS, type Settings } from '../settings/schema.ts';

/** A record that a command changed, with its previous value if it existed. */
export type Touched = {
  [T in TableName]: Readonly<{ table: T; id: Id; before: Entities[T] | undefined }>;
}[TableName];

type TableChanges = Readonly<{ table: TableName; changes: Map<Id, Change> }>;

const NONE: readonly never[] = [];

/** Something that happened to a printer. It is logged even if no logged field changed. */
export type PrinterEvent = Readonly<{ action: PrinterAction; printer: Id; note: string }>;

export class Draft {
  /** Set by a handler to replace the current command's usual entry in the activity log. */
  event: PrinterEvent | 'unlogged' | null = null;

  /** The submitter who sent the current command, or null if it is the shop's. */
  submitter: Id | null = null;

  /** The time of the command, in epoch milliseconds. */
  readonly at: number;

  readonly #state: State;
  /** The pending changes of each table, in `TABLES` order. Filled lazily, since most commands touch only one table. */
  #pending: readonly TableChanges[] = NONE;
  readonly #appends: ArchiveAppend[] = [];
  /** Indexes the first `count` appends by archive and id. Built lazily, since most commands never need it. */
  #appendIndex: { count: number; readonly byId: Map<string, ArchiveAppend['entity']> } | null = null;
  readonly #counts = createArchives(() => 0);
  /** The previous value for each write by the current command. Reset between the commands of a batch. */
  #touched: Touched[] = [];
  readonly #touchedTables = new Set<TableName>();

  /** Indexes the filaments written to this draft. */
  #products: ProductIndex | null = null;
  /** Indexes the records with keys that were written to this draft. */
  #keys: KeyIndex | null = null;

  constructor(state: State, at = Infinity) {
    this.at = at;
    this.#state = state;
  }

  /** The tables that decide access, without this draft's changes. */
  get access(): AccessTables {
    return this.#state;
  }

  /** The shop's settings, with this draft's changes. */
  get settings(): Settings {
    return this.get('settings', DEFAULT_SETTINGS.id) ?? DEFAULT_SETTINGS;
  }

  /** A new draft without this one's changes. */
  unchanged(): Draft {
    return new Draft(this.#state);
  }

  /** Starts tracking the next command of a batch. */
  beginCommand(submitter: Id | null = null): void {
    this.submitter = submitter;
    this.event = null;
    if (this.#touched.length > 0) this.#touched = [];
    this.#touchedTables.clear();
  }

  /** The records changed by the current command, in order of first write. */
  touched(): readonly Touched[] {
    if (this.#touched.length < 2) return this.#touched;
    const first = new Map<string, Touched>();
    for (const change of this.#touched) {
      const key = `${change.table}/${change.id}`;
      if (!first.has(key)) first.set(key, change);
    }
    return [...first.values()];
  }

  /** Whether the current command has changed a record of one of these tables. */
  hasTouched(tables: readonly TableName[]): boolean {
    return tables.some((table) => this.#touchedTables.has(table));
  }

  /**
   * Looks up a record. An order, a part or a file is found even if it is archived, since commands can still
   * change it. Writing an order makes it live again, whereas a part or a file stays where it is.
   */
  get<T extends TableName>(table: T, id: OptionalId): Entities[T] | undefined {
    if (id === null || id === undefined) return undefined;
    return this.#getFrom(this.#tableWith(table, id), id) as Entities[T] | undefined;
  }

  /** The table's archive table if that has the record, or else the table itself. */
  #tableWith(table: TableName, id: Id): TableName {
    const archiveTable = archiveTableOf(table);
    return archiveTable && this.#getFrom(archiveTable, id) ? archiveTable : table;
  }

  #getFrom<T extends TableName>(table: T, id: Id): Entities[T] | undefined {
    const changed = this.#changesFor(table)?.get(id);
    if (changed !== undefined) return (changed.entity as Entities[T] | null) ?? undefined;
    if (table === 'orders') return liveOrArchived(this.#state, table, id);
    return (this.#state[table] as ReadonlyMap<Id, Entities[T]>).get(id);
  }

  /** Returns the record without this draft's changes. */
  original<T extends TableName>(table: T, id: OptionalId): Entities[T] | undefined {
    if (id === null || id === undefined) return undefined;
    if (table === 'orders' || archiveTableOf(table)) return liveOrArchived(this.#state, table, id);
    return (this.#state[table] as ReadonlyMap<Id, Entities[T]>).get(id);
  }

  /** Looks up an archived record, including pending appends. */
  getArchived<A extends ArchiveName>(archive: A, id: OptionalId): Archived[A] | undefined {
    if (id === null || id === undefined) return undefined;
    const index = (this.#appendIndex ??= { count: 0, byId: new Map() });
    for (const append of this.#appends.slice(index.count))
      index.byId.set(`${append.archive}/${append.entity.id}`, append.entity);
    index.count = this.#appends.length;
    return (
      (index.byId.get(`${archive}/${id}`) as Archived[A] | undefined) ?? this.#state.archive[archive].get(id)
    );
  }

  getLiveOrArchived<T extends 'jobs' | 'prints'>(
    table: T,
    id: OptionalId,
  ): Entities[T] | Archived[T] | undefined {
    return this.get(table, id) ?? this.getArchived(table, id);
  }

  /** The archive's length, including pending appends. */
  archiveLength(archive: ArchiveName): number {
    return this.#state.archive[archive].length + this.#counts[archive];
  }

  /** Whether the id has ever been used. Ids are never reused. */
  isTaken(table: TableName, id: Id): boolean {
    if (this.get(table, id) !== undefined) return true;
    return hasArchive(table) && this.#state.archive[table].has(id);
  }

  /** Iterates a table, including pending changes. Use only for small tables. */
  *all<T extends TableName>(table: T): Generator<Entities[T]> {
    yield* this.#resolve(table, this.#state[table].keys());
    yield* this.#added(table);
  }

  /** Filaments with this `productKey`, including retired ones. */
  *filamentsByProduct(product: string): Generator<Entities['filaments']> {
    const ids = new Set([
      ...this.#state.index.filamentsByProduct(product),
      ...(this.#products?.idsFor(product) ?? NONE),
    ]);
    // This draft may have renamed an indexed filament.
    for (const filament of this.#resolve('filaments', ids))
      if (productKey(filament) === product) yield filament;
  }

  /** The records that have a key from `state/keys.ts`, sorted by id. Archived orders and parts count. */
  find<T extends KeyedTable>(table: T, key: string): Entities[T][] {
    const found = this.#findIn(table, key);
    const archived = table === 'parts' ? (this.#findIn('archivedParts', key) as Entities[T][]) : NONE;
    return archived.length === 0 ? found : [...found, ...archived].sort(inIdOrder);
  }

  #findIn<T extends KeyedTable>(table: T, key: string): Entities[T][] {
    const ids = [...this.#state.index.find(table, key), ...(this.#keys?.idsFor(table, key) ?? NONE)];
    const archived = new Set(table === 'orders' ? this.#state.archive.orders.find(key) : NONE);
    const changed = this.#changesFor(table);
    // This draft, or a later version of an archived record, may have taken the key away.
    const hasKey = ({ id }: Entities[KeyedTable]) =>
      (changed?.has(id) !== true && !archived.has(id)) || keysOf(table, this.get(table, id)).includes(key);
    return [...this.#resolve(table, [...new Set([...ids, ...archived])].sort(byId))].filter(hasKey);
  }

  /** The queued and running jobs, unordered. */
  openJobs(): Iterable<Job> {
    return this.#indexedJobs(this.#state.index.openJobs(), (job) => job.completedAt === null);
  }

  /** The jobs for which `needsAllocation` holds, unordered. */
  jobsToAllocate(): Iterable<Job> {
    return this.#indexedJobs(this.#state.index.jobsToAllocate(), needsAllocation);
  }

  /**
   * The jobs in an index, with this draft's changes.
   * @param belongs the index's condition, for the jobs that this draft has changed
   */
  *#indexedJobs(ids: Iterable<Id>, belongs: (job: Job) => boolean): Generator<Job> {
    const changed = this.#changesFor('jobs');
    for (const id of ids) {
      const job = changed?.has(id) === true ? undefined : this.original('jobs', id);
      if (job !== undefined) yield job;
    }
    for (const { table, entity } of changed?.values() ?? NONE)
      if (table === 'jobs' && entity !== null && belongs(entity)) yield entity;
  }

  /** A job's prints. Null gives the prints that have no job. */
  *printsOf(job: Id | null): Generator<Entities['prints']> {
    const ids = new Set([
      ...this.#state.index.printsOf(job),
      ...(this.#changesFor('prints')?.keys() ?? NONE),
    ]);
    for (const print of this.#resolve('prints', ids)) if (print.job === job) yield print;
  }

  /** The running prints that use a spool. */
  runningPrintsOf(spool: Id): readonly Entities['prints'][] {
    const ids = [...this.#state.index.runningPrintsOf(spool)];
    for (const id of this.#changesFor('prints')?.keys() ?? NONE) if (!ids.includes(id)) ids.push(id);
    return ids
      .map((id) => this.get('prints', id))
      .filter(
        (print) =>
          print?.outcome === 'running' &&
          reservationsOf(print).some((reservation) => reservation.spool === spool),
      )
      .filter((print) => print !== undefined);
  }

  /** The number of finished records in the live table. Like the next two, it ignores this draft's changes. */
  finishedCount(table: FinishingTable): number {
    return this.#state.index.finishedCount(table);
  }
  oldestFinished(table: FinishingTable, count: number): readonly Id[] {
    return this.#state.index.oldestFinished(table, count);
  }
  wasFinished(table: FinishingTable, id: Id): boolean {
    return completionOf(this.#state[table].get(id)) !== null;
  }

  *#resolve<T extends TableName>(table: T, ids: Iterable<Id>): Generator<Entities[T]> {
    for (const id of ids) {
      const entity = this.#getFrom(table, id);
      if (entity !== undefined) yield entity;
    }
  }

  *#added<T extends TableName>(table: T): Generator<Entities[T]> {
    for (const { id, entity } of this.#changesFor(table)?.values() ?? NONE)
      if (entity !== null && !this.#state[table].has(id)) yield entity as Entities[T];
  }

  #changesFor(table: TableName): Map<Id, Change> | undefined {
    for (const pending of this.#pending) if (pending.table === table) return pending.changes;
    return undefined;
  }

  #set(change: Change): void {
    (this.#changesFor(change.table) ?? this.#addTable(change.table)).set(change.id, change);
  }

  #addTable(table: TableName): Map<Id, Change> {
    const pending: TableChanges = { table, changes: new Map() };
    this.#pending = this.#pending.length === 0 ? [pending] : [...this.#pending, pending].sort(compareTables);
    return pending.changes;
  }

  put<T extends TableName>(table: T, entity: Entities[T]): void {
    const { id }: Entities[TableName] = entity;
    this.#change({ table, id, entity: asStored(table, entity) } as Change);
  }

  remove(table: TableName, id: Id): void {
    this.#change({ table, id, entity: null } as Change);
  }

  #change(change: Change): void {
    const { table, id, entity } = change;
    const before = this.get(table, id);
    this.#touch(table, id, before);
    if (table === 'filaments')
      (this.#products ??= new ProductIndex()).update(id, before as Entities['filaments'] | undefined, entity);
    this.#write({ table: this.#tableWith(table, id), id, entity } as Change);
  }

  #write(change: Change): void {
    if (keysOf(change.table, change.entity).length > 0)
      (this.#keys ??= new KeyIndex()).update(change, undefined);
    this.#set(change);
  }

  /** Moves a part or a file to its archive table, or back. The record itself does not change. */
  setArchived(table: keyof typeof ARCHIVE_TABLES, id: Id, isArchived: boolean): void {
    const from = this.#tableWith(table, id);
    const to = isArchived ? ARCHIVE_TABLES[table] : table;
    const entity = this.#getFrom(from, id);
    if (entity === undefined || from === to) return;
    this.#write({ table: from, id, entity: null } as Change);
    this.#write({ table: to, id, entity } as Change);
  }

  /**
   * Writes a job whose change is only a side effect, as when another job's move shifts its rank. It is left
   * out of the activity log.
   */
  shift(job: Job): void {
    this.#set({ table: 'jobs', id: job.id, entity: storedJob(job) });
  }

  #touch<T extends TableName>(table: T, id: Id, before: Entities[T] | undefined): void {
    this.#touched.push({ table, id, before } as Touched);
    this.#touchedTables.add(table);
  }

  /** Moves a record from its table to the matching archive. */
  archive(table: ArchivedTable, id: Id): void {
    const entity = this.get(table, id);
    if (entity === undefined) return;
    this.remove(table, id);
    // An unchanged record is not appended again, or lists would show it twice.
    if (isSameValue(entity, this.#state.archive[table].get(id))) return;
    this.appendToArchive({ archive: table, entity } as ArchiveAppend);
  }

  appendToArchive(append: ArchiveAppend): void {
    this.#appends.push(append);
    this.#counts[append.archive] += 1;
  }

  /** Appends a new version of an archived record. It must differ, or lists would show the record twice. */
  updateArchived<T extends 'jobs' | 'prints'>(table: T, before: Entities[T], after: Entities[T]): void {
    const { id }: Entities['jobs' | 'prints'] = before;
    this.#touch(table, id, before);
    this.appendToArchive({ archive: table, entity: asStored(table, after) } as ArchiveAppend);
  }

  /** Generates the table's next unused id, such as `J-0042`. */
  newId(table: NumberedTable): Id {
    let next = this.get('counters', table)?.next ?? 1;
    let id = formatId(table, next);
    while (this.isTaken(table, id)) id = formatId(table, ++next);
    this.put('counters', { id: table, next: next + 1 });
    return id;
  }

  changes(): Change[] {
    const changes: Change[] = [];
    for (const pending of this.#pending) for (const change of pending.changes.values()) changes.push(change);
    return changes;
  }
  /** The latest versions of the records written to this draft. */
  written<T extends TableName>(table: T): readonly Entities[T][] {
    const changes = this.#changesFor(table);
    return changes === undefined ? NONE : [...this.#resolve(table, changes.keys())];
  }
  archiveAppends(): readonly ArchiveAppend[] {
    return this.#appends;
  }
}

const asStored = (table: TableName, entity: object) => (table === 'jobs' ? storedJob(entity as Job) : entity);

const compareTables = (a: TableChanges, b: TableChanges) => TABLES.indexOf(a.table) - TABLES.indexOf(b.table);

export function formatId(table: NumberedTable, number: number): Id {
  return `${idPrefixOf(table)}-${String(number).padStart(4, '0')}`;
}
