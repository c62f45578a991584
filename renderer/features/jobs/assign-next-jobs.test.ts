import { describe, expect, it } from 'vitest';
import type { Job, Printer } from '../../../shared/domain/model.ts';
import { waitingJobs } from '../../../shared/domain/jobs/suggest.ts';
import { ShopTables } from '../../../shared/domain/state/tables.ts';
import { aFilament, aJob, aPrinter, aSpool, table } from '../../test/support/records.ts';
import { assignNextJobs } from './assign-next-jobs.ts';

const any = { printer: null, spool: null, material: 'PLA' };
/** A printer loaded with its own spool. */
const printer = (id: string, more: Partial<Printer> = {}) => aPrinter({ id, loaded: [`S-${id}`], ...more });

/** Returns the job assigned to each printer for this queue. */
function assignments(jobs: readonly Partial<Job>[], printers: readonly Printer[]): Record<string, string> {
  const spools = printers.flatMap(({ id, loaded }) =>
    loaded.flatMap((spool) => (spool === null ? [] : aSpool({ id: spool, printer: id, slot: 1 }))),
  );
  const shop = Object.assign(new ShopTables(), {
    jobs: table(...jobs.map((job, n) => aJob({ id: `J-${n + 1}`, ...any, rank: n, ...job }))),
    printers: table(...printers),
    spools: table(...spools),
    filaments: table(aFilament()),
  });
  const all = [...assignNextJobs(shop.jobs, waitingJobs(shop))];
  return Object.fromEntries(all.map(([id, { to }]) => [id, to.job]));
}

describe('next job assignment', () => {
  it('assigns each job to as many printers as it has waiting copies', () => {
    const printers = ['A', 'B', 'C', 'D'].map((id) => printer(id));
    expect(assignments([{}, { copies: 2 }, { held: true }], printers)).toEqual({
      A: 'J-1',
      B: 'J-2',
      C: 'J-2',
    });
  });

  it('prefers idle printers', () => {
    const printers = [printer('A', { print: 'P-1' }), printer('B')];
    expect(assignments([{}, {}], printers)).toEqual({ B: 'J-1', A: 'J-2' });
  });

  it('skips printers in maintenance', () => {
    expect(assignments([{}, {}], [printer('A', { state: 'maintenance' }), printer('B')])).toEqual({
      B: 'J-1',
    });
  });

  it('frees the only printer for a job if the earlier job has an equally good alternative', () => {
    expect(assignments([{}, { printer: 'A' }], [printer('A'), printer('B')])).toEqual({ A: 'J-2', B: 'J-1' });
    const busy = printer('B', { print: 'P-1' });
    expect(assignments([{}, { printer: 'A' }], [printer('A'), busy])).toEqual({ A: 'J-1' });
  });

  it('never assigns one spool to two printers', () => {
    const empty = aPrinter({ id: 'B', loaded: [null] });
    expect(assignments([{}, {}], [printer('A'), empty])).toEqual({ A: 'J-1' });
  });
});
