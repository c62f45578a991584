/** How the spools are looked at: by product or as one list, what of that list is shown, and what is selected in it. */
import { create } from 'zustand';
import { NOTHING } from '../view/selection.ts';
import type { Selection } from '../view/selection.ts';
import { orderAfter } from '../view/spool-list.ts';
import type { Column, SpoolFilter, SpoolOrder } from '../view/spool-list.ts';

export const VIEWS = ['products', 'spools'] as const;
export type View = (typeof VIEWS)[number];

/** Search and “Show retired” are of the whole screen, and kept with the other filters. */
export type ListFilter = Omit<SpoolFilter, 'search' | 'retired'>;

type SpoolList = Readonly<{ view: View; filter: ListFilter; order: SpoolOrder; selection: Selection }>;

const KEY = 'printraft.filament.view';
export const NO_FILTER: ListFilter = { material: '', place: '', little: false };

function stored(): View {
  try {
    const kept = localStorage.getItem(KEY);
    return VIEWS.find((view) => view === kept) ?? 'products';
  } catch {
    return 'products';
  }
}

export const useSpoolList = create<SpoolList>()(() => ({
  view: stored(),
  filter: NO_FILTER,
  order: { column: 'product', descending: false },
  selection: NOTHING,
}));

export function chooseView(view: View): void {
  useSpoolList.setState({ view });
  try {
    localStorage.setItem(KEY, view);
  } catch {
    // Not kept, then: the choice holds as long as this page.
  }
}

export function setListFilter(changed: Partial<ListFilter>): void {
  useSpoolList.setState(({ filter }) => ({ filter: { ...filter, ...changed } }));
}

export function setOrder(order: SpoolOrder): void {
  useSpoolList.setState({ order });
}

/** Goes by the order that was chosen last, which the list may not show yet. */
export function sortBy(column: Column): void {
  useSpoolList.setState(({ order }) => ({ order: orderAfter(order, column) }));
}

/** Changes what is selected by one of the functions of `view/selection.ts`. */
export function select(change: (selection: Selection) => Selection): void {
  useSpoolList.setState(({ selection }) => ({ selection: change(selection) }));
}
