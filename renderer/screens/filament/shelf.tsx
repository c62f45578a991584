import { SearchX } from 'lucide-react';
import { memo, useMemo } from 'react';
import { Empty } from '../../parts/empty.tsx';
import { useGrowing } from '../../parts/growing.tsx';
import { setFilter } from '../../store/filters.ts';
import { useWords } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import { type FilamentFilter, filamentGroups } from '../../view/filaments.ts';
import { FilamentCard } from './filament-card.tsx';

/** Cards rendered per batch. */
const STEP = 12;

/** One card per filament, with its spools. */
export const Shelf = memo(function Shelf({ filter }: Readonly<{ filter: FilamentFilter }>) {
  const filaments = useReplica(({ tables }) => tables.filaments);
  const spools = useReplica(({ tables }) => tables.spools);
  const groups = useMemo(() => filamentGroups({ filaments, spools }, filter), [filaments, spools, filter]);
  const [drawn, end] = useGrowing(groups.length, STEP);
  if (groups.length === 0) return <NothingCalled search={filter.search.trim()} />;
  return (
    <>
      <div className="shelf">
        {groups.slice(0, drawn).map(({ filament, spools }) => (
          <FilamentCard key={filament.id} filament={filament} spools={spools} />
        ))}
      </div>
      {end}
    </>
  );
});

function NothingCalled({ search }: Readonly<{ search: string }>) {
  const { t } = useWords();
  if (search === '')
    return (
      <Empty icon={<SearchX aria-hidden size={32} />} title={t('filament.nothing.title')}>
        {t('filament.nothing.allRetired')}
      </Empty>
    );
  return (
    <Empty
      icon={<SearchX aria-hidden size={32} />}
      title={t('filament.nothing.title')}
      action={
        <button type="button" className="button" onClick={() => setFilter('filament', { search: '' })}>
          {t('filament.nothing.clear')}
        </button>
      }
    >
      {t('filament.nothing.called', { search })}
    </Empty>
  );
}
