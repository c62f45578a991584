/**
 * How long a process holds its event loop, told by `stopwatch.cjs` inside it. A workstation's own metric will not do for that: it
 * looks every 20 ms, so it may miss that much of a hold-up, and of a second's work its p99 is merely the longest of fifty looks.
 */
import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { ask } from '../../electron/testing/probe.ts';
import type { RunningProcess } from '../../electron/testing/running-process.ts';

/** The environment of a process that is to be timed. */
export const TIMED = {
  NODE_OPTIONS: `--require ${JSON.stringify(fileURLToPath(new URL('./stopwatch.cjs', import.meta.url)))}`,
};

const Lap = z.object({
  /** Had something been due in every millisecond, 99 % of it would have been late by no more than this. */
  p99Ms: z.number(),
  /** And none of it by more than this. */
  longestMs: z.number(),
  /** The most processor time that the event loop can have spent without getting round to what is due. */
  sliceMs: z.number(),
});
export type Lap = z.output<typeof Lap>;

/** What happened since the process was last asked; the first call starts its stopwatch. Rejects if the process ends. */
export const lap = async (timed: RunningProcess): Promise<Lap> => Lap.parse(await ask(timed, 'stopwatch'));
