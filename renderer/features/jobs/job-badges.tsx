import { CalendarClock, ChevronsUp, Palette, Pause, ShoppingCart, UserRound } from 'lucide-react';
import { Trans } from 'react-i18next';
import type { Job } from '../../../shared/domain/model.ts';
import { Deadline, useNow } from '../../components/time.tsx';
import { TextWithIds } from '../../components/text-with-ids.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { usePlannedPrinters } from '../dispatch/plan-store.ts';
import { useQueue } from './queue-store.ts';
import { formatJobProgress, formatPriority } from '../../lib/format-job.ts';
import { isOpen } from './selectors.ts';
import { queueNotes } from './queue-selectors.ts';
import { ApprovalBadges } from './approval.tsx';
import { awaitsApproval } from '../../../shared/domain/jobs/schema.ts';

/** A job's hold status, copies, priority, customer and reason for waiting. */
export function JobBadges({ job }: Readonly<{ job: Job }>) {
  const translator = useTranslator();
  const planned = usePlannedPrinters(job.id);
  const notes = useQueue((tables) => queueNotes(translator, tables, job, planned));
  const { shortfall, waitReason, fits, substitution, runOut } = notes;
  const { t } = translator;
  const copies = formatJobProgress(translator, job);
  const open = isOpen(job.status);
  const hasNoBadges =
    job.approval === null && copies === '' && !job.held && job.priority === 0 && job.customer === '';
  if (hasNoBadges && Object.values(notes).every((text) => text === '')) return null;
  return (
    <div className="job-marks">
      {job.approval !== null && <ApprovalBadges job={job} />}
      {job.held && (
        <span className="job-mark" data-tone="held">
          <Pause aria-hidden size={13} />
          {t('jobs.onHold')}
        </span>
      )}
      {copies !== '' && <span className="job-mark">{copies}</span>}
      {job.priority !== 0 && open && (
        <span className="job-mark" data-tone={job.priority > 0 ? 'high' : undefined}>
          {job.priority > 0 && <ChevronsUp aria-hidden size={13} />}
          {formatPriority(translator, job.priority)}
        </span>
      )}
      {job.customer !== '' && (
        <span className="job-mark">
          <UserRound aria-hidden size={13} />
          <span className="truncate" title={job.customer}>
            {job.customer}
          </span>
        </span>
      )}
      {shortfall !== '' && (
        <span className="job-mark job-shortfall">
          <ShoppingCart aria-hidden size={13} />
          {shortfall}
        </span>
      )}
      {waitReason !== '' && !awaitsApproval(job) && <span className="job-reason">{waitReason}</span>}
      {fits !== '' && (
        <span className="job-reason">
          <TextWithIds>{t('jobs.fits', { where: fits })}</TextWithIds>
        </span>
      )}
      {substitution !== '' && (
        <span className="job-mark job-shortfall">
          <Palette aria-hidden size={13} />
          {substitution}
        </span>
      )}
      {runOut !== '' && <span className="job-reason">{runOut}</span>}
    </div>
  );
}

/** The due date of an open job. */
export function DueDate({ job: { dueAt, status } }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const now = useNow();
  if (dueAt === null || !isOpen(status)) return null;
  const late = now > dueAt;
  return (
    <span className="job-mark job-due" data-tone={late ? 'late' : undefined}>
      <CalendarClock aria-hidden size={13} />
      <span>
        <Trans
          t={t}
          i18nKey={late ? 'jobs.wasDue' : 'jobs.due'}
          components={{ moment: <Deadline at={dueAt} /> }}
        />
      </span>
    </span>
  );
}
