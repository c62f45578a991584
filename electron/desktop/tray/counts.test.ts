import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { JOB_STATUSES } from '#shared/domain/model.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { FakeWorkstation, jobChange, spoolChange } from '../testing/fake-workstation.ts';
import { watchJobCounts } from './counts.ts';

const status = fc.option(fc.constantFrom(...JOB_STATUSES));
const change = fc.tuple(fc.nat({ max: 5 }), status).map(([n, to]) => jobChange(`J-${n}`, to));
const batch = fc.array(change, { maxLength: 4 });
/** A `reset` step replaces all records, as a snapshot does. */
const step = fc.oneof(
  { weight: 4, arbitrary: batch.map((changes) => ({ kind: 'batch' as const, changes })) },
  { weight: 1, arbitrary: batch.map((changes) => ({ kind: 'reset' as const, changes })) },
);

function recount({ jobs }: Tables) {
  const countByStatus = (wanted: string) => [...jobs.values()].filter((job) => job.status === wanted).length;
  return { printing: countByStatus('Running'), waiting: countByStatus('Queued') };
}

describe('watchJobCounts', () => {
  it('always matches a full recount and notifies exactly when the counts change', async () => {
    await fc.assert(
      fc.property(batch, fc.array(step, { maxLength: 12 }), (before, steps) => {
        const workstation = new FakeWorkstation();
        workstation.commit(...before);
        let calls = 0;
        const counts = watchJobCounts(workstation, () => calls++);
        let last = recount(workstation.shop);
        expect(counts.current()).toEqual(last);
        for (const { kind, changes } of steps) {
          const callsBefore = calls;
          if (kind === 'batch') workstation.commit(...changes);
          else {
            const tables = new Tables();
            tables.commit(changes);
            workstation.replace(tables);
          }
          const now = recount(workstation.shop);
          expect(counts.current()).toEqual(now);
          expect(calls - callsBefore).toBe(JSON.stringify(now) === JSON.stringify(last) ? 0 : 1);
          last = now;
        }
        counts.stop();
        expect(workstation.listenerCount).toBe(0);
      }),
    );
  });

  it('does not scan all jobs on a change', () => {
    const workstation = new FakeWorkstation();
    const counts = watchJobCounts(workstation, () => undefined);
    workstation.shop.jobs[Symbol.iterator] = () => {
      throw new Error('unexpected full scan');
    };
    workstation.commit(jobChange('J-1', 'Queued'), jobChange('J-2', 'Running'), spoolChange('S-1', 5));
    expect(counts.current()).toEqual({ printing: 1, waiting: 1 });
  });
});
