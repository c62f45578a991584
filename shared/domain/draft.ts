/** What one command is about to change: reads see what it has put so far. */
import { ENTITIES, type EntityTable } from './entities.ts';
import { FreeGrams } from './free-grams.ts';
import type { Archived, ArchiveName, Change, Entities, Filing, Job, State, TableName } from './model.ts';
import { TABLES } from './model.ts';
import { productKey, Products } from './products.ts';
import type { Id } from './text.ts';

/** A record that a command changed: as it was before, if there was one, and as it is now. */
export type Touched = {
  [T in TableName]: Readonly<{ table: T; id: Id; before: Entities[T] | undefined }>;
}[TableName];

/** What was put into one table. */
type Put = Readonly<{ table: TableName; changes: Map<Id, Change> }>;

const NONE: readonly never[] = [];

export class Draft {
  readonly #state: State;
  /** In the order of `TABLES`. Most commands touch one table of seven, and every node makes a draft for each. */
  #put: readonly Put[] = NONE;
  readonly #filings: Filing[] = [];
  /** The first so many of them by archive and id; made for who asks, and most commands do not. */
  #filed: { count: number; readonly byId: Map<string, Filing['entity']> } | null = null;
  readonly #counts = { jobs: 0, prints: 0, activity: 0 };
  /** What a record was before the command under way touched it, each time that it did: a batch has several commands. */
  #touched: Touched[] = [];

  /** The filaments that it puts. */
  #products: Products | null = null;
  #free: FreeGrams | null = null;

  constructor(state: State) {
    this.#state = state;
  }

  /** What may be promised of each material and colour. */
  get free(): FreeGrams {
    if (this.#free === null) {
      this.#free = new FreeGrams(this.#state.index.free);
      for (const change of this.changes()) this.#free.take(change, this.original(change.table, change.id));
    }
    return this.#free;
  }

  /** The next command of a batch begins. */
  mark(): void {
    if (this.#touched.length > 0) this.#touched = [];
  }

  /** What the command under way changed, in the order in which it first did. */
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

  /** As it was before all commands. */
  original<T extends TableName>(table: T, id: Id): Entities[T] | undefined {
    return (this.#state[table] as ReadonlyMap<Id, Entities[T]>).get(id);
  }

  /** What there is of this id in an archive. */
  filed<A extends ArchiveName>(archive: A, id: Id): Archived[A] | undefined {
    const filed = (this.#filed ??= { count: 0, byId: new Map() });
    for (const filing of this.#filings.slice(filed.count))
      filed.byId.set(`${filing.archive}/${filing.entity.id}`, filing.entity);
    filed.count = this.#filings.length;
    return (
      (filed.byId.get(`${archive}/${id}`) as Archived[A] | undefined) ?? this.#state.archive[archive].get(id)
    );
  }

  /** How many records an archive will have. */
  filedSoFar(archive: ArchiveName): number {
    return this.#state.archive[archive].length + this.#counts[archive];
  }

  /** Whether an id was ever given away: no record takes one again. */
  isTaken(table: EntityTable, id: Id): boolean {
    if (this.get(table, id) !== undefined) return true;
    return (table === 'jobs' || table === 'prints') && this.#state.archive[table].has(id);
  }

  /** Every entity of a table, with what was put so far; for tables that stay small. */
  *all<T extends TableName>(table: T): Generator<Entities[T]> {
    yield* this.#those(table, this.#state[table].keys());
    yield* this.#added(table);
  }

  /** The filaments, retired ones among them, with this key (`productKey`). */
  *filamentsLike(product: string): Generator<Entities['filaments']> {
    const ids = new Set([
      ...this.#state.index.filamentsLike(product),
      ...(this.#products?.of(product) ?? NONE),
    ]);
    // One of the shop's may be called otherwise by now.
    for (const filament of this.#those('filaments', ids))
      if (productKey(filament) === product) yield filament;
  }

  /** The queued and running jobs, in no order. */
  *openJobs(): Generator<Entities['jobs']> {
    const changed = this.#of('jobs');
    for (const id of this.#state.index.openJobs()) {
      const job = changed?.has(id) === true ? undefined : this.original('jobs', id);
      if (job !== undefined) yield job;
    }
    // One that was over may be open again.
    for (const job of this.jobs()) if (job.completedAt === null) yield job;
  }

  *printsOf(job: Id): Generator<Entities['prints']> {
    yield* this.#those('prints', this.#state.index.printsOf(job));
    for (const print of this.#added('prints')) if (print.job === job) yield print;
  }

  /** The prints under way that take from a spool. */
  runningFrom(spool: Id): readonly Entities['prints'][] {
    const ids = [...this.#state.index.runningFrom(spool)];
    for (const id of this.#of('prints')?.keys() ?? NONE) if (!ids.includes(id)) ids.push(id);
    return ids
      .map((id) => this.get('prints', id))
      .filter((print) => print?.outcome === 'running' && print.spool === spool)
      .filter((print) => print !== undefined);
  }

  /** Jobs in the tables that were over before all commands, and the first so many of them. */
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

  /** What was put into a table, if anything was. */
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

  /** Makes room for another job: nobody did anything to this one, and nothing is told of it. */
  shift(job: Job): void {
    this.#set({ table: 'jobs', id: job.id, entity: job });
  }

  #touch<T extends TableName>(table: T, id: Id, before: Entities[T] | undefined): void {
    this.#touched.push({ table, id, before } as Touched);
  }

  /** Moves a record out of its table into the archive of that name. */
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

  /** Files a job of the archive again as it is now. */
  refile(before: Job, after: Job): void {
    this.#touch('jobs', before.id, before);
    this.file({ archive: 'jobs', entity: after });
  }

  /** The next free generated id of a table, such as `J-0042`. */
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
  /** The jobs that were put so far, each as it is now. */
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
