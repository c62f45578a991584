/** What one command is about to change: reads see what it has put so far. */
import { FreeGrams } from './free-grams.ts';
import type { Archived, ArchiveName, Change, Entities, Filing, Job, State, TableName } from './model.ts';
import { TABLES } from './model.ts';
import { productKey, Products } from './products.ts';
import type { Id } from './text.ts';

const PREFIX = {
  filaments: 'F',
  spools: 'S',
  printers: 'PR',
  jobs: 'J',
  prints: 'P',
} as const;
type Numbered = keyof typeof PREFIX;

/** A record that a command changed: as it was before, if there was one, and as it is now. */
export type Touched = {
  [T in TableName]: Readonly<{ table: T; id: Id; before: Entities[T] | undefined }>;
}[TableName];

/** Made when something is put there: most commands touch one table of seven, and every node makes a draft for each. */
type Changes = { [T in TableName]?: Map<Id, Entities[T] | null> };
type Filed = { [A in ArchiveName]?: Map<Id, Archived[A]> };

const NONE: readonly never[] = [];

export class Draft {
  readonly #state: State;
  readonly #changes: Changes = {};
  readonly #filings: Filing[] = [];
  readonly #filed: Filed = {};
  readonly #counts = { jobs: 0, prints: 0, activity: 0 };
  /** What each record was before the command under way touched it: a batch has several commands. */
  readonly #touched = new Map<string, Touched>();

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
    if (this.#touched.size > 0) this.#touched.clear();
  }

  /** What the command under way changed, in the order in which it first did. */
  touched(): IterableIterator<Touched> {
    return this.#touched.values();
  }

  get<T extends TableName>(table: T, id: Id): Entities[T] | undefined {
    const changed = this.#of(table)?.get(id);
    return changed === undefined ? this.original(table, id) : (changed ?? undefined);
  }

  /** As it was before all commands. */
  original<T extends TableName>(table: T, id: Id): Entities[T] | undefined {
    return (this.#state[table] as ReadonlyMap<Id, Entities[T]>).get(id);
  }

  /** What there is of this id in an archive. */
  filed<A extends ArchiveName>(archive: A, id: Id): Archived[A] | undefined {
    const filed: ReadonlyMap<Id, Archived[A]> | undefined = this.#filed[archive];
    return filed?.get(id) ?? this.#state.archive[archive].get(id);
  }

  /** How many records an archive will have. */
  filedSoFar(archive: ArchiveName): number {
    return this.#state.archive[archive].length + this.#counts[archive];
  }

  /** Whether an id was ever given away: no record takes one again. */
  isTaken(table: Numbered, id: Id): boolean {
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

  *spoolsOf(filament: Id): Generator<Entities['spools']> {
    yield* this.#those('spools', this.#state.index.spoolsOf(filament));
    for (const spool of this.#added('spools')) if (spool.filament === filament) yield spool;
  }

  /** The queued and running jobs, in no order. */
  *openJobs(): Generator<Entities['jobs']> {
    const changed = this.#of('jobs');
    for (const id of this.#state.index.openJobs()) {
      const job = changed?.has(id) === true ? undefined : this.original('jobs', id);
      if (job !== undefined) yield job;
    }
    // One that was over may be open again.
    for (const job of changed?.values() ?? NONE) if (job?.completedAt === null) yield job;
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
    for (const [id, entity] of this.#of(table) ?? NONE)
      if (entity !== null && !this.#state[table].has(id)) yield entity;
  }

  /** What was put into a table, if anything was. */
  #of<T extends TableName>(table: T): ReadonlyMap<Id, Entities[T] | null> | undefined {
    // The table names its own entities; the compiler cannot see that for a table that it does not know.
    return this.#changes[table];
  }

  #set({ table, id, entity }: Change): void {
    const changes = (this.#changes[table] ??= new Map()) as Map<Id, typeof entity>;
    changes.set(id, entity);
  }

  put<T extends TableName>(table: T, entity: Entities[T]): void {
    this.#change({ table, id: entity.id, entity } as Change);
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
    const key = `${table}/${id}`;
    if (!this.#touched.has(key)) this.#touched.set(key, { table, id, before } as Touched);
  }

  /** Moves a record out of its table into the archive of that name. */
  archive(table: 'jobs' | 'prints', id: Id): void {
    const entity = this.get(table, id);
    if (entity === undefined) return;
    this.remove(table, id);
    this.file({ archive: table, entity } as Filing);
  }

  file(filing: Filing): void {
    const { archive, entity } = filing;
    this.#filings.push(filing);
    this.#counts[archive] += 1;
    const filed = (this.#filed[archive] ??= new Map()) as Map<Id, typeof entity>;
    filed.set(entity.id, entity);
  }

  /** Files a job of the archive again as it is now. */
  refile(before: Job, after: Job): void {
    this.#touch('jobs', before.id, before);
    this.file({ archive: 'jobs', entity: after });
  }

  /** The next free generated id of a table, such as `J-0042`. */
  newId(table: Numbered): Id {
    let next = this.get('counters', table)?.next ?? 1;
    let id = generated(table, next);
    while (this.isTaken(table, id)) id = generated(table, ++next);
    this.put('counters', { id: table, next: next + 1 });
    return id;
  }

  changes(): Change[] {
    const changes: Change[] = [];
    for (const table of TABLES)
      for (const [id, entity] of this.#of(table) ?? NONE) changes.push({ table, id, entity } as Change);
    return changes;
  }
  /** The jobs that were put so far, each as it is now. */
  jobs(): readonly Job[] {
    const jobs = this.#changes.jobs;
    return jobs === undefined ? NONE : [...jobs.values()].filter((job) => job !== null);
  }
  filings(): readonly Filing[] {
    return this.#filings;
  }
}

function generated(table: Numbered, number: number): Id {
  return `${PREFIX[table]}-${String(number).padStart(4, '0')}`;
}
