/** The filament screen's view (by product or as a spool list), and the list's filter, order and selection. */
import { create } from 'zustand';
import { EMPTY_SELECTION } from '../../lib/selection.ts';
import type { Selection } from '../../lib/selection.ts';
import { toggleSort } from '../../lib/sorting.ts';
import type { SpoolColumn, SpoolFilter, SpoolOrder } from './spool-list-selectors.ts';

export const VIEWS = ['products', 'spools'] as const;
export type View = (typeof VIEWS)[number];

/** Search and “Show retired” apply to the whole screen and live in the filters store. */
export type ListFilter = Omit<SpoolFilter, 'search' | 'retired'>;

type SpoolListState = Readonly<{ view: View; filter: ListFilter; order: SpoolOrder; selection: Selection }>;

const KEY = 'printraft.filament.view';
export const NO_FILTER: ListFilter = { material: '', place: '', lowStock: false };

function loadView(): View {
  try {
    const saved = localStorage.getItem(KEY);
    return VIEWS.find((view) => view === saved) ?? 'products';
  } catch {
    return 'products';
  }
}

export const useSpoolList = create<SpoolListState>()(() => ({
  view: loadView(),
  filter: NO_FILTER,
  order: { column: 'product', descending: false },
  selection: EMPTY_SELECTION,
}));

export function setView(view: View): void {
  useSpoolList.setState({ view });
  try {
    localStorage.setItem(KEY, view);
  } catch {
    // Storage is unavailable, so the setting lasts until the page closes.
  }
}

export function setListFilter(changed: Partial<ListFilter>): void {
  useSpoolList.setState(({ filter }) => ({ filter: { ...filter, ...changed } }));
}

export function setOrder(order: SpoolOrder): void {
  useSpoolList.setState({ order });
}

/** Toggles from the latest order, which the list may not have rendered yet. */
export function sortBy(column: SpoolColumn): void {
  useSpoolList.setState(({ order }) => ({ order: toggleSort(order, column) }));
}

export function updateSelection(change: (selection: Selection) => Selection): void {
  useSpoolList.setState(({ selection }) => ({ selection: change(selection) }));
}
