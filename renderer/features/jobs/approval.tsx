import { Ban, Check } from 'lucide-react';
import { useEffect, useState } from 'react';
import { z } from 'zod';
import { senderName } from '#shared/domain/access/names.ts';
import { reviewOf } from '#shared/domain/jobs/approval.ts';
import type { Job, JobView } from '#shared/domain/model.ts';
import { Note } from '#shared/domain/text.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { jobView } from '../../store/replica/names.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { TextField } from '../../components/forms/fields.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';

type JobProps = Readonly<{ job: Job }>;

/** The name of the person or API token that created the job. */
export function useSubmitter({ submittedBy }: Job): string | undefined {
  return useReplica(({ tables }) => senderName(tables, submittedBy));
}

/** An edit that appears this shortly before a click has not been read. */
const READING_MS = 1_500;

/** Returns the latest version of the job and its plates that has been on screen long enough to be read. */
function useReviewed(job: JobView) {
  const part = useReplica(({ tables }) => tables.parts.get(job.part));
  const [reviewed, setReviewed] = useState({ job, part });
  useEffect(() => {
    const timer = setTimeout(() => setReviewed({ job, part }), READING_MS);
    return () => clearTimeout(timer);
  }, [job, part]);
  return reviewed.job.id === job.id ? reviewed : { job, part };
}

export function ApprovalButtons({ job, busy }: JobProps & Readonly<{ busy: boolean }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const reviewed = useReviewed(jobView(job));
  const { id } = job;
  // A sent model is an order. Declining only its job would leave the order open, and asking for its parts.
  const order = useRecord('orders', job.order);
  const isWholeOrder = order?.needsApproval === true && order.lines.length === 1 && order.items.length === 1;
  return (
    <>
      <BusyButton
        busy={busy}
        icon={<Check size={14} />}
        onClick={() =>
          runCommand(
            { type: 'job.approve', id, reviewed: reviewOf(reviewed.job, reviewed.part) },
            `job:${id}`,
          )
        }
      >
        {t('account.approval.approve')}
      </BusyButton>
      {isWholeOrder ? (
        <DeclineButton form="order.decline" id={order.id} />
      ) : (
        <DeclineButton form="job.decline" id={id} />
      )}
    </>
  );
}

export function DeclineButton({ form, id }: Readonly<{ form: 'job.decline' | 'order.decline'; id: string }>) {
  const label = useTranslator().t(
    form === 'job.decline' ? 'account.approval.decline' : 'slicing.decline.submit',
  );
  return (
    <button
      type="button"
      className="button icon quiet"
      aria-label={label}
      title={label}
      onClick={() => openDialog({ form, id })}
    >
      <Ban size={15} />
    </button>
  );
}

const DeclineForm = z.object({ reason: Note });

export function DeclineJob({ job: { id } }: JobProps) {
  const { t } = useTranslator();
  return (
    <CommandForm
      title={t('account.approval.declineTitle', { job: id })}
      description={t('account.approval.declineDescription')}
      submit={t('account.approval.decline')}
      danger
      schema={DeclineForm}
      defaults={{ reason: '' }}
      command={({ reason }) => ({ type: 'job.decline', id, reason })}
    >
      <TextField name="reason" label={t('account.approval.reason')} />
    </CommandForm>
  );
}
