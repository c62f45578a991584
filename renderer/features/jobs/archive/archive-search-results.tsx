import { ArrowDown, RefreshCw } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { Translator } from '#shared/i18n/translator.ts';
import type { HistorySearchState } from '../history-search-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import type { HistoryQuery } from '../../../store/archive/archive-reader.ts';
import { useHistorySearch } from '../use-history-search.ts';
import { ArchiveSection } from './archive-section.tsx';

/** Faster searches show no progress. */
const PROGRESS_DELAY_MS = 1_000;

/** Archived jobs that match the query, newest first, shown as they are found. */
export function ArchiveSearchResults({ query }: Readonly<{ query: HistoryQuery }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { loadMore, ...view } = useHistorySearch(query);
  const { found, searching, failed, progress } = view;
  const isSlow = useIsSlow(searching);
  const isComplete = progress !== null && progress.scanned === progress.total;
  return (
    <ArchiveSection
      jobs={found}
      summary={formatSummary(translator, view)}
      progress={searching && isSlow ? formatProgress(translator, view) : ''}
    >
      {!searching && !isComplete && (
        <div className="load-more">
          <button type="button" className="button" onClick={loadMore}>
            {failed ? <RefreshCw size={15} /> : <ArrowDown size={15} />}
            {failed ? t('jobs.history.tryAgain') : t('jobs.history.more')}
          </button>
        </div>
      )}
    </ArchiveSection>
  );
}

/** Summarises the result. Empty while searching. */
function formatSummary(
  { t, number }: Translator,
  { found, searching, failed, progress }: HistorySearchState,
): string {
  if (failed) return t('jobs.unreachable');
  if (searching || progress === null) return '';
  const count = found.length;
  const isComplete = progress.scanned === progress.total;
  if (count === 0) return isComplete ? t('jobs.history.nothing', { jobs: number(progress.total) }) : '';
  return isComplete ? t('jobs.history.found', { count }) : t('jobs.history.foundSoFar', { count });
}

function formatProgress({ t, number }: Translator, { progress }: HistorySearchState): string {
  if (progress === null || progress.total === 0) return t('jobs.history.searching');
  const percent = number(Math.floor((100 * progress.scanned) / progress.total));
  return t('jobs.history.progress', { percent, jobs: number(progress.total) });
}

/** Whether `active` has been true for `PROGRESS_DELAY_MS`. */
function useIsSlow(active: boolean): boolean {
  const [slow, setSlow] = useState(false);
  useEffect(() => {
    if (!active) return;
    const timer = setTimeout(() => setSlow(true), PROGRESS_DELAY_MS);
    return () => {
      clearTimeout(timer);
      setSlow(false);
    };
  }, [active]);
  return slow;
}
