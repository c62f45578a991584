import { Layers, LayoutGrid, Plus, Rows3 } from 'lucide-react';
import { useDeferredValue } from 'react';
import { CheckBox } from '../../components/check-box.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { ImportExportMenu, ImportButton } from '../imports/import-export-menu.tsx';
import { PendingRecords } from '../../components/saving-indicator.tsx';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { SearchBox } from '../../components/search-box.tsx';
import { setFilter, useFilters } from '../filters-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { setView, useSpoolList, type View, VIEWS } from './spool-list-store.ts';
import { anyRetired, formatStock, stock } from './selectors.ts';
import { SpoolList } from './list/spool-list.tsx';
import { FilamentGrid } from './filament-grid.tsx';
import { ToBuyList } from '../buying/to-buy-list.tsx';
import { reportedSpools } from './reported-spools.ts';
import { SpoolPage } from './spool-page.tsx';
import { useRoute } from '../../shell/route.ts';

export function FilamentScreen() {
  const { item } = useRoute();
  return item === null ? <Inventory /> : <SpoolPage key={item} id={item} />;
}

/** Grouped by filament or as a flat spool list. */
function Inventory() {
  const { t } = useTranslator();
  const hasFilaments = useReplica(({ tables }) => tables.filaments.size > 0);
  const saving = (
    <>
      <PendingRecords subject="filament" />
      <PendingRecords subject="spool" />
    </>
  );
  if (!hasFilaments) {
    return (
      <>
        <ScreenHeader title={t('filament.title')} />
        {saving}
        <ToBuyList of="filament" />
        <EmptyState
          icon={<Layers size={32} />}
          title={t('filament.empty.title')}
          action={
            <div className="empty-actions">
              <AddSpool />
              <ReportedSpools />
              <ImportButton />
            </div>
          }
        >
          {t('filament.empty.text')}
        </EmptyState>
      </>
    );
  }
  return (
    <>
      <Header />
      {saving}
      <ToBuyList of="filament" />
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
        <ReportedSpools />
      </div>
      {view === 'products' ? <FilamentGrid filter={filter} /> : <SpoolList filter={filter} />}
    </>
  );
}

function ShowRetired() {
  const { t } = useTranslator();
  const hasRetired = useReplica(({ tables }) => anyRetired(tables.filaments) || anyRetired(tables.spools));
  const checked = useFilters((filters) => filters.filament.retired);
  if (!hasRetired) return null;
  return (
    <CheckBox
      label={t('filament.showRetired')}
      checked={checked}
      onChange={(retired) => setFilter('filament', { retired })}
    />
  );
}

/** Subscribes separately so the search box updates before the list re-renders. */
function Header() {
  const translator = useTranslator();
  const { t } = translator;
  const spools = useTable('spools');
  const filter = useFilters((filters) => filters.filament);
  return (
    <ScreenHeader title={t('filament.title')} summary={formatStock(translator, stock(spools))}>
      <SearchBox
        label={t('filament.search')}
        value={filter.search}
        onChange={(search) => setFilter('filament', { search })}
      />
      <AddSpool />
      <ImportExportMenu
        exports={{ filament: t('filament.exportFilament'), spools: t('filament.exportSpools') }}
      />
    </ScreenHeader>
  );
}

/** Offers the spools that printers already report. */
function ReportedSpools() {
  const { t } = useTranslator();
  const count = useReplica(({ tables }) => reportedSpools(tables).length);
  return (
    count > 0 && (
      <DialogButton needs="printer.addSpool" dialog={{ form: 'spools.addReported' }}>
        {t('filament.reported.add', { count })}
      </DialogButton>
    )
  );
}

function AddSpool() {
  const { t } = useTranslator();
  return (
    <DialogButton needs="spool.create" className="button primary" dialog={{ form: 'spool.create' }}>
      <Plus size={16} />
      {t('filament.addSpool')}
    </DialogButton>
  );
}

const ICONS = { products: LayoutGrid, spools: Rows3 } as const;

/** Switches between the grouped and list views. The browser remembers the choice. */
function ViewSwitch({ view }: Readonly<{ view: View }>) {
  const { t } = useTranslator();
  return (
    <div className="segments" role="group" aria-label={t('filament.views.label')}>
      {VIEWS.map((option) => {
        const Icon = ICONS[option];
        return (
          <button key={option} type="button" aria-pressed={option === view} onClick={() => setView(option)}>
            <Icon size={15} />
            {t(`filament.views.${option}`)}
          </button>
        );
      })}
    </div>
  );
}
