import type { CommandInput } from '../commands.ts';
import { job, printer, spool } from './play.ts';

/**
 * After these, by the rules of version 5, the two copies of the job `J` wait for any black PLA and are promised 100 g
 * of it instead of 200 g, and the retired spool `S1` is still promised the rest. To cancel `J` leaves a demand below nothing.
 */
export const MISCOUNTED: readonly CommandInput[] = [
  ...[printer('P'), spool('S1'), spool('S2'), job('J', { spool: 'S1' })],
  { type: 'job.start', id: 'J', printer: 'P' },
  { type: 'job.changeSpool', id: 'J', spool: 'S2', usedMg: 0 },
  { type: 'spool.retire', id: 'S1' },
  { type: 'job.edit', id: 'J', copies: 2 },
  { type: 'job.fail', id: 'J' },
];
