import { CopyPlus, PackageX } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Job } from '#shared/domain/model.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { jobView } from '../../../store/replica/names.ts';
import { openDialog } from '../../../store/ui-store.ts';
import { JobList } from '../job-table.tsx';
import { Allowed } from '../../../components/allowed.tsx';

type ArchiveSectionProps = Readonly<{
  jobs: readonly Job[];
  /** Status text. May be empty. */
  summary: string;
  /** Search progress, hidden from screen readers. */
  progress?: string;
  /** The load-more control. */
  children: ReactNode;
}>;

/** A table of archived jobs. */
export function ArchiveSection({ jobs, summary, progress = '', children }: ArchiveSectionProps) {
  const { t } = useTranslator();
  return (
    <section className="section older" aria-label={t('jobs.olderJobs')}>
      <h2 className="section-title">{t('jobs.older')}</h2>
      {/* Screen readers only announce a live region that existed before its content. */}
      <p className="muted archive-summary" role="status">
        {summary}
      </p>
      {progress !== '' && (
        <p className="muted archive-summary" aria-hidden>
          {progress}
        </p>
      )}
      {jobs.length > 0 && (
        <JobList label={t('jobs.olderJobs')} jobs={jobs} hasEnded actions={FinishedJobActions} />
      )}
      {children}
    </section>
  );
}

/** The actions that work on a finished job even if it is archived. */
export function FinishedJobActions({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const { id, name, goodParts, status } = jobView(job);
  return (
    <div className="actions">
      {status === 'Done' && goodParts > 0 && (
        <Allowed needs="job.reject">
          <button
            type="button"
            className="button icon quiet"
            aria-label={t('parts.reject.action')}
            title={t('parts.reject.action')}
            onClick={() => openDialog({ form: 'job.reject', id, finished: { name, goodParts } })}
          >
            <PackageX aria-hidden size={15} />
          </button>
        </Allowed>
      )}
      <Allowed needs="job.repeat">
        <button
          type="button"
          className="button quiet"
          onClick={() => openDialog({ form: 'job.repeat', id, name, copies: job.copies })}
        >
          <CopyPlus aria-hidden size={14} />
          {t('jobs.again')}
        </button>
      </Allowed>
    </div>
  );
}
