import { ArrowLeft, SearchX } from 'lucide-react';
import type { Job } from '../../../shared/domain/model.ts';
import { EmptyState } from '../../components/empty-state.tsx';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { Timestamp } from '../../components/time.tsx';
import { formatPriority } from '../../lib/format-job.ts';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { PastPrint } from '../history/past-print.tsx';
import { endedPrints } from '../history/selectors.ts';
import { Detail } from '../printers/page/printer-details.tsx';
import { JobRow } from './job-row.tsx';
import { JobTableHeader } from './job-table.tsx';

/** An open or recent job, with its details and its finished prints. */
export function JobPage({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  const job = useReplica(({ tables }) => tables.jobs.get(id));
  const title = t('jobs.row', { job: id });
  return (
    <>
      <a className="back" href={routeHref('jobs')}>
        <ArrowLeft aria-hidden size={15} />
        {t('jobs.page.back')}
      </a>
      {job === undefined ? (
        <EmptyState level={1} icon={<SearchX aria-hidden size={32} />} title={title}>
          {t('jobs.page.missing')}
        </EmptyState>
      ) : (
        <>
          <ScreenHeader title={title} summary={t(`jobs.filters.${job.status}`)} />
          <div className="page-side">
            <table role="table" className="jobs" aria-label={title}>
              <JobTableHeader status={job.status} />
              <tbody role="rowgroup">
                <JobRow id={id} />
              </tbody>
            </table>
            <Details job={job} />
            <History job={id} />
          </div>
        </>
      )}
    </>
  );
}

function Details({ job }: Readonly<{ job: Job }>) {
  const translator = useTranslator();
  const { t, duration, millimetres, number } = translator;
  const file = useReplica(({ tables }) => tables.files.get(job.fileId ?? ''));
  const { estimateSeconds, dueAt, nozzleUm } = job;
  return (
    <section className="card page-part" aria-labelledby="job-details">
      <h2 id="job-details">{t('printers.page.facts')}</h2>
      <dl className="printer-facts">
        <Detail name={t('jobs.columns.file')}>
          {file ? <a href={routeHref('files', file.id)}>{file.name}</a> : job.file}
        </Detail>
        <Detail name={t('jobs.page.copies')}>
          {t('jobs.copies', { done: number(job.done), copies: number(job.copies) })}
        </Detail>
        <Detail name={t('forms.fields.estimate')}>
          {estimateSeconds === null ? '' : duration(estimateSeconds * 1_000)}
        </Detail>
        <Detail name={t('jobs.page.added')}>
          <Timestamp at={job.createdAt} />
        </Detail>
        <Detail name={t('forms.fields.due')}>{dueAt === null ? '' : <Timestamp at={dueAt} />}</Detail>
        <Detail name={t('forms.fields.priority')}>{formatPriority(translator, job.priority)}</Detail>
        <Detail name={t('forms.fields.customer')}>{job.customer}</Detail>
        {job.printerModel !== null && <Detail name={t('printers.page.model')}>{job.printerModel}</Detail>}
        {nozzleUm !== null && <Detail name={t('jobs.page.nozzle')}>{millimetres(nozzleUm)}</Detail>}
        {job.plate !== null && <Detail name={t('printers.page.plate')}>{job.plate}</Detail>}
        {job.tags.length > 0 && <Detail name={t('printers.page.tags')}>{job.tags.join(', ')}</Detail>}
      </dl>
    </section>
  );
}

function History({ job }: Readonly<{ job: string }>) {
  const { t, printerName } = useTranslator();
  const prints = endedPrints(
    (print) => print.job === job,
    useReplica(({ tables }) => tables.prints).values(),
  );
  return (
    <section className="card page-part" aria-labelledby="job-history">
      <h2 id="job-history">{t('printers.page.history')}</h2>
      {prints.length === 0 ? (
        <p className="muted">{t('jobs.page.noPrints')}</p>
      ) : (
        <ul className="page-prints">
          {prints.map((print) => (
            <PastPrint key={print.id} print={print} name={print.id}>
              <a href={routeHref('printers', print.printer)}>{printerName(print.printer)}</a>
            </PastPrint>
          ))}
        </ul>
      )}
    </section>
  );
}
