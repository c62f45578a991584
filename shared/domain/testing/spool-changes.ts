/** A print that goes to and fro between two spools. */
import type { CommandInput } from '../commands.ts';
import { job, printer, spool } from './play.ts';

/** The job `J` is being printed from the spool `S0`. */
export const STARTED: readonly CommandInput[] = [
  ...[printer('P'), spool('S0'), spool('S1'), job('J')],
  { type: 'job.start', id: 'J', printer: 'P', spool: 'S0' },
];

/** Its first so many changes of spool. */
export const spoolChanges = (count: number) => Array.from({ length: count }, (_, n) => spoolChange(n + 1));

/** One of them, counted from 1. */
export const spoolChange = (nth: number) =>
  ({ type: 'job.changeSpool', id: 'J', spool: `S${nth % 2}`, usedMg: 0 }) as const;
