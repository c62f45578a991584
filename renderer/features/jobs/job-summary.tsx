import type { Job } from '../../../shared/domain/model.ts';
import { formatRequiredFilament } from '../../../shared/contract/refusal-messages.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatCopies } from '../../lib/format-job.ts';
import { FileName } from '../../components/file-name.tsx';
import { SpoolLabel } from '../filament/spool-label.tsx';

type JobSummaryProps = Readonly<{
  job: Job;
  /** The actual or proposed spool. Defaults to the job's spool or its material requirement. */
  spool?: string | null;
  /** Overrides the job's weight per copy. */
  weightMg?: number;
}>;

/** A job's file, spool and weight. */
export function JobSummary({ job, spool = null, weightMg = job.weightMg }: JobSummaryProps) {
  const { grams } = useTranslator();
  const from = spool ?? job.spool;
  return (
    <div className="job-facts">
      <p className="file" title={job.file}>
        <FileName file={job.file} />
      </p>
      <p className="job-spool">
        {from === null ? (
          <span className="truncate">{formatRequiredFilament(job)}</span>
        ) : (
          <SpoolLabel id={from} />
        )}
        <span className="amount">{grams(weightMg)}</span>
      </p>
    </div>
  );
}

/** A job's id, copy progress and note on one line. */
export function JobLabel({ job }: Readonly<{ job: Job }>) {
  const copies = formatCopies(useTranslator(), job);
  return (
    <>
      <span className="id">{job.id}</span>
      {copies !== '' && <span className="job-copies">{copies}</span>}
      {job.note !== '' && (
        <span className="truncate job-note" title={job.note}>
          {job.note}
        </span>
      )}
    </>
  );
}
