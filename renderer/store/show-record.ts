/** Navigates to a record, resetting any filters that would hide it. */
import type { Found } from '../view/finder.ts';
import { placeOfRecord } from '../view/palette.ts';
import { setFilter } from './filters.ts';
import { chooseDays } from './jobs-view.ts';
import { NO_FILTER, setListFilter } from './spool-list.ts';

export function showRecord(found: Found): void {
  const { address, search } = placeOfRecord(found);
  if (search === 'filament') {
    setFilter('filament', { search: found.id });
    setListFilter(NO_FILTER);
  }
  if (search === 'jobs') {
    setFilter('jobs', { status: 'All', search: found.id });
    chooseDays({ from: '', to: '' });
  }
  location.hash = address;
}
