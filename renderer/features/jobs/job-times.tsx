/** When a job ends, and how that compares with its due date. */
import { formatLateness, formatNoFinish } from '#shared/dispatch/messages.ts';
import type { Job } from '#shared/domain/model.ts';
import { Timestamp, useNow } from '../../components/time.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useOutlook } from '../dispatch/plan-store.ts';

type JobProps = Readonly<{ job: Job }>;

/** The expected finish of an open job, or the end of a closed one. */
export function JobFinish({ job }: JobProps) {
  const translator = useTranslator();
  const { t } = translator;
  const now = useNow();
  const outlook = useOutlook(job.id);
  if (job.completedAt !== null) return <Timestamp at={job.completedAt} />;
  if (outlook === null) return null;
  const { finishAt, approximate, obstacle } = outlook;
  if (finishAt === null)
    return (
      <span className="muted" title={obstacle ? undefined : t('jobs.finishAt.noPrintTime')}>
        {formatNoFinish(translator, obstacle, now)}
      </span>
    );
  return <ExpectedFinish at={finishAt} approximate={approximate} />;
}

type FinishProps = Readonly<{ at: number; approximate: boolean; label?: string | undefined }>;

export function ExpectedFinish({ at, approximate, label }: FinishProps) {
  const { upcoming, dateAndTime } = useTranslator();
  const now = useNow();
  return (
    <time dateTime={new Date(at).toISOString()} title={dateAndTime(at)}>
      {label && `${label} `}
      {approximate && '≈\u00a0'}
      {upcoming(at, now)}
    </time>
  );
}

/** Renders nothing for a job that is on time or closed. */
export function JobLateness({ job }: JobProps) {
  const outlook = useOutlook(job.id);
  return job.completedAt === null && outlook && <Lateness outlook={outlook} />;
}

/** Shows how late a job or order is. Renders nothing if it is on time. */
export function Lateness({ outlook }: Readonly<{ outlook: Parameters<typeof formatLateness>[1] }>) {
  const translator = useTranslator();
  if (!outlook.late) return null;
  const text = formatLateness(translator, outlook);
  return (
    <span className="job-tone" data-tone={outlook.lateMs === null ? 'task' : 'trouble'}>
      {text}
    </span>
  );
}
