import type { Job } from '../../../shared/domain/model.ts';
import type { MappedMaterial } from '../../../shared/domain/jobs/spool-plan.ts';
import { sumOf } from '../../../shared/domain/quantities.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatJobProgress, formatRunOut } from '../../lib/format-job.ts';
import { FileName } from '../../components/file-name.tsx';
import { MaterialChips, type ShownMaterial } from './material-chips.tsx';
import { JobThumbnail } from '../files/thumbnail.tsx';

type JobSummaryProps = Readonly<{
  job: Job;
  /** The actual or proposed spools. If any is missing, the job's requirements are shown instead. */
  spools?: readonly MappedMaterial[];
}>;

/** A job's file, materials and weight. */
export function JobSummary({ job, spools = [] }: JobSummaryProps) {
  const translator = useTranslator();
  const materials: readonly ShownMaterial[] =
    spools.length > 0 && spools.every(({ spool }) => spool !== null) ? spools : job.materials;
  const runOut = formatRunOut(translator, spools);
  return (
    <div className="job-facts">
      <JobThumbnail job={job} />
      <p className="file" title={job.file}>
        <FileName file={job.file} />
      </p>
      <p className="job-spool">
        <MaterialChips materials={materials} />
        <span className="amount">{translator.grams(sumOf(materials, 'weightMg'))}</span>
      </p>
      {runOut !== '' && <p className="hint">{runOut}</p>}
    </div>
  );
}

/** A job's id, copy progress and note on one line. */
export function JobLabel({ job }: Readonly<{ job: Job }>) {
  const copies = formatJobProgress(useTranslator(), job);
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
