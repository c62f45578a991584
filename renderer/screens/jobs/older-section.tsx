import { CopyPlus } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Job } from '../../../shared/domain/model.ts';
import { BusyButton } from '../../parts/busy-button.tsx';
import { idOf, VirtualList } from '../../parts/virtual-list.tsx';
import { useAct } from '../../store/commander-context.ts';
import { useWords } from '../../store/language.ts';
import { usePendings } from '../../store/pendings.ts';
import { JobLine } from './job-row.tsx';
import { JobColumns } from './job-table.tsx';

type OlderSectionProps = Readonly<{
  jobs: readonly Job[];
  /** Status text. May be empty. */
  said: string;
  /** Search progress, hidden from screen readers. */
  progress?: string;
  /** The load-more control. */
  children: ReactNode;
}>;

const ROW_HEIGHT = 56;

/** A table of archived jobs. */
export function OlderSection({ jobs, said, progress = '', children }: OlderSectionProps) {
  const { t } = useWords();
  return (
    <section className="section older" aria-label={t('jobs.olderJobs')}>
      <h2 className="section-title">{t('jobs.older')}</h2>
      {/* Screen readers only announce a live region that existed before its content. */}
      <p className="muted older-said" role="status">
        {said}
      </p>
      {progress !== '' && (
        <p className="muted older-said" aria-hidden>
          {progress}
        </p>
      )}
      {jobs.length > 0 && (
        <table role="table" className="jobs" aria-label={t('jobs.olderJobs')} aria-rowcount={jobs.length + 1}>
          <JobColumns status="Done" />
          <VirtualList as="tbody" items={jobs} getKey={idOf} rowHeight={ROW_HEIGHT}>
            {(job, position) => <JobLine job={job} actions={Again} {...position} />}
          </VirtualList>
        </table>
      )}
      {children}
    </section>
  );
}

function Again({ job }: Readonly<{ job: Job }>) {
  const { t } = useWords();
  const act = useAct();
  const busy = usePendings(({ byKey }) =>
    [...byKey.values()].some((command) => command.type === 'job.repeat' && command.job === job.id),
  );
  return (
    <div className="actions">
      <BusyButton
        busy={busy}
        kind="quiet"
        icon={<CopyPlus aria-hidden size={14} />}
        onClick={() => act({ type: 'job.repeat', job: job.id }, `job:${job.id}`)}
      >
        {t('jobs.again')}
      </BusyButton>
    </div>
  );
}
