/** The shop's state: tables, archives and indexes. Also re-exports the entity types, which `entities.ts` registers. */
import type { Entities, EntityTable, TableName } from './entities.ts';
import type { FreeGrams } from './free-grams.ts';
import type { Job } from './jobs/schema.ts';
import type { Print } from './prints/schema.ts';
import type { Id } from './text.ts';

export { type Change, type Counter, type Demand, type Entities, type TableName, TABLES } from './entities.ts';
export { type Filament, type Material, MATERIALS } from './filaments/schema.ts';
export { type Job, JOB_STATUSES, type JobStatus } from './jobs/schema.ts';
export { type Printer, PRINTER_STATES, type PrinterState } from './printers/schema.ts';
export type { Print } from './prints/schema.ts';
export type { Spool } from './spools/schema.ts';

/** The changed fields of one record. `before` is null if it was created, `after` if it left the tables. */
export type ActivityChange = Readonly<{
  table: EntityTable;
  id: Id;
  before: Readonly<Record<string, unknown>> | null;
  after: Readonly<Record<string, unknown>> | null;
}>;

/** What one command changed, for people: never changed itself. `id` is its number, from 1. */
export type Activity = Readonly<{
  id: Id;
  at: number;
  operator: string;
  workstation: string;
  /** The command's type. */
  action: string;
  note: string;
  /** The activity that this one took back. */
  undoes: Id | null;
  changes: readonly ActivityChange[];
}>;

/** What is over: finished jobs, their prints, and what was done. Only ever added to. */
export type Archived = Readonly<{ jobs: Job; prints: Print; activity: Activity }>;
export type ArchiveName = keyof Archived;
export const ARCHIVES = ['jobs', 'prints', 'activity'] as const satisfies readonly ArchiveName[];

/** One of the archives, in the order in which things came in. A record that came in again counts as it is last. */
export type Archive<T> = Readonly<{
  /** How many records ever came in. */
  length: number;
  has: (id: Id) => boolean;
  get: (id: Id) => T | undefined;
  /** @param position from 0 to below `length` */
  at: (position: number) => T | undefined;
  /** The last records in front of `end`, which is none of the first, where they are kept as text. */
  stretch?: (end: number) => Stretch;
}>;
/** Some records on end as they are written, a line each: to be searched without being read. */
export type Stretch = Readonly<{
  /** The position of the first. */
  first: number;
  text: string;
}>;

/** What is found without looking at everything. Derived from the tables, so no part of the state. */
export type Indexes = Readonly<{
  /** What may be promised of each material and colour. */
  free: FreeGrams;
  /** @param product its key (`productKey`) */
  filamentsLike: (product: string) => Iterable<Id>;
  openJobs: () => Iterable<Id>;
  /** How many jobs of the tables are over, and the first so many that were. */
  finished: () => number;
  oldestFinished: (count: number) => readonly Id[];
  printsOf: (job: Id) => Iterable<Id>;
  /** Prints under way that take from a spool. */
  runningFrom: (spool: Id) => Iterable<Id>;
}>;

/** What a shop works with, by table. Iteration order is not part of the state and decides nothing. */
export type Shop = Readonly<{ [T in TableName]: ReadonlyMap<Id, Entities[T]> }>;
export type Archives = Readonly<{ [A in ArchiveName]: Archive<Archived[A]> }>;
/** The state as `apply` sees it. */
export type State = Shop & Readonly<{ archive: Archives; index: Indexes }>;

/** The same where it is kept, and goes on changing. */
export type LiveState = State &
  Readonly<{
    /**
     * The records as they are now, whatever happens to them from here on. Who works with many, one after the other, ends
     * each: until then every change costs a little more. The others go by themselves.
     */
    still: () => State & Readonly<{ end: () => void }>;
  }>;

/** A record that goes into an archive. */
export type Filing = {
  [A in ArchiveName]: Readonly<{ archive: A; entity: Archived[A] }>;
}[ArchiveName];
