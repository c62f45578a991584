/** Picks the record events that the desktop shows: finished jobs, outside prints that end, and spools that run low. */
import type { Change, Print, Shop } from '#shared/domain/model.ts';
import { eventsOf, hasJustEnded } from '#shared/domain/notifications/events.ts';
import { hasOpenAlarm } from '#shared/domain/prints/alarm-schema.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import type { RecordNotification } from './types.ts';

export class RecordRules {
  /** The previous version of each record, because a change carries only the new one. */
  #before = new ShopTables();

  /** Takes the current records as the baseline, without notifying. */
  reset({ jobs, prints, spools }: Pick<Shop, 'jobs' | 'prints' | 'spools'>): void {
    const copies = { jobs: new Map(jobs), prints: new Map(prints), spools: new Map(spools) };
    this.#before = Object.assign(new ShopTables(), copies);
  }

  /** Returns the notifications for these changes, in order. */
  apply(changes: readonly Change[]): readonly RecordNotification[] {
    // A job's change comes before that of the print that finishes it.
    const printOfJob = new Map<string, Print>();
    for (const { table, entity } of changes)
      if (table === 'prints' && entity?.job) printOfJob.set(entity.job, entity);
    return changes.flatMap((change) => {
      const notification = notificationFor(change, this.#before, printOfJob);
      this.#before.put(change);
      return notification ?? [];
    });
  }
}

function notificationFor(
  { table, id, entity }: Change,
  { jobs, prints, spools }: Shop,
  printOfJob: ReadonlyMap<string, Print>,
): RecordNotification | null {
  if (entity === null) return null;
  if (table === 'spools' && eventsOf(table, entity, spools.get(id)).includes('spool.low'))
    return { kind: 'low', spool: entity };
  if (table === 'prints' && entity.job === null && hasJustEnded(entity, prints.get(id)))
    return { kind: 'outside', print: entity };
  // The title is "Print finished", which does not suit a waiting job that an edit has completed.
  if (table !== 'jobs' || jobs.get(id)?.status !== 'Running') return null;
  if (!eventsOf(table, entity, jobs.get(id)).includes('job.finished')) return null;
  const print = printOfJob.get(id);
  return {
    kind: 'finished',
    job: entity,
    printer: print?.printer ?? entity.printer,
    hasOpenAlarm: hasOpenAlarm(print),
  };
}
