import { LayoutGrid, type LucideIcon, Plus, Printer, Rows3, SearchX, Tv, Video } from 'lucide-react';
import { memo } from 'react';
import { Allowed } from '../../components/allowed.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { PendingRecords } from '../../components/saving-indicator.tsx';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { useRoute, wallHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { activePrinters } from '../../store/replica/printer-selectors.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { PauseDispatch } from '../dispatch/pause-dispatch.tsx';
import { setFilter, useFilters } from '../filters-store.ts';
import { ImportButton, ImportExportMenu } from '../imports/import-export-menu.tsx';
import { SampleRecords } from '../samples/sample-records.tsx';
import { CameraGrid } from './camera/camera-grid.tsx';
import { groupNames } from './group-selectors.ts';
import { PRINTER_VIEWS, usePrinterView } from './list/list-store.ts';
import { PrinterList } from './list/printer-list.tsx';
import { PrinterPanel } from './page/printer-panel.tsx';
import { PrinterFilters } from './printer-filters.tsx';
import { FEW_PRINTERS, PrinterTiles } from './tile/printer-tiles.tsx';
import { useRankedPrinters, useTileOrder } from './use-condition.ts';

const VIEW_ICONS: Readonly<Record<(typeof PRINTER_VIEWS)[number], LucideIcon>> = {
  cards: LayoutGrid,
  list: Rows3,
  cameras: Video,
};

/** All printers, and beside them the one that the address names. */
export function PrintersScreen() {
  const { item } = useRoute();
  const isEmpty = useReplica(({ tables }) => tables.printers.size === 0);
  return (
    <>
      <div className="printers">{isEmpty ? <EmptyScreen /> : <AllPrinters />}</div>
      {item !== null && <PrinterPanel key={item} id={item} />}
    </>
  );
}

const AllPrinters = memo(function AllPrinters() {
  const filter = useFilters((filters) => filters.printers);
  const ranked = useRankedPrinters(filter);
  const view = usePrinterView((state) => state.view);
  const inUse = useReplica(({ tables }) => activePrinters(tables.printers).length);
  const found = ranked.filter(({ tone }) => tone === (filter.tone ?? tone));
  const tiles = useTileOrder(found);
  // The list has its own order, in which the state is the most urgent first.
  const ids = view === 'list' ? found.map(({ id }) => id) : tiles;
  return (
    <>
      <Header />
      <PrinterFilters
        ranked={ranked}
        searchable={inUse > FEW_PRINTERS}
        sortable={inUse > 1 && view !== 'list'}
      />
      <PendingRecords subject="printer" />
      {ids.length === 0 && (inUse === 0 ? <NoPrinters /> : <NoResults />)}
      {ids.length > 0 && view === 'list' && <PrinterList ids={ids} filter={filter} />}
      {ids.length > 0 && view === 'cameras' && <CameraGrid ids={ids} filter={filter} />}
      {ids.length > 0 && view === 'cards' && (
        <PrinterTiles ids={ids} filter={filter} roomy={inUse <= FEW_PRINTERS} />
      )}
    </>
  );
});

const Header = memo(function Header() {
  const { t } = useTranslator();
  const group = useFilters((filters) => filters.printers.group);
  const wall = useReplica(({ tables }) =>
    group !== null && groupNames(tables.printers).includes(group) ? group : null,
  );
  return (
    <ScreenHeader compact title={t('printers.title')}>
      <ViewSwitch />
      <a className="button open-wall" href={wallHref(wall)} title={t('printers.wall.openTitle')}>
        <Tv size={16} />
        {t('printers.wall.open')}
      </a>
      <PauseDispatch />
      <AddPrinter />
      <ImportExportMenu exports={{ printers: t('printers.exportCsv') }} />
    </ScreenHeader>
  );
});

function ViewSwitch() {
  const { t } = useTranslator();
  const current = usePrinterView(({ view }) => view);
  return (
    <div className="segments" role="group" aria-label={t('filament.views.label')}>
      {PRINTER_VIEWS.map((view) => {
        const Icon = VIEW_ICONS[view];
        return (
          <button
            key={view}
            type="button"
            aria-label={t(`live.list.views.${view}`)}
            title={t(`live.list.views.${view}`)}
            aria-pressed={view === current}
            onClick={() => usePrinterView.setState({ view })}
          >
            <Icon size={15} />
          </button>
        );
      })}
    </div>
  );
}

function NoResults() {
  const { t } = useTranslator();
  return (
    <EmptyState
      icon={<SearchX size={32} />}
      title={t('printers.filter.nothing')}
      action={
        <button
          type="button"
          className="button"
          onClick={() => setFilter('printers', { group: null, tone: null, search: '' })}
        >
          {t('printers.filter.showAll')}
        </button>
      }
    >
      {t('printers.filter.nothingText')}
    </EmptyState>
  );
}

function EmptyScreen() {
  const { t } = useTranslator();
  return (
    <>
      <ScreenHeader title={t('printers.title')} />
      <PendingRecords subject="printer" />
      <NoPrinters />
    </>
  );
}

function NoPrinters() {
  const { t } = useTranslator();
  return (
    <EmptyState
      icon={<Printer size={32} />}
      title={t('printers.firstTitle')}
      action={
        <>
          <div className="empty-actions">
            <AddPrinter />
            <ImportButton />
          </div>
          <SampleRecords />
        </>
      }
    >
      {t('printers.first')}
    </EmptyState>
  );
}

function AddPrinter() {
  const { t } = useTranslator();
  return (
    <Allowed needs="printer.create">
      <button
        type="button"
        className="button plain add-printer"
        onClick={() => openDialog({ form: 'printer.create' })}
      >
        <Plus size={16} />
        {t('printers.add')}
      </button>
    </Allowed>
  );
}
