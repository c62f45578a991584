import type { CommandInput } from '../commands.ts';
import { job, printer, spool } from './shop-fixture.ts';

/** Regression case: adds a copy to a job whose spool was retired mid-print. Accepting that corrupts the reservations. */
export const RETIRED_SPOOL_REGRESSION: readonly CommandInput[] = [
  ...[printer('P'), spool('S1'), spool('S2'), job('J', { spool: 'S1' })],
  { type: 'job.start', id: 'J', printer: 'P' },
  { type: 'job.changeSpool', id: 'J', spool: 'S2', usedMg: 0 },
  { type: 'spool.retire', id: 'S1' },
  { type: 'job.edit', id: 'J', copies: 2 },
  { type: 'job.fail', id: 'J' },
];
