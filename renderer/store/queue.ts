/**
 * Throttles the tables from which the queue is computed. Where a job can start depends on every printer and
 * spool, so any change other than a note recomputes everything. In a large shop that is slow, so the display
 * updates only a few times a second. The lag is safe because the rules validate every start.
 */
import { create, type StoreApi, useStore } from 'zustand';
import { type Shop, TABLES } from '../../shared/domain/model.ts';
import { useReplica } from './replica.ts';

/** Below this cost, updates are not throttled. */
const CHEAP_MS = 8;
/** Maximum fraction of main-thread time spent on the queue. */
const SHARE = 0.2;

type Told = Readonly<{ tables: Shop }>;

/**
 * Mirrors the tables, throttled in proportion to the cost of computing the queue.
 * @param costMs returns the duration of the last computation
 */
export function calmed(
  source: Pick<StoreApi<Told>, 'getState' | 'subscribe'>,
  costMs: () => number,
): StoreApi<Told> {
  const calm = create<Told>()(() => ({ tables: source.getState().tables }));
  let waits = false;
  const take = () => calm.setState({ tables: source.getState().tables });
  source.subscribe(({ tables }) => {
    if (waits || !mayMatter(calm.getState().tables, tables)) return;
    const cost = costMs();
    if (cost < CHEAP_MS) return take();
    waits = true;
    setTimeout(() => {
      waits = false;
      take();
    }, cost / SHARE);
  });
  return calm;
}

/** Whether the queue may have changed. No rule reads `note`. */
export function mayMatter(before: Shop, now: Shop): boolean {
  return TABLES.some((table) => before[table] !== now[table] && differ(before[table], now[table]));
}

function differ(before: ReadonlyMap<string, object>, now: ReadonlyMap<string, object>): boolean {
  if (before.size !== now.size) return true;
  for (const [id, entity] of now) {
    const known = before.get(id);
    if (known !== entity && (known === undefined || differInMoreThanNotes(known, entity))) return true;
  }
  return false;
}

/** Structural sharing makes equal arrays identical, so a shallow comparison is enough. */
function differInMoreThanNotes(before: object, now: object): boolean {
  const known = new Map<string, unknown>(Object.entries(before));
  const fields = Object.entries(now) as [string, unknown][];
  return (
    fields.length !== known.size || fields.some(([key, value]) => key !== 'note' && known.get(key) !== value)
  );
}

/** Duration of the first selection on the latest tables, which is the one that computes the queue. */
let costMs = 0;
let asked: Shop | null = null;

function timed<T>(tables: Shop, select: (tables: Shop) => T): T {
  if (tables === asked) return select(tables);
  asked = tables;
  const began = performance.now();
  const selected = select(tables);
  costMs = performance.now() - began;
  return selected;
}

const current = calmed(useReplica, () => costMs);

/** Runs a queue selector on the throttled tables. */
export function useQueue<T>(select: (tables: Shop) => T): T {
  return useStore(current, ({ tables }) => timed(tables, select));
}
