/** Navigates to a record, resetting any filters that would hide it. */
import type { RecordMatch } from './record-search.ts';
import { getRecordRoute } from './palette-selectors.ts';
import { setFilter } from '../features/filters-store.ts';
import { NO_FILTER, setListFilter } from '../features/filament/spool-list-store.ts';

export function showRecord(found: RecordMatch): void {
  const { address, search } = getRecordRoute(found);
  if (search === 'filament') {
    setFilter('filament', { search: found.id });
    setListFilter(NO_FILTER);
  }
  location.hash = address;
}
