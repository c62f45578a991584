import { TriangleAlert } from 'lucide-react';
import type { Job, Shop } from '#shared/domain/model.ts';
import { SKIPPED } from '#shared/domain/prints/rejects.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { addTo } from '#shared/lib/maps.ts';
import { weakMemo } from '../../lib/collections.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';

/** Says why a job is still open after a print that left out some parts. */
export function SkippedParts({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const count = useReplica(({ tables }) =>
    job.completedAt === null && job.rejectedParts > 0 ? skippedByJob(tables.prints).get(job.id) : undefined,
  );
  if (count === undefined) return null;
  return (
    <p className="printer-alert">
      <TriangleAlert size={14} />
      {t('usage.owed', { count })}
    </p>
  );
}

/** The number of parts that each job's printers were told to leave out, by job id. */
const skippedByJob = weakMemo((prints: Shop['prints']): ReadonlyMap<string, number> => {
  const counts = new Map<string, number>();
  for (const { job, rejects } of prints.values()) {
    const skipped = rejects.filter(({ reason }) => reason === SKIPPED);
    if (job !== null && skipped.length > 0) addTo(counts, job, sumBy(skipped, 'parts'));
  }
  return counts;
});
