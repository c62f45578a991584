import { TriangleAlert } from 'lucide-react';
import type { Job } from '#shared/domain/model.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { skippedByJob } from './selectors.ts';

/** Says why a job is still open after a print that left out some parts. */
export function SkippedParts({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const count = useReplica(({ tables }) =>
    job.completedAt === null && job.rejectedParts > 0 ? skippedByJob(tables.prints).get(job.id) : undefined,
  );
  if (count === undefined) return null;
  return (
    <p className="printer-alert">
      <TriangleAlert aria-hidden size={14} />
      {t('usage.owed', { count })}
    </p>
  );
}
