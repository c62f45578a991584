import { SearchX } from 'lucide-react';
import { memo, useMemo } from 'react';
import { EmptyState } from '../../components/empty-state.tsx';
import { useIncrementalRender } from '../../components/use-incremental-render.tsx';
import { setFilter } from '../filters-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { type FilamentFilter, filamentGroups } from './selectors.ts';
import { FilamentCard } from './filament-card.tsx';

/** Cards rendered per batch. */
const BATCH_SIZE = 12;
/** With more spools than this on the page, each card sums up its own in one row. */
const MAX_LISTED_SPOOLS = 60;

/** One card per filament, with its spools. */
export const FilamentGrid = memo(function FilamentGrid({ filter }: Readonly<{ filter: FilamentFilter }>) {
  const filaments = useTable('filaments');
  const spools = useTable('spools');
  const { printerName } = useTranslator();
  const groups = useMemo(
    () => filamentGroups({ filaments, spools }, filter, printerName),
    [filaments, spools, filter, printerName],
  );
  const [renderedCount, sentinel] = useIncrementalRender(groups.length, BATCH_SIZE);
  if (groups.length === 0) return <NoResults search={filter.search.trim()} />;
  const isBrief = groups.flatMap((group) => group.spools).length > MAX_LISTED_SPOOLS;
  return (
    <>
      <div className="shelf">
        {groups.slice(0, renderedCount).map(({ filament, spools }) => (
          <FilamentCard key={filament.id} filament={filament} spools={spools} isBrief={isBrief} />
        ))}
      </div>
      {sentinel}
    </>
  );
});

function NoResults({ search }: Readonly<{ search: string }>) {
  const { t } = useTranslator();
  if (search === '')
    return (
      <EmptyState icon={<SearchX size={32} />} title={t('filament.noResults.title')}>
        {t('filament.noResults.allRetired')}
      </EmptyState>
    );
  return (
    <EmptyState
      icon={<SearchX size={32} />}
      title={t('filament.noResults.title')}
      action={
        <button type="button" className="button" onClick={() => setFilter('filament', { search: '' })}>
          {t('filament.noResults.clear')}
        </button>
      }
    >
      {t('filament.noResults.noSearchMatch', { search })}
    </EmptyState>
  );
}
