import { ArrowDown } from 'lucide-react';
import { useState } from 'react';
import { MAX_SEARCH } from '../../../shared/contract/protocol.ts';
import { type During, wantedIn } from '../../../shared/domain/job-search.ts';
import { ReadOn } from '../../parts/read-on.tsx';
import { useWords } from '../../store/language.ts';
import { useArchive } from '../../store/use-archive.ts';
import { isSearch, reachesOlder } from '../../view/history.ts';
import { passing } from '../../view/jobs.ts';
import type { JobFilter } from '../../view/jobs.ts';
import { FoundJobs } from './found-jobs.tsx';
import { OlderSection } from './older-section.tsx';

type OlderJobsProps = Readonly<{
  /** Number of ended jobs in the store. */
  over: number;
  filter: JobFilter;
  search: string;
  during: During;
}>;

/** Archived jobs. Searched automatically; otherwise loaded on demand. */
export function OlderJobs({ over, filter, search, during }: OlderJobsProps) {
  const { t } = useWords();
  const [wanted, setWanted] = useState(false);
  if (!reachesOlder(over, filter)) return null;
  if (isSearch(search, during))
    return (
      <FoundJobs
        query={{ text: wantedIn(search).slice(0, MAX_SEARCH), status: asStatus(filter), ...during }}
      />
    );
  if (wanted) return <Older filter={filter} />;
  return (
    <div className="read-on">
      <button type="button" className="button" onClick={() => setWanted(true)}>
        <ArrowDown aria-hidden size={15} />
        {t('jobs.showOlder')}
      </button>
    </div>
  );
}

/** Archived jobs are always done or cancelled. */
const asStatus = (filter: JobFilter) => (filter === 'Done' || filter === 'Cancelled' ? filter : null);

function Older({ filter }: Readonly<{ filter: JobFilter }>) {
  const { t } = useWords();
  const { shown, reading, failed, older } = useArchive('jobs');
  const jobs = passing(shown?.records ?? [], filter, '');
  const said = shown === null ? t('jobs.reading') : t('jobs.nothingOlder');
  return (
    <OlderSection jobs={jobs} said={jobs.length === 0 && !failed ? said : ''}>
      <ReadOn more={shown !== null && shown.next !== null} reading={reading} failed={failed} onRead={older} />
    </OlderSection>
  );
}
