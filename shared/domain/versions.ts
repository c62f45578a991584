/**
 * What each version of the rules added to the records. A field that came later is written only where it says
 * something (`packed`), and is filled in where it is missing (`unpacked`): so a record that never used it is the
 * same bytes under both versions, in digests, in snapshots and on workstations that do not know it yet.
 *
 * | version | since |
 * |---|---|
 * | 2 | the first that was handed out |
 * | 3 | copies, queue, slots, stock, who did what, and archives |
 * | 4 | no field: starts, ends and cleared plates can be taken back (`undo.ts`) |
 * | 5 | no field: a weighing while a print runs is booked on that print (`weighed.ts`), and who let in, named or removed workstations is on record |
 * | 6 | no field: nothing more is promised of a job's retired spool (`jobs.ts`, `prints.ts`), and taking back leaves no grams booked on the wrong spool (`booked-since.ts`) |
 * | 7 | no field, and commands do the same: what is promised is counted anew, once (`raise.ts`) |
 * | 8 | no field: a new authority says how many removals it knows of (`electron/membership/succession.ts`) |
 * | 9 | no field: taking back moves copies once and within their bounds, and leaves no print with less than no grams (`undo.ts`, `rewind.ts`) |
 * | 10 | no field: the spool of one print is changed 32 times at most (`prints.ts`) |
 */
import type { Entities, Job, TableName } from './model.ts';
import { SHAPES } from './shapes.ts';

/** The rules that a shop begins with until all its workstations know newer ones. */
export const FIRST_VERSION = 2;
/** The newest rules that this program knows. */
export const RULES_VERSION = 10;

/** What a row is given where it lacks a field. A function sees the fields that were there from the start. */
type Added<E> = { readonly [F in keyof E]?: E[F] | ((row: E) => E[F]) };

const NONE = Object.freeze([]) as readonly never[];

const ADDED = {
  filaments: {
    moreHexes: NONE,
    densityMgPerCm3: null,
    diameterUm: 1_750,
    priceCents: null,
    netMg: null,
    emptyReelMg: null,
    nozzleC: null,
    bedC: null,
    reorderBelowMg: null,
    article: '',
    note: '',
  },
  spools: {
    printer: null,
    slot: null,
    location: '',
    lot: '',
    emptyReelMg: null,
    priceCents: null,
    openedAt: null,
    driedAt: null,
  },
  printers: {
    state: 'ready',
    widthMm: null,
    depthMm: null,
    heightMm: null,
    nozzlesUm: NONE,
    slots: 1,
    plate: '',
    materials: NONE,
    tags: NONE,
    group: '',
    loaded: NONE,
  },
  jobs: {
    copies: 1,
    done: ({ status }: Job) => (status === 'Done' ? 1 : 0),
    failed: 0,
    running: ({ status }: Job) => (status === 'Running' ? 1 : 0),
    held: false,
    priority: 0,
    dueAt: null,
    orderDueAt: null,
    rank: ({ createdAt }: Job) => createdAt,
    material: null,
    colour: null,
    nozzleUm: null,
    plate: null,
    widthMm: null,
    depthMm: null,
    heightMm: null,
    tags: NONE,
    estimateSeconds: null,
    customer: '',
  },
  prints: { plannedMg: null, earlier: NONE, operator: '', workstation: '' },
  counters: {},
  demands: {},
} satisfies { readonly [T in TableName]: Added<Entities[T]> };

/** What has to be given of a new entity; the rest may be. */
export type Given<T extends TableName> = Omit<Entities[T], keyof (typeof ADDED)[T]> & Partial<Entities[T]>;

const LATER = Object.fromEntries(
  Object.entries(ADDED).map(([table, fields]) => [table, new Map<string, unknown>(Object.entries(fields))]),
) as unknown as { readonly [T in TableName]: ReadonlyMap<string, unknown> };

const filled = (value: unknown, row: object): unknown =>
  typeof value === 'function' ? (value as (row: object) => unknown)(row) : value;

const saysNothing = (value: unknown, usual: unknown) =>
  value === usual || (usual === NONE && Array.isArray(value) && value.length === 0);

/**
 * The row without what says nothing, with its keys in order: as it is written, sent to other workstations and counted in digests.
 * @param except fields that are left out whatever they say
 */
export function packed<T extends TableName>(table: T, row: Entities[T], except?: ReadonlySet<string>): Row {
  const left: Record<string, unknown> = {};
  packedEach(table, row, (name, value) => {
    if (except?.has(name) !== true) left[name] = value;
  });
  return left;
}

type Row = Readonly<Record<string, unknown>>;

/** Undefined where the field says nothing. */
function saidIn(row: Row, { name, isLater, usual }: Field): unknown {
  const value = row[name];
  return isLater && saysNothing(value, filled(usual, row)) ? undefined : value;
}

type Field = Readonly<{
  name: string;
  /** It may be missing where it says this. */
  isLater: boolean;
  usual: unknown;
}>;

const fieldOf = (table: string, name: string): Field => {
  const later = LATER[table as TableName];
  return { name, isLater: later.has(name), usual: later.get(name) };
};

/** Every field of a table in the order of canonical JSON. */
const IN_ORDER = Object.fromEntries(
  Object.entries(SHAPES).map(([table, shape]) => [
    table,
    Object.keys(shape)
      .sort()
      .map((name) => fieldOf(table, name)),
  ]),
) as unknown as { readonly [T in TableName]: readonly Field[] };

/** Whether a row may lack that field: it came later, and says nothing there. */
export const mayLack = (table: TableName, field: string) => LATER[table].has(field);

/** The fields of `packed(table, row)` one by one, in their order, without the object. */
export function packedEach<T extends TableName>(
  table: T,
  row: Entities[T],
  take: (name: string, value: unknown) => void,
): void {
  for (const field of IN_ORDER[table]) {
    const value = saidIn(row, field);
    if (value !== undefined) take(field.name, value);
  }
}

/** Every field of a table, and what it is where a row lacks it; made by the row itself where undefined. */
const BLANK = Object.fromEntries(
  Object.entries(SHAPES).map(([table, shape]) => [
    table,
    Object.fromEntries(
      Object.keys(shape).map((name) => {
        const usual = LATER[table as TableName].get(name);
        return [name, typeof usual === 'function' ? undefined : usual];
      }),
    ),
  ]),
) as unknown as { readonly [T in TableName]: Readonly<Record<string, unknown>> };

const MADE_BY_ROW = Object.fromEntries(
  Object.entries(LATER).map(([table, later]) => [
    table,
    [...later].filter(([, usual]) => typeof usual === 'function'),
  ]),
) as unknown as { readonly [T in TableName]: readonly (readonly [field: string, usual: unknown])[] };

/**
 * The whole entity of a row as it was written. All of a table get their fields in the same order, so that the engine
 * keeps them in a tenth of the time. @param row of that table, perhaps without fields that came later
 */
export function unpacked<T extends TableName>(table: T, row: object): Entities[T] {
  const whole: Record<string, unknown> = { ...BLANK[table], ...row };
  for (const [name, usual] of MADE_BY_ROW[table]) whole[name] ??= filled(usual, row);
  return whole as Entities[T];
}

/** A new entity: what is given, and what its later fields usually are. */
export function fresh<T extends TableName>(table: T, given: Given<T>): Entities[T] {
  return unpacked(table, given);
}
