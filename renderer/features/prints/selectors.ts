/** Selectors for prints. */
import type { Shop } from '#shared/domain/model.ts';
import { SKIPPED } from '#shared/domain/prints/rejects.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { weakMemo } from '../../lib/collections.ts';

/** The number of parts that each job's printers were told to leave out, by job id. */
export const skippedByJob = weakMemo((prints: Shop['prints']): ReadonlyMap<string, number> => {
  const counts = new Map<string, number>();
  for (const { job, rejects } of prints.values()) {
    const skipped = rejects.filter(({ reason }) => reason === SKIPPED);
    if (job !== null && skipped.length > 0) counts.set(job, (counts.get(job) ?? 0) + sumBy(skipped, 'parts'));
  }
  return counts;
});
