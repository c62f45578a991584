import { plateName } from '#shared/domain/jobs/files.ts';
import { variantFor } from '#shared/domain/jobs/variants.ts';
import type { Job, Print } from '#shared/domain/model.ts';
import type { MappedMaterial } from '#shared/domain/preflight/mapping.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { formatRunOut } from '../../lib/format-job.ts';
import { FileName } from '../../components/file-name.tsx';
import { MaterialChips, type ShownMaterial } from './material-chips.tsx';
import { JobThumbnail } from '../files/thumbnail.tsx';

type JobSummaryProps = Readonly<{
  job: Job;
  printer: string;
  /** The print in progress, if the job has started on this printer. */
  print?: Print;
  /** The actual or proposed spools. If any is missing, the job's requirements are shown instead. */
  spools?: readonly Omit<MappedMaterial, 'loadInto'>[];
}>;

/** A job's file, materials and weight on one printer. An alternate file is shown under its own name. */
export function JobSummary({ job, printer: printerId, print, spools = [] }: JobSummaryProps) {
  const translator = useTranslator();
  const printer = useRecord('printers', printerId);
  const variant = printer === undefined ? job : variantFor(useReplica.getState().tables, job, printer);
  const { fileId, plateIndex } = print ?? variant;
  const alternate = useReplica(({ tables }) =>
    fileId === null || fileId === job.fileId ? undefined : tables.files.get(fileId),
  );
  const name = alternate === undefined ? job.file : plateName(alternate, plateIndex ?? 1);
  const materials: readonly ShownMaterial[] =
    spools.length > 0 && spools.every(({ spool }) => spool !== null) ? spools : variant.materials;
  const runOut = formatRunOut(translator, spools);
  return (
    <div className="job-facts">
      <JobThumbnail job={{ fileId, plateIndex }} />
      <p className="file" title={name}>
        <a href={routeHref('jobs', job.id)}>
          <FileName file={name} />
        </a>
      </p>
      <p className="job-spool">
        <MaterialChips materials={materials} />
        <span className="amount">{translator.roundedWeight(sumBy(materials, 'weightMg'))}</span>
      </p>
      {runOut !== '' && <p className="hint">{runOut}</p>}
    </div>
  );
}
