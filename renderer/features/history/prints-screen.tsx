import { Download } from 'lucide-react';
import { useDeferredValue, useState } from 'react';
import { PRINT_VIEWS, printMatcher } from '#shared/contract/print-search.ts';
import { Allowed } from '../../components/allowed.tsx';
import { ReportsHeader } from '../reports/reports-header.tsx';
import { SearchBox } from '../../components/search-box.tsx';
import { useRoute } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useExport } from '../imports/import-export-menu.tsx';
import { PrintList } from './print-list.tsx';
import { uncheckedCount } from './selectors.ts';
import type { PrintFilter } from './use-print-history.ts';

/** Every ended print of the shop. */
export function PrintsScreen() {
  const { t } = useTranslator();
  const { item } = useRoute();
  // The address names a view, or else what to search for.
  const namedView = PRINT_VIEWS.find((name) => name === item);
  const [view, setView] = useState(namedView ?? 'all');
  const [search, setSearch] = useState(namedView ? '' : (item ?? ''));
  const shown = { view, q: useDeferredValue(search) };
  const unchecked = useReplica(({ tables }) => uncheckedCount(tables.prints));
  const save = useExport();
  const filter: PrintFilter = printMatcher(useReplica.getState().tables, shown);
  const isFiltered = view !== 'all' || shown.q.trim() !== '';
  return (
    <>
      <ReportsHeader summary={unchecked > 0 ? t('history.summary', { count: unchecked }) : ''}>
        <SearchBox label={t('history.search')} value={search} onChange={setSearch} />
        <Allowed needs="data.export">
          <button type="button" className="button" onClick={() => save({ prints: shown })}>
            <Download size={15} />
            {t('history.export')}
          </button>
        </Allowed>
      </ReportsHeader>
      <div className="prints-filters">
        <div className="segments" role="group" aria-label={t('history.show')}>
          {PRINT_VIEWS.map((name) => (
            <button key={name} type="button" aria-pressed={name === view} onClick={() => setView(name)}>
              {t(`history.filters.${name}`)}
            </button>
          ))}
        </div>
      </div>
      <section className="card page-part" aria-label={t('printers.page.history')}>
        <PrintList filter={filter} empty={t(isFiltered ? 'history.noMatch' : 'printers.page.historyEmpty')} />
      </section>
    </>
  );
}
