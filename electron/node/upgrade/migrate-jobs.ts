/**
 * Takes the copies of plates' figures out of format 12's jobs. Each job still shows what it showed. The activity log stays
 * as it is, since it lists jobs as people see them.
 */
import { newRecord } from '#shared/domain/fields.ts';
import { withFigures } from '#shared/domain/jobs/figures.ts';
import { type JobView, jobViewFields, storedJob } from '#shared/domain/jobs/schema.ts';
import type { Entities, Table } from '#shared/domain/model.ts';
import { withAddedFields } from '#shared/domain/state/added-fields.ts';
import type { OldShop } from './old-shop.ts';

export function migrateJobs(shop: OldShop): void {
  copyEstimates(shop);
  const library = { parts: tableOf(shop, 'parts'), files: tableOf(shop, 'files') };
  shop.change('jobs', (old) => {
    const job = newRecord(jobViewFields, old as JobView);
    return storedJob(withFigures(library, { ...job, name: job.name || job.file }));
  });
}

const tableOf = <T extends 'parts' | 'files'>(shop: OldShop, table: T): Table<Entities[T]> =>
  new Map(shop.rows(table).map((row) => [row['id'] as string, withAddedFields(table, row) as Entities[T]]));

/** A print of its job's own plate had no estimate. An ended job goes on supplying one, but an open job's is computed. */
function copyEstimates(shop: OldShop): void {
  const open = shop.rows('jobs').filter((job) => (job['completedAt'] ?? null) === null);
  const estimates = new Map(open.map((job) => [job['id'], job['estimateSeconds']]));
  for (const print of shop.rows('prints')) print['estimateSeconds'] ??= estimates.get(print['job']) ?? null;
}
