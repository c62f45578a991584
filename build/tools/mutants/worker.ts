/** Worker entry point: runs seeds until one fails, then reports the seed and the error. */
import { parentPort, workerData } from 'node:worker_threads';
import { LEVELS } from '../sim/levels.ts';
import type { WorkerMessage, MutantRunOptions } from './types.ts';

const { level, from, seeds, steps } = workerData as MutantRunOptions;

async function runSeeds(): Promise<WorkerMessage> {
  for (let seed = from; seed < from + seeds; seed += 1) {
    parentPort?.postMessage({ kind: 'trying', seed } satisfies WorkerMessage);
    try {
      await LEVELS[level].run(seed, { steps });
    } catch (cause) {
      return { kind: 'caught', seed, by: cause instanceof Error ? cause.message : String(cause) };
    }
  }
  return { kind: 'escaped' };
}

parentPort?.postMessage(await runSeeds());
