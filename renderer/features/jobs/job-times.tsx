/** When a job ends, and how that compares with its due date. */
import { formatLateness } from '../../../shared/dispatch/messages.ts';
import type { Job } from '../../../shared/domain/model.ts';
import { Timestamp, useNow } from '../../components/time.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useOutlook } from '../dispatch/plan-store.ts';

type JobProps = Readonly<{ job: Job }>;

/** The expected finish of an open job, or the end of a closed one. */
export function JobFinish({ job }: JobProps) {
  const { t, upcoming, dateAndTime } = useTranslator();
  const outlook = useOutlook(job.id);
  const now = useNow();
  if (job.completedAt !== null) return <Timestamp at={job.completedAt} />;
  if (outlook === null) return null;
  const { finishAt, approximate, obstacle } = outlook;
  if (finishAt === null)
    return (
      <span className="muted" title={obstacle ? undefined : t('jobs.finishAt.noPrintTime')}>
        {t(obstacle?.code === 'beyond' ? 'jobs.finishAt.beyond' : 'jobs.finishAt.unknown')}
      </span>
    );
  return (
    <time dateTime={new Date(finishAt).toISOString()} title={dateAndTime(finishAt)}>
      {approximate && '≈\u00a0'}
      {upcoming(finishAt, now)}
    </time>
  );
}

/** Renders nothing for a job that is on time or closed. */
export function JobLateness({ job }: JobProps) {
  const translator = useTranslator();
  const outlook = useOutlook(job.id);
  if (job.completedAt !== null || !outlook?.late) return null;
  const text = formatLateness(translator, outlook);
  return (
    <span className="job-tone" data-tone={outlook.lateMs === null ? 'task' : 'trouble'} title={text}>
      {text}
    </span>
  );
}
