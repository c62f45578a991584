/** Detects finished jobs and spools that run low. */
import type { Change, Job, Shop, Spool } from '../../../shared/domain/model.ts';
import { isLow } from '../../../shared/domain/stock.ts';
import type { RecordNotice } from './notice.ts';

/** Tracks running jobs and spools above the low threshold, so that each transition is reported once. */
export class RecordRules {
  readonly #running = new Set<string>();
  readonly #ample = new Set<string>();

  /** Takes the current records as the baseline, without notifying. */
  reset({ jobs, spools }: Pick<Shop, 'jobs' | 'spools'>): void {
    this.#running.clear();
    this.#ample.clear();
    for (const job of jobs.values()) this.#job(job.id, job);
    for (const spool of spools.values()) this.#spool(spool.id, spool);
  }

  /** Returns the notifications for these changes, in order. */
  apply(changes: readonly Change[]): readonly RecordNotice[] {
    return changes.flatMap((change) => {
      if (change.table === 'jobs') return this.#job(change.id, change.entity);
      if (change.table === 'spools') return this.#spool(change.id, change.entity);
      return [];
    });
  }

  #job(id: string, job: Job | null): readonly RecordNotice[] {
    const wasRunning = this.#running.delete(id);
    if (job?.status === 'Running') this.#running.add(id);
    return wasRunning && job?.status === 'Done' ? [{ kind: 'finished', job }] : [];
  }

  #spool(id: string, spool: Spool | null): readonly RecordNotice[] {
    const wasAmple = this.#ample.delete(id);
    if (spool === null || spool.retired) return [];
    if (!isLow(spool)) {
      this.#ample.add(id);
      return [];
    }
    return wasAmple ? [{ kind: 'low', spool }] : [];
  }
}
