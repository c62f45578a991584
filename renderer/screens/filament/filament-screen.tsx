import { Layers, Plus } from 'lucide-react';
import { useDeferredValue } from 'react';
import { CheckBox } from '../../parts/check-box.tsx';
import { Empty } from '../../parts/empty.tsx';
import { FilesMenu, ImportButton } from '../../parts/files-menu.tsx';
import { SavingNew } from '../../parts/saving.tsx';
import { ScreenHead } from '../../parts/screen-head.tsx';
import { SearchBox } from '../../parts/search-box.tsx';
import { openDialog } from '../../store/desk.ts';
import { setFilter, useFilters } from '../../store/filters.ts';
import { useWords } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import { useSpoolList } from '../../store/spool-list.ts';
import { anyRetired, stock } from '../../view/filaments.ts';
import { stockWords } from '../../view/stock-words.ts';
import { SpoolList } from './list/spool-list.tsx';
import { Shelf } from './shelf.tsx';
import { ToReorder } from './to-reorder.tsx';
import { ViewSwitch } from './view-switch.tsx';

/** The inventory, grouped by filament or as a flat spool list. */
export function FilamentScreen() {
  const { t } = useWords();
  const hasFilaments = useReplica(({ tables }) => tables.filaments.size > 0);
  const saving = (
    <>
      <SavingNew subject="filament" />
      <SavingNew subject="spool" />
    </>
  );
  if (!hasFilaments) {
    return (
      <>
        <ScreenHead title={t('filament.title')} summary={t('filament.noneYet')} />
        {saving}
        <Empty
          icon={<Layers aria-hidden size={32} />}
          title={t('filament.empty.title')}
          action={
            <div className="empty-actions">
              <AddSpool />
              <AddFilament />
              <ImportButton />
            </div>
          }
        >
          {t('filament.empty.text')}
        </Empty>
      </>
    );
  }
  return (
    <>
      <Head />
      {saving}
      <ToReorder />
      <Spools />
    </>
  );
}

/** Defers the filter so that typing re-renders only the list, once per keystroke. */
function Spools() {
  const view = useSpoolList((list) => list.view);
  const filter = useDeferredValue(useFilters((filters) => filters.filament));
  return (
    <>
      <div className="filament-views">
        <ViewSwitch view={view} />
        <ShowRetired />
      </div>
      {view === 'products' ? <Shelf filter={filter} /> : <SpoolList filter={filter} />}
    </>
  );
}

function ShowRetired() {
  const { t } = useWords();
  const any = useReplica(({ tables }) => anyRetired(tables.filaments) || anyRetired(tables.spools));
  const checked = useFilters((filters) => filters.filament.retired);
  if (!any) return null;
  return (
    <CheckBox
      label={t('filament.showRetired')}
      checked={checked}
      onChange={(retired) => setFilter('filament', { retired })}
    />
  );
}

/** Subscribes separately so the search box updates before the list re-renders. */
function Head() {
  const words = useWords();
  const { t } = words;
  const spools = useReplica(({ tables }) => tables.spools);
  const filter = useFilters((filters) => filters.filament);
  return (
    <ScreenHead title={t('filament.title')} summary={stockWords(words, stock(spools))}>
      <SearchBox
        label={t('filament.search')}
        value={filter.search}
        onChange={(search) => setFilter('filament', { search })}
      />
      <AddFilament />
      <AddSpool />
      <FilesMenu exports={{ filament: t('filament.exportFilament'), spools: t('filament.exportSpools') }} />
    </ScreenHead>
  );
}

function AddFilament() {
  const { t } = useWords();
  return (
    <button type="button" className="button" onClick={() => openDialog({ form: 'filament.create' })}>
      <Plus aria-hidden size={16} />
      {t('filament.addFilament')}
    </button>
  );
}

function AddSpool() {
  const { t } = useWords();
  return (
    <button type="button" className="button primary" onClick={() => openDialog({ form: 'spool.create' })}>
      <Plus aria-hidden size={16} />
      {t('filament.addSpool')}
    </button>
  );
}
