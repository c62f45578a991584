import type { Entities, Job, TableName } from './model.ts';

/**
 * The newest version of the command rules that this program implements.
 *
 * Every node must get the same result from the same log. After the first release, a change to what a command does
 * therefore needs a new version (at most one per release), selected by `Meta.version`. A cluster moves to it once
 * its members support it (`upgradeOf`), and a node stops before an entry of a version that it does not know.
 */
export const RULES_VERSION = 1;

/** Initial values of fields; a function derives one from the given fields. */
type Defaults<E> = { readonly [F in keyof E]?: E[F] | ((row: E) => E[F]) };

const NONE = Object.freeze([]) as readonly never[];

const DEFAULTS = {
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
} satisfies { readonly [T in TableName]: Defaults<Entities[T]> };

/** What has to be given of a new entity; the rest may be. */
export type Given<T extends TableName> = Omit<Entities[T], keyof (typeof DEFAULTS)[T]> & Partial<Entities[T]>;

/** Builds a new entity from the given fields and the defaults of its table. */
export function fresh<T extends TableName>(table: T, given: Given<T>): Entities[T] {
  const entity: Record<string, unknown> = { ...DEFAULTS[table], ...given };
  for (const [name, value] of Object.entries(entity))
    if (typeof value === 'function') entity[name] = (value as (row: object) => unknown)(given);
  return entity as Entities[T];
}
