import { SearchX } from 'lucide-react';
import { memo, useDeferredValue, useMemo } from 'react';
import { EmptyState } from '../../../components/empty-state.tsx';
import { setFilter } from '../../filters-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { NO_FILTER, updateSelection, setListFilter, useSpoolList } from '../spool-list-store.ts';
import type { FilamentFilter } from '../selectors.ts';
import { withAll } from '../../../lib/selection.ts';
import { spoolList } from '../spool-list-selectors.ts';
import { ListFilters } from './list-filters.tsx';
import { SelectionBar } from './selection-bar.tsx';
import { SpoolTable } from './spool-table.tsx';

/** A table of all spools with filtering, sorting and bulk actions. */
export const SpoolList = memo(function SpoolList({
  filter: { search, retired },
}: Readonly<{ filter: FilamentFilter }>) {
  const filaments = useReplica(({ tables }) => tables.filaments);
  const spools = useReplica(({ tables }) => tables.spools);
  const filter = useDeferredValue(useSpoolList((list) => list.filter));
  const order = useDeferredValue(useSpoolList((list) => list.order));
  const { printerName } = useTranslator();
  const entries = useMemo(
    () => spoolList({ spools, filaments }, { ...filter, search, retired }, order, printerName),
    [spools, filaments, filter, search, retired, order, printerName],
  );
  const shown = useMemo(() => entries.map(({ spool }) => spool.id), [entries]);
  return (
    <section
      className="spool-list"
      onKeyDown={(event) => {
        if (event.defaultPrevented || isTyping(event.target)) return;
        if ((event.ctrlKey || event.metaKey) && !event.altKey && event.key.toLowerCase() === 'a') {
          event.preventDefault();
          updateSelection((selection) => withAll(selection, shown));
        }
      }}
    >
      <ListFilters shown={entries.length} />
      {entries.length === 0 ? <NoResults /> : <SpoolTable entries={entries} order={order} />}
      <SelectionBar shown={shown} />
    </section>
  );
});

/** Text fields keep their own shortcuts. */
function isTyping(target: EventTarget): boolean {
  return target instanceof HTMLElement && target.matches('input:not([type="checkbox"]), select, textarea');
}

function NoResults() {
  const { t } = useTranslator();
  const showAll = () => {
    setFilter('filament', { search: '' });
    setListFilter(NO_FILTER);
  };
  return (
    <EmptyState
      icon={<SearchX aria-hidden size={32} />}
      title={t('filament.noResults.title')}
      action={
        <button type="button" className="button" onClick={showAll}>
          {t('filament.noResults.all')}
        </button>
      }
    >
      {t('filament.noResults.noFilterMatch')}
    </EmptyState>
  );
}
