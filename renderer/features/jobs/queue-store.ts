/**
 * Throttles the tables from which the queue is computed. Where a job can start depends on every printer and
 * spool, so any change other than a note recomputes everything. In a large shop that is slow, so the display
 * updates only a few times a second. The lag is safe because the rules validate every start.
 */
import { useRef } from 'react';
import { create, type StoreApi, useStore } from 'zustand';
import { type Shop, TABLES } from '#shared/domain/model.ts';
import { shareStructure } from '../../lib/structural-sharing.ts';
import { availabilityKey } from '../dispatch/selectors.ts';
import { getLiveShop, subscribeToLiveShop } from '../../store/live/use-live-shop.ts';
import type { QueueShop } from './start-plan.ts';

/** Below this cost, updates are not throttled. */
const CHEAP_MS = 8;
/** Maximum fraction of main-thread time spent on the queue. */
const TIME_BUDGET = 0.2;

type TablesState = Readonly<{ tables: QueueShop }>;

/**
 * Mirrors the tables, throttled in proportion to the cost of computing the queue.
 * @param costMs returns the duration of the last computation
 */
export function throttleTables(
  source: Pick<StoreApi<TablesState>, 'getState' | 'subscribe'>,
  costMs: () => number,
): StoreApi<TablesState> {
  const throttled = create<TablesState>()(() => ({ tables: source.getState().tables }));
  let scheduled = false;
  const sync = () => throttled.setState({ tables: source.getState().tables });
  source.subscribe(({ tables }) => {
    if (scheduled || !mayAffectQueue(throttled.getState().tables, tables)) return;
    const cost = costMs();
    if (cost < CHEAP_MS) return sync();
    scheduled = true;
    setTimeout(() => {
      scheduled = false;
      sync();
    }, cost / TIME_BUDGET);
  });
  return throttled;
}

/** Whether the queue may have changed. No rule reads `note`. */
export function mayAffectQueue(before: QueueShop, after: QueueShop): boolean {
  if (before.statuses !== after.statuses) return true;
  return TABLES.some((table) => before[table] !== after[table] && differ(before[table], after[table]));
}

function differ(before: ReadonlyMap<string, object>, after: ReadonlyMap<string, object>): boolean {
  if (before.size !== after.size) return true;
  for (const [id, entity] of after) {
    const previous = before.get(id);
    if (previous !== entity && (previous === undefined || differInMoreThanNotes(previous, entity)))
      return true;
  }
  return false;
}

/** Structural sharing makes equal arrays identical, so a shallow comparison is enough. */
function differInMoreThanNotes(before: object, after: object): boolean {
  const previous = new Map<string, unknown>(Object.entries(before));
  const fields = Object.entries(after) as [string, unknown][];
  return (
    fields.length !== previous.size ||
    fields.some(([key, value]) => key !== 'note' && previous.get(key) !== value)
  );
}

/** The time that selections have taken on the latest tables. */
let costMs = 0;
let lastTables: Shop | null = null;

function timed<T>(tables: Shop, select: (tables: Shop) => T): T {
  const start = performance.now();
  const selected = select(tables);
  const ms = performance.now() - start;
  // Rendering again takes next to no time, but must not add up.
  costMs = (tables === lastTables ? costMs : 0) + (ms > 0.2 ? ms : 0);
  lastTables = tables;
  return selected;
}

let records = getLiveShop().tables;
let availability: string | null = null;

/** Unthrottled. A printer's report changes it only if preflight would judge that printer differently. */
export const useQueueShop = create<TablesState>()(() => ({ tables: records }));

subscribeToLiveShop(() => {
  const shop = getLiveShop();
  const key = availabilityKey(shop);
  if (key === availability && shop.tables === records) return;
  const statuses = key === availability ? useQueueShop.getState().tables.statuses : new Map(shop.statuses);
  records = shop.tables;
  availability = key;
  useQueueShop.setState({ tables: { ...records, ...(statuses && { statuses }) } });
});

const current = throttleTables(useQueueShop, () => costMs);

/** Runs a queue selector on the throttled tables. Re-renders only if its result, which is plain data, differs. */
export function useQueue<T>(select: (tables: Shop) => T): T {
  const last = useRef<T>(undefined);
  return useStore(
    current,
    ({ tables }) => (last.current = shareStructure(last.current, timed(tables, select))),
  );
}
