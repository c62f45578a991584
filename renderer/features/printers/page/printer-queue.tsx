import { Pause, Pin } from 'lucide-react';
import { JobSummary, JobLabel } from '../../jobs/job-summary.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useAgenda } from '../../dispatch/plan-store.ts';
import { useQueue } from '../../jobs/queue-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { jobsFor } from '../../jobs/queue-selectors.ts';

const MAX_VISIBLE_JOBS = 10;

/** Jobs waiting for a printer, starting with its next one. */
export function PrinterQueue({ printer }: Readonly<{ printer: string }>) {
  const { t } = useTranslator();
  const next = useAgenda((agenda) => agenda.next.get(printer)?.job) ?? undefined;
  const jobs = useQueue((tables) => jobsFor(tables, printer, next));
  return (
    <section className="card page-part" aria-labelledby="printer-queue">
      <h2 id="printer-queue">{t('printers.page.queue')}</h2>
      <p className="muted">{t(jobs.length === 0 ? 'printers.page.queueEmpty' : 'printers.page.queueNote')}</p>
      {jobs.length > 0 && (
        <ol className="page-queue">
          {jobs.slice(0, MAX_VISIBLE_JOBS).map((id) => (
            <QueuedJob key={id} id={id} printer={printer} />
          ))}
        </ol>
      )}
      {jobs.length > MAX_VISIBLE_JOBS && (
        <p className="muted">{t('printers.page.queueMore', { count: jobs.length - MAX_VISIBLE_JOBS })}</p>
      )}
    </section>
  );
}

function QueuedJob({ id, printer }: Readonly<{ id: string; printer: string }>) {
  const { t } = useTranslator();
  const job = useReplica(({ tables }) => tables.jobs.get(id));
  if (!job) return null;
  return (
    <li>
      <p className="card-label">
        <JobLabel job={job} />
        {job.held && (
          <span className="page-mark">
            <Pause aria-hidden size={13} />
            {t('printers.page.onHold')}
          </span>
        )}
        {job.printer === printer && (
          <span className="page-mark">
            <Pin aria-hidden size={13} />
            {t('printers.page.named')}
          </span>
        )}
      </p>
      <JobSummary job={job} printer={printer} />
    </li>
  );
}
