import { z } from 'zod';
import { BY_ID, dialog, NotFoundDialog, recordDialog } from '../../components/define-dialog.tsx';
import { useRecord } from '../../store/replica/replica-store.ts';
import { DeclineJob } from './approval.tsx';
import { EditJob, NewJob } from './forms/job-forms.tsx';
import { jobView } from '../../store/replica/names.ts';
import { RejectParts } from './forms/parts-forms.tsx';
import { CancelJob, FinishPrint } from './forms/print-forms.tsx';
import { StartPrint } from './forms/start-form.tsx';

/** The replica has no archived jobs, so this supplies what the form shows. */
const FinishedJob = z.object({ name: z.string(), goodParts: z.int() });

export const JOB_DIALOGS = {
  'job.create': dialog(NewJob, {
    printer: z.string().optional(),
    spool: z.string().optional(),
    part: z.string().optional(),
    fileId: z.string().optional(),
    plateIndex: z.int().optional(),
  }),
  'job.edit': recordDialog('job', EditJob),
  'job.decline': recordDialog('job', DeclineJob),
  'job.cancel': recordDialog('job', CancelJob),
  'job.start': recordDialog('job', StartPrint, { printer: z.string() }),
  'job.finish': dialog(FinishForm, { ...BY_ID, print: z.string() }),
  'job.reject': dialog(RejectForm, { ...BY_ID, finished: FinishedJob.optional() }),
};

function FinishForm({ id, print: printId }: Readonly<{ id: string; print: string }>) {
  const job = useRecord('jobs', id);
  const print = useRecord('prints', printId);
  return job && print ? <FinishPrint job={job} print={print} /> : <NotFoundDialog kind="print" id={id} />;
}

function RejectForm({ id, finished }: Readonly<{ id: string; finished?: z.output<typeof FinishedJob> }>) {
  const job = jobView(useRecord('jobs', id)) ?? (finished && { id, ...finished });
  return job ? <RejectParts job={job} /> : <NotFoundDialog kind="job" id={id} />;
}
