import { Download } from 'lucide-react';
import { useDeferredValue, useState } from 'react';
import { normaliseQuery, splitTerms } from '#shared/domain/jobs/search.ts';
import type { Print } from '#shared/domain/model.ts';
import { worstSource } from '#shared/domain/prints/usage.ts';
import { nameOfPrint } from '#shared/domain/prints/names.ts';
import { Allowed } from '../../components/allowed.tsx';
import { ReportsHeader } from '../reports/reports-header.tsx';
import { SearchBox } from '../../components/search-box.tsx';
import { jobView } from '../../store/replica/names.ts';
import { useRoute } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useExport } from '../imports/import-export-menu.tsx';
import { PrintList } from './print-list.tsx';
import { isEstimate, needsChecking, uncheckedCount } from './selectors.ts';
import type { PrintFilter } from './use-print-history.ts';

const VIEWS = ['all', 'unchecked', 'estimated', 'noJob'] as const;
const SHOWS = {
  all: () => true,
  unchecked: needsChecking,
  estimated: ({ usage }: Print) => isEstimate(worstSource(usage)),
  noJob: ({ job }: Print) => job === null,
};

/** Every ended print of the shop. */
export function PrintsScreen() {
  const { t, printerName } = useTranslator();
  const { item } = useRoute();
  // The address names a view, or else what to search for.
  const namedView = VIEWS.find((name) => name === item);
  const [view, setView] = useState(namedView ?? 'all');
  const [search, setSearch] = useState(namedView ? '' : (item ?? ''));
  const terms = splitTerms(normaliseQuery(useDeferredValue(search)));
  const unchecked = useReplica(({ tables }) => uncheckedCount(tables.prints));
  const save = useExport();
  const filter: PrintFilter = (print, job) => {
    const spools = print.usage.flatMap(({ spool, material }) => [spool, material]);
    const words = [
      print.id,
      nameOfPrint(useReplica.getState().tables, print, job),
      print.outside?.file,
      jobView(job)?.file,
      printerName(print.printer),
      print.job,
      job?.customer,
      ...spools,
    ];
    const text = words.join(' ').toLowerCase();
    return SHOWS[view](print) && terms.every((term) => text.includes(term));
  };
  const isFiltered = view !== 'all' || terms.length > 0;
  return (
    <>
      <ReportsHeader summary={unchecked > 0 ? t('history.summary', { count: unchecked }) : ''}>
        <SearchBox label={t('history.search')} value={search} onChange={setSearch} />
        <Allowed needs="data.export">
          <button type="button" className="button" onClick={() => save('prints')}>
            <Download size={15} />
            {t('history.export')}
          </button>
        </Allowed>
      </ReportsHeader>
      <div className="prints-filters">
        <div className="segments" role="group" aria-label={t('history.show')}>
          {VIEWS.map((name) => (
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
