/** The filters and the order of the jobs screen. The order is persisted. */
import { create } from 'zustand';
import { type JobCriteria, type JobOrder, NO_CRITERIA, SORT_COLUMNS } from './list-selectors.ts';

/** `from` and `to` are inclusive dates of completion such as `2026-11-28`; empty means unbounded. */
type JobsView = JobCriteria & Readonly<{ order: JobOrder; from: string; to: string }>;

const KEY = 'printraft.jobs';
const UNFILTERED = { ...NO_CRITERIA, from: '', to: '' };

function loadOrder(): JobOrder {
  try {
    const [saved, direction] = (localStorage.getItem(KEY) ?? '').split(' ');
    const column = SORT_COLUMNS.find((candidate) => candidate === saved) ?? 'place';
    return { column, descending: direction === 'descending' };
  } catch {
    return { column: 'place', descending: false };
  }
}

export const useJobsView = create<JobsView>()(() => ({ ...UNFILTERED, order: loadOrder() }));

/** Choosing the same column again reverses it, except for the two orders that group the queue. */
export function sortJobsBy(column: JobOrder['column']): void {
  const { order } = useJobsView.getState();
  const descending =
    column === order.column && !order.descending && column !== 'status' && column !== 'place';
  useJobsView.setState({ order: { column, descending } });
  try {
    localStorage.setItem(KEY, descending ? `${column} descending` : column);
  } catch {
    // Storage is unavailable, so the setting lasts until the page closes.
  }
}

export function filterJobsBy(changed: Partial<typeof UNFILTERED>): void {
  useJobsView.setState(changed);
}

export const clearJobFilters = (): void => filterJobsBy(UNFILTERED);
