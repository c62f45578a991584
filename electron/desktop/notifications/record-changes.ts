/** Detects finished jobs, outside prints that end, and spools that run low. */
import type { Change, Job, Print, Shop, Spool } from '#shared/domain/model.ts';
import { isLow } from '#shared/domain/spools/stock.ts';
import { isNews } from '#shared/domain/notifications/outbox.ts';
import type { RecordNotification } from './types.ts';

/** Tracks running jobs and spools above the low threshold, so that each transition is reported once. */
export class RecordRules {
  readonly #running = new Set<string>();
  readonly #endedPrints = new Set<string>();
  /** The printer of each job's latest print. */
  readonly #printers = new Map<string, string>();
  readonly #stocked = new Set<string>();

  /** Takes the current records as the baseline, without notifying. */
  reset({ jobs, prints, spools }: Pick<Shop, 'jobs' | 'prints' | 'spools'>): void {
    this.#running.clear();
    this.#endedPrints.clear();
    this.#stocked.clear();
    this.#printers.clear();
    for (const print of prints.values()) this.#updatePrint(print.id, print);
    for (const job of jobs.values()) this.#updateJob(job.id, job);
    for (const spool of spools.values()) this.#updateSpool(spool.id, spool);
  }

  /** Returns the notifications for these changes, in order. */
  apply(changes: readonly Change[]): readonly RecordNotification[] {
    // A job may come before the print that finishes it.
    for (const { table, entity } of changes)
      if (table === 'prints' && entity?.job) this.#printers.set(entity.job, entity.printer);
    return changes.flatMap((change) => {
      if (change.table === 'jobs') return this.#updateJob(change.id, change.entity);
      if (change.table === 'prints') return this.#updatePrint(change.id, change.entity);
      if (change.table === 'spools') return this.#updateSpool(change.id, change.entity);
      return [];
    });
  }

  #updateJob(id: string, job: Job | null): readonly RecordNotification[] {
    const wasRunning = this.#running.delete(id);
    if (job?.status === 'Running') this.#running.add(id);
    const printer = this.#printers.get(id) ?? job?.printer ?? null;
    if (job?.status !== 'Running') this.#printers.delete(id);
    return wasRunning && job?.status === 'Done' ? [{ kind: 'finished', job, printer }] : [];
  }

  #updatePrint(id: string, print: Print | null): readonly RecordNotification[] {
    const hadEnded = this.#endedPrints.delete(id);
    if (print === null || print.outcome === 'running') return [];
    this.#endedPrints.add(id);
    return !hadEnded && print.job === null && isNews(print) ? [{ kind: 'outside', print }] : [];
  }

  #updateSpool(id: string, spool: Spool | null): readonly RecordNotification[] {
    const wasStocked = this.#stocked.delete(id);
    if (spool === null) return [];
    if (!isLow(spool)) {
      this.#stocked.add(id);
      return [];
    }
    return wasStocked && !spool.retired ? [{ kind: 'low', spool }] : [];
  }
}
