/** The shop, its changes and its health as a submitter sees them. `shared/domain/access/ownership.ts` decides what that is. */
import { isSuperseded } from '#shared/contract/health-messages.ts';
import { type Health, NO_SHOP } from '#shared/contract/health.ts';
import { isOpenToSubmitters, shownTo } from '#shared/domain/access/ownership.ts';
import { isSameValue } from '#shared/domain/canonical.ts';
import {
  type Archive,
  type ArchiveAppend,
  type Archives,
  type Change,
  type Entities,
  type Indexes,
  type Job,
  type LiveState,
  type Shop,
  type State,
  type Table,
  type TableName,
  TABLES,
} from '#shared/domain/model.ts';
import { fileIdsIn } from '#shared/domain/parts/schema.ts';
import { figuresIn, viewJob } from '#shared/domain/jobs/figures.ts';
import { Draft } from '#shared/domain/state/draft.ts';
import { MemoryArchive } from '#shared/domain/state/tables.ts';
import type { Id, OptionalId } from '#shared/domain/text.ts';
import type { ChangeBatch } from './workstation-interface.ts';

type Show = <T extends TableName>(table: T, record: Entities[T] | undefined) => Entities[T] | undefined;

function showIn(state: State, submitter: Id): Show {
  const records = new Draft(state);
  return (table, record) => {
    const shown = shownTo(records, submitter, table, record);
    return table === 'jobs' && shown
      ? { ...shown, figures: figuresFor(state, submitter, shown as Job) }
      : shown;
  };
}

/** A submitter cannot take a job's figures from what they cannot read: a part that an operator has given it, or a mixed plate. */
function figuresFor(state: State, submitter: Id, job: Job): Job['figures'] {
  const part = state.parts.get(job.part);
  const isMixed = part?.plates.some(({ fileId, member }) => member && fileId === job.figures.fileId);
  return part === undefined || (part.submittedBy === submitter && part.mergedInto === null && !isMixed)
    ? job.figures
    : figuresIn(viewJob(state, job));
}

/** It copies nothing, and so follows the state. */
export function submitterView(state: LiveState, submitter: Id): LiveState {
  return {
    ...viewOf(state, submitter),
    readSnapshot() {
      const snapshot = state.readSnapshot();
      return { ...viewOf(snapshot, submitter), end: () => snapshot.end() };
    },
  };
}

function viewOf(state: State, submitter: Id): State {
  const show = showIn(state, submitter);
  const tableOf = <T extends TableName>(name: T) =>
    isOpenToSubmitters(name)
      ? filterTable(state[name] as Table<Entities[T]>, (record) => show(name, record))
      : new Map();
  const shop = Object.fromEntries(TABLES.map((name) => [name, tableOf(name)])) as Shop;
  const archive: Archives = {
    jobs: filterArchive(state.archive.jobs, (job) => show('jobs', job)),
    orders: filterArchive(state.archive.orders, (order) => show('orders', order)),
    prints: new MemoryArchive(),
    activity: new MemoryArchive(),
  };
  return { ...shop, archive, index: filterIndex(state.index, shop) };
}

function filterTable<R>(table: Table<R>, show: (record: R | undefined) => R | undefined): Table<R> {
  const get = (id: OptionalId) => show(table.get(id));
  const copy = () => {
    const shown = new Map<Id, R>();
    for (const [id, record] of table) {
      const view = show(record);
      if (view !== undefined) shown.set(id, view);
    }
    return shown;
  };
  return {
    get,
    has: (id) => get(id) !== undefined,
    get size() {
      return copy().size;
    },
    keys: () => copy().keys(),
    values: () => copy().values(),
    entries: () => copy().entries(),
    forEach: (visit) => copy().forEach(visit),
    [Symbol.iterator]: () => copy().entries(),
  };
}

/** Positions stay as they are, with gaps. */
function filterArchive<R>(archive: Archive<R>, show: (record: R | undefined) => R | undefined): Archive<R> {
  const has = (id: Id) => show(archive.get(id)) !== undefined;
  return {
    get length() {
      return archive.length;
    },
    has,
    get: (id) => show(archive.get(id)),
    positionOf: (id) => (has(id) ? archive.positionOf(id) : undefined),
    find: (key) => [...archive.find(key)].filter(has),
    at: (position) => show(archive.at(position)),
  };
}

function filterIndex(index: Indexes, shop: Shop): Indexes {
  const only = (table: TableName, ids: Iterable<Id>) => [...ids].filter((id) => shop[table].has(id));
  const finished: Indexes['oldestFinished'] = (table) =>
    only(table, index.oldestFinished(table, index.finishedCount(table)));
  return {
    filamentsByProduct: (product) => only('filaments', index.filamentsByProduct(product)),
    openJobs: () => only('jobs', index.openJobs()),
    jobsToAllocate: () => only('jobs', index.jobsToAllocate()),
    finishedCount: (table) => finished(table, Infinity).length,
    oldestFinished: (table, count) => finished(table, count).slice(0, count),
    printsOf: (job) => only('prints', index.printsOf(job)),
    runningPrintsOf: (spool) => only('prints', index.runningPrintsOf(spool)),
    find: (table, key) => only(table, index.find(table, key)),
  };
}

/**
 * Returns a function that reduces each batch after `start` to what has changed in a submitter's view. A change that they
 * cannot see is left out, even if it is to a record that they can, such as another person sending the same file.
 */
export function followView(start: State, submitter: Id): (state: State, batch: ChangeBatch) => ChangeBatch {
  const view = viewOf(start, submitter);
  const seen = new Map(
    TABLES.filter(isOpenToSubmitters).map((table) => [table, new Map<Id, object>(view[table])]),
  );
  return (state, batch) => {
    const show = showIn(state, submitter);
    const changes: Change[] = [];
    const follow = (table: TableName, id: Id, record: Entities[TableName] | undefined) => {
      const known = seen.get(table);
      const before = known?.get(id);
      const entity = show(table, record);
      if (before === entity || (before && entity && isSameValue(before, entity))) return;
      if (entity) known?.set(id, entity);
      else known?.delete(id);
      // The entity is from this table, which TypeScript cannot correlate across the union.
      changes.push({ table, id, entity: entity ?? null } as Change);
      if (table !== 'parts') return;
      // A file comes and goes with its part.
      for (const part of [before, entity] as (Entities['parts'] | undefined)[])
        for (const file of part ? fileIdsIn(part) : []) follow('files', file, state.files.get(file));
    };
    for (const { table, id, entity } of batch.changes) follow(table, id, entity ?? undefined);
    const appends = batch.appends.flatMap(({ archive, entity }) => {
      const shown = archive === 'activity' ? undefined : show(archive, entity);
      return shown ? ({ archive, entity: shown } as ArchiveAppend) : [];
    });
    return { ...batch, changes, appends };
  };
}

/** Whether the shop takes prints, without its computers and their troubles. */
export function submitterHealth(health: Health): Health {
  const { mode, shop, staleMs, awaitingRecords, warnings, details } = health;
  return {
    ...NO_SHOP,
    mode,
    shop,
    staleMs,
    awaitingRecords,
    warnings: warnings.filter((warning) => isSuperseded({ ...health, warnings: [warning] })),
    details: { ...NO_SHOP.details, node: details.node, clusterId: details.clusterId },
  };
}
