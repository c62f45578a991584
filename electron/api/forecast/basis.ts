/** What a plan is made from, and whether that has changed in a way that matters. */
import { PLANNED_TABLES } from '#shared/dispatch/model.ts';
import { statusKey } from '#shared/dispatch/status-key.ts';
import { PUBLIC_TABLES, type PublicTable } from '#shared/domain/entities.ts';
import type { Change, Table } from '#shared/domain/model.ts';
import { liveInput, type LiveSource } from '../live-input.ts';
import type { Surroundings } from './shop-copy.ts';

/** Copies that never change. A table keeps its identity from one basis to the next unless one of its records has changed. */
export type TableCopies = Readonly<Record<PublicTable, Table<object>>>;

export type Basis = Readonly<{
  tables: TableCopies;
  around: Surroundings;
  /** What matters of `around`, apart from the time. */
  key: string;
  /** Bases from which the same simulation follows share this number, and their `around`. */
  run: number;
  /** When that run's first basis was taken, by this computer's clock. */
  takenAt: number;
}>;

/** The progress of prints and the passing of time renew a plan only after this long. It shows times to the minute. */
export const MAX_AGE_MS = 30_000;

export function basisOf(source: LiveSource, previous: Basis | undefined): Basis {
  const { shop, statuses, now, halt, isOnline } = liveInput(source);
  const copies = PUBLIC_TABLES.map((name) => {
    const known = previous?.tables[name];
    return [name, known && hasSameRecords(known, shop[name]) ? known : new Map<string, object>(shop[name])];
  });
  const offline = [...shop.slicers.keys()].filter((id) => !isOnline(id));
  const printers = [...shop.printers.values()].map((printer) => {
    const status = statuses.get(printer.id);
    return status && [statusKey(printer, status), status.state, status.remainingSeconds === null];
  });
  const basis = {
    tables: Object.fromEntries(copies) as TableCopies,
    around: { statuses: new Map(statuses), now, halt, offline },
    key: JSON.stringify([halt, offline, printers]),
    run: (previous?.run ?? 0) + 1,
    takenAt: Date.now(),
  };
  const isSameRun =
    previous && isSameBasis(previous, basis) && Math.abs(basis.takenAt - previous.takenAt) < MAX_AGE_MS;
  return isSameRun ? { ...previous, tables: basis.tables } : basis;
}

function hasSameRecords(copy: Table<object>, table: Table<object>): boolean {
  if (copy.size !== table.size) return false;
  for (const [id, record] of table) if (copy.get(id) !== record) return false;
  return true;
}

/** Whether nothing that planning reads has changed, apart from the time and the progress of prints. */
export const isSameBasis = (old: Basis, { tables, key }: Basis): boolean =>
  old.key === key && PLANNED_TABLES.every((name) => old.tables[name] === tables[name]);

export function* changesBetween(from: TableCopies | undefined, to: TableCopies): Generator<Change> {
  for (const table of PUBLIC_TABLES) {
    const old = from?.[table];
    if (old === to[table]) continue;
    // The entity matches its table, which TypeScript cannot correlate across the union.
    for (const id of old?.keys() ?? []) if (!to[table].has(id)) yield { table, id, entity: null } as Change;
    for (const [id, entity] of to[table]) if (old?.get(id) !== entity) yield { table, id, entity } as Change;
  }
}
