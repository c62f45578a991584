/** A print that alternates between two spools. */
import type { CommandInput } from '../commands.ts';
import { job, printer, spool } from './shop-fixture.ts';

/** Starts job `J` on spool `S0`. */
export const STARTED: readonly CommandInput[] = [
  printer('P'),
  spool('S0'),
  spool('S1'),
  job('J'),
  { type: 'job.start', id: 'J', printer: 'P', spool: 'S0' },
];

/** The first `count` spool changes. */
export const spoolChanges = (count: number) => Array.from({ length: count }, (_, n) => spoolChange(n + 1));

/** The `nth` spool change (1-based). */
export const spoolChange = (nth: number) =>
  ({ type: 'job.changeSpool', id: 'J', spool: `S${nth % 2}`, usedMg: 0 }) as const;
