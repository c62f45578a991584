import { ArrowDown, RefreshCw } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { Words } from '../../../shared/words/words.ts';
import type { HistoryView } from '../../store/history.ts';
import { useWords } from '../../store/language.ts';
import type { HistoryQuery } from '../../store/reader.ts';
import { useHistory } from '../../store/use-history.ts';
import { OlderSection } from './older-section.tsx';

/** Faster searches show no progress. */
const LONG_MS = 1_000;

/** Archived jobs that match the query, newest first, shown as they are found. */
export function FoundJobs({ query }: Readonly<{ query: HistoryQuery }>) {
  const words = useWords();
  const { t } = words;
  const { more, ...view } = useHistory(query);
  const { found, looking, failed, looked } = view;
  const takesLong = useLong(looking);
  const isAll = looked !== null && looked.through === looked.of;
  return (
    <OlderSection
      jobs={found}
      said={saidOf(words, view)}
      progress={looking && takesLong ? progressOf(words, view) : ''}
    >
      {!looking && !isAll && (
        <div className="read-on">
          <button type="button" className="button" onClick={more}>
            {failed ? <RefreshCw aria-hidden size={15} /> : <ArrowDown aria-hidden size={15} />}
            {failed ? t('jobs.history.tryAgain') : t('jobs.history.more')}
          </button>
        </div>
      )}
    </OlderSection>
  );
}

/** Summarises the result. Empty while searching. */
function saidOf({ t, number }: Words, { found, looking, failed, looked }: HistoryView): string {
  if (failed) return t('jobs.unreachable');
  if (looking || looked === null) return '';
  const count = found.length;
  const isAll = looked.through === looked.of;
  if (count === 0) return isAll ? t('jobs.history.nothing', { jobs: number(looked.of) }) : '';
  return isAll ? t('jobs.history.found', { count }) : t('jobs.history.foundSoFar', { count });
}

function progressOf({ t, number }: Words, { looked }: HistoryView): string {
  if (looked === null || looked.of === 0) return t('jobs.history.looking');
  const percent = number(Math.floor((100 * looked.through) / looked.of));
  return t('jobs.history.progress', { percent, jobs: number(looked.of) });
}

/** Whether `active` has been true for `PROGRESS_DELAY_MS`. */
function useLong(is: boolean): boolean {
  const [long, setLong] = useState(false);
  useEffect(() => {
    if (!is) return;
    const timer = setTimeout(() => setLong(true), LONG_MS);
    return () => {
      clearTimeout(timer);
      setLong(false);
    };
  }, [is]);
  return long;
}
