import type { FunctionComponent } from 'react';
import { z } from 'zod';
import type { Job, Print } from '#shared/domain/model.ts';
import { BY_ID, dialog, NotFoundDialog, recordDialog } from '../../components/define-dialog.tsx';
import { useRecord } from '../../store/replica/replica-store.ts';
import { DeclineJob } from './approval.tsx';
import { EditJob, NewJob } from './forms/job-forms.tsx';
import { RejectParts } from './forms/parts-forms.tsx';
import { CancelJob, FailJob, FinishPrint } from './forms/print-forms.tsx';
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
  'job.finish': printDialog(FinishPrint),
  'job.fail': printDialog(FailJob),
  'job.reject': dialog(RejectForm, { ...BY_ID, finished: FinishedJob.optional() }),
};

/** Declares a dialog about one of a job's prints. */
function printDialog(Form: FunctionComponent<Readonly<{ job: Job; print: Print }>>) {
  function PrintDialog({ id, print: printId }: Readonly<{ id: string; print: string }>) {
    const job = useRecord('jobs', id);
    const print = useRecord('prints', printId);
    return job && print ? <Form job={job} print={print} /> : <NotFoundDialog kind="print" id={id} />;
  }
  return dialog(PrintDialog, { ...BY_ID, print: z.string() });
}

function RejectForm({ id, finished }: Readonly<{ id: string; finished?: z.output<typeof FinishedJob> }>) {
  const job = useRecord('jobs', id) ?? (finished && { id, ...finished });
  return job ? <RejectParts job={job} /> : <NotFoundDialog kind="job" id={id} />;
}
