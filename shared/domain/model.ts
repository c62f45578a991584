/** The shop's state: tables, archives and indexes. Also re-exports the entity types, which `entities.ts` registers. */
import type { Entities, EntityTable, TableName } from './entities.ts';
import type { Job } from './jobs/schema.ts';
import type { KeyedTable } from './state/keys.ts';
import type { Order } from './orders/schema.ts';
import type { Print } from './prints/schema.ts';
import type { Id, OptionalId } from './text.ts';
import type { Principal } from './access/permissions.ts';
import type { Scope } from './access/schema.ts';

export { type Change, type Entities, PUBLIC_TABLES, type TableName, TABLES } from './entities.ts';
export { type Filament, type Material, MATERIALS } from './filaments/schema.ts';
export type { LibraryFile } from './files/schema.ts';
export { type Job, JOB_STATUSES, type JobMaterial, type JobStatus, type JobView } from './jobs/schema.ts';
export type { Product } from './catalogue/schema.ts';
export type { Order } from './orders/schema.ts';
export type { Part } from './parts/schema.ts';
export { type Printer } from './printers/schema.ts';
export type { Print, PrintMaterial } from './prints/schema.ts';
export type { Spool } from './spools/schema.ts';

/** The changed fields of one record. `before` is null if it was created, `after` if it left the tables. */
export type ActivityChange = Readonly<{
  table: EntityTable;
  id: Id;
  before: Readonly<Record<string, unknown>> | null;
  after: Readonly<Record<string, unknown>> | null;
}>;

/** An immutable, user-facing record of what one command changed. `id` is a sequence number starting at 1. */
export type Activity = Readonly<{
  id: Id;
  at: number;
  operator: string;
  /** Who was authenticated. Absent for the workstation itself, and for the owner of a shop without people. */
  principal?: Principal;
  workstation: string;
  /** The command's type. */
  action: string;
  note: string;
  /** The role that an access event granted. */
  role?: Scope;
  /** The activity that this one undid. */
  undoes: Id | null;
  /** The activity was converted from an older backup, so its changes lack the fields that have been added since. */
  converted?: true;
  changes: readonly ActivityChange[];
}>;

/** The record types of the append-only archives: finished jobs, their prints, closed orders and the activity log. */
export type Archived = Readonly<{ jobs: Job; prints: Print; orders: Order; activity: Activity }>;
export type ArchiveName = keyof Archived;
export const ARCHIVES = ['jobs', 'prints', 'orders', 'activity'] as const satisfies readonly ArchiveName[];
export type ArchivedTable = ArchiveName & TableName;
export const hasArchive = (table: TableName): table is ArchivedTable =>
  ARCHIVES.some((archive) => archive === table);
/** The tables whose records are archived in the order in which they finished. Prints go with their jobs. */
export type FinishingTable = 'jobs' | 'orders';

/** An append-only list. If an id is appended again, its latest version wins, unless the live table has it. */
export type Archive<T> = Readonly<{
  /** Total number of appends. */
  length: number;
  has: (id: Id) => boolean;
  get: (id: Id) => T | undefined;
  /** The position of a record's latest version. Unlike `get`, this unpacks no record. */
  positionOf: (id: Id) => number | undefined;
  /** The records of which any version has had this key among its `archiveKeysOf`. */
  find: (key: string) => Iterable<Id>;
  /** The record at a position, from 0 to `length` - 1. */
  at: (position: number) => T | undefined;
  /** Returns the raw block of records just before position `end` (> 0). Only for archives stored as text. */
  rawBlockBefore?: (end: number) => RawBlock;
}>;
/** Consecutive serialised records, one per line, which can be searched without parsing. */
export type RawBlock = Readonly<{
  /** Position of the first record. */
  first: number;
  text: string;
}>;

/** Secondary indexes. They are derived from the tables and are not part of the replicated state. */
export type Indexes = Readonly<{
  /** The filaments with this `productKey`. */
  filamentsByProduct: (product: string) => Iterable<Id>;
  openJobs: () => Iterable<Id>;
  /** The jobs for which `needsAllocation` holds. */
  jobsToAllocate: () => Iterable<Id>;
  /** The number of finished jobs or closed orders in the live table. */
  finishedCount: (table: FinishingTable) => number;
  oldestFinished: (table: FinishingTable, count: number) => readonly Id[];
  /** A job's prints. Null gives the prints that have no job. */
  printsOf: (job: Id | null) => Iterable<Id>;
  /** The running prints that use a spool. */
  runningPrintsOf: (spool: Id) => Iterable<Id>;
  /** The records with a key from `state/keys.ts`. */
  find: (table: KeyedTable, key: string) => Iterable<Id>;
}>;

/**
 * Records by id. Any `Map` qualifies. The type only adds that a null or undefined id can be looked up, and
 * finds nothing.
 */
export interface Table<T> extends ReadonlyMap<Id, T> {
  get(id: OptionalId): T | undefined;
  has(id: OptionalId): boolean;
}

/** The shop's live tables. Iteration order is not part of the state and must not affect any result. */
export type Shop = Readonly<{ [T in TableName]: Table<Entities[T]> }>;
export type Archives = Readonly<{ [A in ArchiveName]: Archive<Archived[A]> }>;
/** The state as `apply` sees it. */
export type State = Shop & Readonly<{ archive: Archives; index: Indexes }>;

/** A state that changes as commands are applied. */
export type LiveState = State &
  Readonly<{
    /**
     * Takes a read snapshot that later changes do not affect. Each open snapshot slows writes slightly, so
     * callers that take many should `end` them; others are released by garbage collection.
     */
    readSnapshot: () => State & Readonly<{ end: () => void }>;
  }>;

/** A record to append to an archive. */
export type ArchiveAppend = {
  [A in ArchiveName]: Readonly<{ archive: A; entity: Archived[A] }>;
}[ArchiveName];
