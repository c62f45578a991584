/** Each screen's filters, preserved across navigation. */
import { create } from 'zustand';
import type { SortOrder } from '../lib/sorting.ts';
import type { ActivityFilter } from './activity/selectors.ts';
import type { FilamentFilter } from './filament/selectors.ts';
import type { JobFilter } from './jobs/selectors.ts';
import type { OrderColumn, OrderFilter } from './orders/selectors.ts';
import type { Tone } from './printers/condition.ts';
import type { PrinterScope } from './printers/group-selectors.ts';
import type { FileFilter } from './files/selectors.ts';
import type { ProductFilter } from './products/selectors.ts';
import type { StockFilter } from './stock/selectors.ts';

export type Filters = Readonly<{
  printers: PrinterScope & Readonly<{ tone: Tone | null }>;
  filament: FilamentFilter;
  files: FileFilter;
  products: ProductFilter;
  stock: StockFilter;
  activity: ActivityFilter;
  orders: OrderFilter & Readonly<{ order: SortOrder<OrderColumn> }>;
  jobs: Readonly<{ status: JobFilter; search: string }>;
}>;

export const useFilters = create<Filters>()(() => ({
  printers: { retired: false, group: null, search: '', tone: null },
  filament: { search: '', retired: false },
  files: { search: '', folder: null, tag: null, order: { column: 'added', descending: true } },
  products: { search: '', retired: false, order: { column: 'sku', descending: false } },
  stock: { search: '', showsAll: false, order: { column: 'name', descending: false } },
  activity: { search: '', person: '', kind: '', time: '' },
  orders: { state: 'all', search: '', order: { column: 'state', descending: false } },
  jobs: { status: 'All', search: '' },
}));

export function setFilter<S extends keyof Filters>(screen: S, changed: Partial<Filters[S]>): void {
  useFilters.setState((filters) => ({ [screen]: { ...filters[screen], ...changed } }));
}
