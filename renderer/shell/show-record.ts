/** Navigates to a record, resetting any filters that would hide it. */
import type { RecordMatch } from './record-search.ts';
import { getRecordRoute } from './palette-selectors.ts';
import { setFilter } from '../features/filters-store.ts';
import { setDateRange, setJobSubset } from '../features/jobs/view-store.ts';
import { NO_FILTER, setListFilter } from '../features/filament/spool-list-store.ts';

export function showRecord(found: RecordMatch): void {
  const { address, search } = getRecordRoute(found);
  if (search === 'filament') {
    setFilter('filament', { search: found.id });
    setListFilter(NO_FILTER);
  }
  if (search === 'jobs') {
    setFilter('jobs', { status: 'All', search: found.id });
    setDateRange({ from: '', to: '' });
    setJobSubset(null);
  }
  location.hash = address;
}
