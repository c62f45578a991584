/** Navigates to a record, resetting any filters that would hide it. */
import type { RecordMatch } from '../view/finder.ts';
import { getRecordRoute } from '../view/palette.ts';
import { setFilter } from './filters.ts';
import { setDateRange } from './jobs-view.ts';
import { NO_FILTER, setListFilter } from './spool-list.ts';

export function showRecord(found: RecordMatch): void {
  const { address, search } = getRecordRoute(found);
  if (search === 'filament') {
    setFilter('filament', { search: found.id });
    setListFilter(NO_FILTER);
  }
  if (search === 'jobs') {
    setFilter('jobs', { status: 'All', search: found.id });
    setDateRange({ from: '', to: '' });
  }
  location.hash = address;
}
