import { jobPlateFor } from '#shared/domain/preflight/facts.ts';
import { unrecordedIn } from '#shared/domain/machines/slot-states.ts';
import type { Job, Print } from '#shared/domain/model.ts';
import type { MappedMaterial } from '#shared/domain/preflight/mapping.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { jobView } from '../../store/replica/names.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { formatRunOut } from '../../lib/format-job.ts';
import { FileName } from '../../components/file-name.tsx';
import { MaterialChips, type ShownMaterial } from './material-chips.tsx';
import { useLibrary } from '../files/parts.ts';
import { colourOfPrint, colourOfStart } from '../files/printed-colour.ts';
import { PlateThumbnail } from '../files/thumbnail.tsx';

type JobSummaryProps = Readonly<{
  job: Job;
  printer: string;
  /** The print in progress, if the job has started on this printer. */
  print?: Print;
  /** The actual or proposed spools and slots. If any filament is not known, the job's requirements are shown instead. */
  spools?: readonly Omit<MappedMaterial, 'loadInto'>[];
}>;

/** A job's name, with the plate, materials and weight that it has on one printer. */
export function JobSummary({ job, printer: printerId, print, spools = [] }: JobSummaryProps) {
  const translator = useTranslator();
  const printer = useRecord('printers', printerId);
  const library = useLibrary();
  const jobPlate = printer === undefined ? jobView(job) : jobPlateFor(library, job, printer);
  const known = spools.flatMap((assignment): ShownMaterial | [] => {
    if (assignment.spool) return assignment;
    const filament = printer && unrecordedIn(printer)[(assignment.slot ?? 0) - 1];
    return filament
      ? { ...assignment, spool: null, material: filament.material, colour: filament.colour }
      : [];
  });
  const materials: readonly ShownMaterial[] =
    known.length > 0 && known.length === spools.length ? known : jobPlate.materials;
  const chosen = spools.map(({ tool, spool, slot }) => ({
    tool,
    spool: spool ?? undefined,
    slot: slot ?? undefined,
  }));
  const colour = useReplica(({ tables }) =>
    print ? colourOfPrint(tables, print) : colourOfStart(tables, jobPlate, printerId, chosen),
  );
  const runOut = formatRunOut(translator, spools);
  return (
    <div className="job-facts">
      <PlateThumbnail plate={print ?? jobPlate} colour={colour} />
      <p className="file" title={jobView(job).name}>
        <a href={routeHref('jobs', job.id)}>
          <FileName file={jobView(job).name} />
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
