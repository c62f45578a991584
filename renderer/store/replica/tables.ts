/** Immutable updates of the replica's tables. */
import type { Change, Shop } from '#shared/domain/model.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { shareStructure } from '../../lib/structural-sharing.ts';

/**
 * Applies the changes with structural sharing: unchanged tables, records and nested arrays keep their
 * identity.
 */
export function withChanges(tables: Shop, changes: readonly Change[]): Shop {
  const next = Object.assign(new ShopTables(), tables);
  const touched = new Set<Change['table']>();
  for (const change of changes) {
    const { table, id } = change;
    const before = next[table].get(id);
    const entity = shareStructure(before, change.entity);
    if (entity === (before ?? null)) continue;
    if (!touched.has(table)) Object.assign(next, { [table]: new Map<string, unknown>(next[table]) });
    touched.add(table);
    // The entity still matches its table, which TypeScript cannot correlate across the union.
    next.put({ ...change, entity } as Change);
  }
  if (touched.has('parts') || touched.has('files')) Object.assign(next, { jobs: renewJobs(tables, next) });
  return touched.size === 0 ? tables : next;
}

/** Copies the jobs whose name or figures have changed with the library, so that whatever shows them renders again. */
function renewJobs(before: Shop, after: Shop): Shop['jobs'] {
  const changed = [...after.jobs.values()].filter((job) => viewJob(before, job) !== viewJob(after, job));
  if (changed.length === 0) return after.jobs;
  return new Map([...after.jobs, ...changed.map((job) => [job.id, { ...job }] as const)]);
}
