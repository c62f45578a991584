/** The uncommitted changes of one command or batch. Reads see earlier writes to the draft. */
import { ENTITIES, type EntityTable } from './entities.ts';
import { FreeGrams } from './free-grams.ts';
import type { Archived, ArchiveName, Change, Entities, Filing, Job, State, TableName } from './model.ts';
import { TABLES } from './model.ts';
import { productKey, Products } from './products.ts';
import type { Id } from './text.ts';

/** A record that a command changed, with its previous value if it existed. */
export type Touched = {
  [T in TableName]: Readonly<{ table: T; id: Id; before: Entities[T] | undefined }>;
}[TableName];

type Put = Readonly<{ table: TableName; changes: Map<Id, Change> }>;

const NONE: readonly never[] = [];

export class Draft {
  readonly #state: State;
  /** In `TABLES` order. Filled lazily, since every command needs a draft and most touch one table. */
  #put: readonly Put[] = NONE;
  readonly #filings: Filing[] = [];
  /** Indexes the first `count` appends by archive and id. Built lazily, since most commands never need it. */
  #filed: { count: number; readonly byId: Map<string, Filing['entity']> } | null = null;
  readonly #counts = { jobs: 0, prints: 0, activity: 0 };
  /** The previous value for each write by the current command. Reset between the commands of a batch. */
  #touched: Touched[] = [];

  /** Indexes the filaments written to this draft. */
  #products: Products | null = null;
  #free: FreeGrams | null = null;

  constructor(state: State) {
    this.#state = state;
  }

  /** The amounts available to reserve, by material and colour. */
  get free(): FreeGrams {
    if (this.#free === null) {
      this.#free = new FreeGrams(this.#state.index.free);
      for (const change of this.changes()) this.#free.take(change, this.original(change.table, change.id));
    }
    return this.#free;
  }

  /** Starts tracking the next command of a batch. */
  mark(): void {
    if (this.#touched.length > 0) this.#touched = [];
  }

  /** The records changed by the current command, in order of first write. */
  touched(): readonly Touched[] {
    if (this.#touched.length < 2) return this.#touched;
    const first = new Map<string, Touched>();
    for (const one of this.#touched) {
      const key = `${one.table}/${one.id}`;
      if (!first.has(key)) first.set(key, one);
    }
    return [...first.values()];
  }

  get<T extends TableName>(table: T, id: Id): Entities[T] | undefined {
    const changed = this.#of(table)?.get(id);
    return changed === undefined
      ? this.original(table, id)
      : ((changed.entity as Entities[T] | null) ?? undefined);
  }

  /** Returns the record without this draft's changes. */
  original<T extends TableName>(table: T, id: Id): Entities[T] | undefined {
    return (this.#state[table] as ReadonlyMap<Id, Entities[T]>).get(id);
  }

  /** Looks up an archived record, including pending appends. */
  filed<A extends ArchiveName>(archive: A, id: Id): Archived[A] | undefined {
    const filed = (this.#filed ??= { count: 0, byId: new Map() });
    for (const filing of this.#filings.slice(filed.count))
      filed.byId.set(`${filing.archive}/${filing.entity.id}`, filing.entity);
    filed.count = this.#filings.length;
    return (
      (filed.byId.get(`${archive}/${id}`) as Archived[A] | undefined) ?? this.#state.archive[archive].get(id)
    );
  }

  /** The archive's length, including pending appends. */
  filedSoFar(archive: ArchiveName): number {
    return this.#state.archive[archive].length + this.#counts[archive];
  }

  /** Whether the id has ever been used. Ids are never reused. */
  isTaken(table: EntityTable, id: Id): boolean {
    if (this.get(table, id) !== undefined) return true;
    return (table === 'jobs' || table === 'prints') && this.#state.archive[table].has(id);
  }

  /** Iterates a table, including pending changes. Use only for small tables. */
  *all<T extends TableName>(table: T): Generator<Entities[T]> {
    yield* this.#those(table, this.#state[table].keys());
    yield* this.#added(table);
  }

  /** Filaments with this `productKey`, including retired ones. */
  *filamentsLike(product: string): Generator<Entities['filaments']> {
    const ids = new Set([
      ...this.#state.index.filamentsLike(product),
      ...(this.#products?.of(product) ?? NONE),
    ]);
    // This draft may have renamed an indexed filament.
    for (const filament of this.#those('filaments', ids))
      if (productKey(filament) === product) yield filament;
  }

  /** The queued and running jobs, unordered. */
  *openJobs(): Generator<Entities['jobs']> {
    const changed = this.#of('jobs');
    for (const id of this.#state.index.openJobs()) {
      const job = changed?.has(id) === true ? undefined : this.original('jobs', id);
      if (job !== undefined) yield job;
    }
    // This draft may have reopened a finished job.
    for (const job of this.jobs()) if (job.completedAt === null) yield job;
  }

  *printsOf(job: Id): Generator<Entities['prints']> {
    yield* this.#those('prints', this.#state.index.printsOf(job));
    for (const print of this.#added('prints')) if (print.job === job) yield print;
  }

  /** The running prints that use a spool. */
  runningFrom(spool: Id): readonly Entities['prints'][] {
    const ids = [...this.#state.index.runningFrom(spool)];
    for (const id of this.#of('prints')?.keys() ?? NONE) if (!ids.includes(id)) ids.push(id);
    return ids
      .map((id) => this.get('prints', id))
      .filter((print) => print?.outcome === 'running' && print.spool === spool)
      .filter((print) => print !== undefined);
  }

  /** The number of finished, unarchived jobs. Like `oldestFinished`, it ignores this draft's changes. */
  finished(): number {
    return this.#state.index.finished();
  }
  oldestFinished(count: number): readonly Id[] {
    return this.#state.index.oldestFinished(count);
  }

  *#those<T extends TableName>(table: T, ids: Iterable<Id>): Generator<Entities[T]> {
    for (const id of ids) {
      const entity = this.get(table, id);
      if (entity !== undefined) yield entity;
    }
  }

  *#added<T extends TableName>(table: T): Generator<Entities[T]> {
    for (const { id, entity } of this.#of(table)?.values() ?? NONE)
      if (entity !== null && !this.#state[table].has(id)) yield entity as Entities[T];
  }

  #of(table: TableName): Map<Id, Change> | undefined {
    for (const put of this.#put) if (put.table === table) return put.changes;
    return undefined;
  }

  #set(change: Change): void {
    (this.#of(change.table) ?? this.#begin(change.table)).set(change.id, change);
  }

  #begin(table: TableName): Map<Id, Change> {
    const put: Put = { table, changes: new Map() };
    this.#put = this.#put.length === 0 ? [put] : [...this.#put, put].sort(inOrderOfTables);
    return put.changes;
  }

  put<T extends TableName>(table: T, entity: Entities[T]): void {
    const record: Entities[TableName] = entity;
    this.#change({ table, id: record.id, entity: record } as Change);
  }

  remove(table: TableName, id: Id): void {
    this.#change({ table, id, entity: null });
  }

  #change(change: Change): void {
    const { table, id, entity } = change;
    const before = this.get(table, id);
    this.#touch(table, id, before);
    this.#free?.take(change, before);
    if (table === 'filaments')
      (this.#products ??= new Products()).take(id, before as Entities['filaments'] | undefined, entity);
    this.#set(change);
  }

  /** Writes a job that was re-ranked to make room for another. The change is left out of the activity log. */
  shift(job: Job): void {
    this.#set({ table: 'jobs', id: job.id, entity: job });
  }

  #touch<T extends TableName>(table: T, id: Id, before: Entities[T] | undefined): void {
    this.#touched.push({ table, id, before } as Touched);
  }

  /** Moves a record from its table to the matching archive. */
  archive(table: 'jobs' | 'prints', id: Id): void {
    const entity = this.get(table, id);
    if (entity === undefined) return;
    this.remove(table, id);
    this.file({ archive: table, entity } as Filing);
  }

  file(filing: Filing): void {
    this.#filings.push(filing);
    this.#counts[filing.archive] += 1;
  }

  /** Appends a new version of an archived job. */
  refile(before: Job, after: Job): void {
    this.#touch('jobs', before.id, before);
    this.file({ archive: 'jobs', entity: after });
  }

  /** Generates the table's next unused id, such as `J-0042`. */
  newId(table: EntityTable): Id {
    let next = this.get('counters', table)?.next ?? 1;
    let id = generated(table, next);
    while (this.isTaken(table, id)) id = generated(table, ++next);
    this.put('counters', { id: table, next: next + 1 });
    return id;
  }

  changes(): Change[] {
    const changes: Change[] = [];
    for (const put of this.#put) for (const change of put.changes.values()) changes.push(change);
    return changes;
  }
  /** The latest versions of the jobs written to this draft. */
  jobs(): readonly Job[] {
    const changes = this.#of('jobs');
    if (changes === undefined) return NONE;
    return Array.from(changes.values(), ({ entity }) => entity as Job | null).filter((job) => job !== null);
  }
  filings(): readonly Filing[] {
    return this.#filings;
  }
}

const inOrderOfTables = (one: Put, other: Put) => TABLES.indexOf(one.table) - TABLES.indexOf(other.table);

function generated(table: EntityTable, number: number): Id {
  return `${ENTITIES[table].idPrefix}-${String(number).padStart(4, '0')}`;
}
