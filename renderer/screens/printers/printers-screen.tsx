import { Plus, Printer, SearchX, Tv } from 'lucide-react';
import { CheckBox } from '../../parts/check-box.tsx';
import { Empty } from '../../parts/empty.tsx';
import { FilesMenu } from '../../parts/files-menu.tsx';
import { SavingNew } from '../../parts/saving.tsx';
import { ScreenHead } from '../../parts/screen-head.tsx';
import { useRoute, wallAddress } from '../../shell/route.ts';
import { openDialog } from '../../store/desk.ts';
import { setFilter, useFilters } from '../../store/filters.ts';
import { useWords } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import { useShared } from '../../store/use-shared.ts';
import { inUse, wallWords } from '../../view/printers.ts';
import { findPrinters, groupNames, inGroups } from '../../view/printers-groups.ts';
import { FirstSteps } from './first-steps.tsx';
import { PrinterCards } from './printer-cards.tsx';
import { PrinterFilters } from './printer-filters.tsx';
import { PrinterPage } from './printer-page.tsx';

/** The printer overview, or a single printer's page. */
export function PrintersScreen() {
  const { item } = useRoute();
  const isEmpty = useReplica(({ tables }) => tables.printers.size === 0);
  if (item !== null) return <PrinterPage key={item} id={item} />;
  return isEmpty ? <FirstPrinter /> : <AllPrinters />;
}

/**
 * This component and the header use narrow selectors, so a change to one printer re-renders only its card.
 */
function AllPrinters() {
  const filter = useFilters((filters) => filters.printers);
  const groups = useShared(({ tables: { printers } }) =>
    inGroups(groupNames(printers), findPrinters(printers, filter)),
  );
  const noneInUse = useReplica(({ tables }) => inUse(tables.printers).length === 0);
  const headed = useReplica(({ tables }) => groupNames(tables.printers).length > 1);
  return (
    <>
      <Head />
      <SavingNew subject="printer" />
      {groups.length > 0 ? (
        <PrinterCards groups={groups} headed={headed} />
      ) : noneInUse ? (
        <HowToBegin />
      ) : (
        <NothingFound />
      )}
    </>
  );
}

function Head() {
  const words = useWords();
  const { t } = words;
  const filter = useFilters((filters) => filters.printers);
  const summary = useReplica(({ tables }) => wallWords(words, inUse(tables.printers)));
  const anyRetired = useReplica(({ tables: { printers } }) => printers.size > inUse(printers).length);
  const wall = useReplica(({ tables: { printers } }) =>
    filter.group !== null && groupNames(printers).includes(filter.group) ? filter.group : null,
  );
  return (
    <ScreenHead title={t('printers.title')} summary={summary}>
      {anyRetired && (
        <CheckBox
          label={t('printers.showRetired')}
          checked={filter.retired}
          onChange={(checked) => setFilter('printers', { retired: checked })}
        />
      )}
      <PrinterFilters />
      <a className="button" href={wallAddress(wall)} title={t('printers.wall.openTitle')}>
        <Tv aria-hidden size={16} />
        {t('printers.wall.open')}
      </a>
      <AddPrinter />
      <FilesMenu exports={{ printers: t('printers.exportCsv') }} />
    </ScreenHead>
  );
}

function NothingFound() {
  const { t } = useWords();
  return (
    <Empty
      icon={<SearchX aria-hidden size={32} />}
      title={t('printers.filter.nothing')}
      action={
        <button
          type="button"
          className="button"
          onClick={() => setFilter('printers', { group: null, state: null })}
        >
          {t('printers.filter.showAll')}
        </button>
      }
    >
      {t('printers.filter.nothingText')}
    </Empty>
  );
}

function FirstPrinter() {
  const { t } = useWords();
  return (
    <>
      <ScreenHead title={t('printers.title')} summary={t('printers.none')} />
      <SavingNew subject="printer" />
      <HowToBegin />
    </>
  );
}

function HowToBegin() {
  const { t } = useWords();
  return (
    <Empty icon={<Printer aria-hidden size={32} />} title={t('printers.firstTitle')} action={<FirstSteps />}>
      {t('printers.first')}
    </Empty>
  );
}

function AddPrinter() {
  const { t } = useWords();
  return (
    <button type="button" className="button plain" onClick={() => openDialog({ form: 'printer.create' })}>
      <Plus aria-hidden size={16} />
      {t('printers.add')}
    </button>
  );
}
