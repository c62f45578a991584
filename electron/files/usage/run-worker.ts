import { runWorker } from '../../platform/run-worker.ts';
import type { ProfileRequest, ScannedPlate } from './read.ts';
import { WORKER_SCRIPT } from './worker-script.ts';

/** Enough for the largest file that the library takes, on a slow computer. */
const TIMEOUT_MS = 300_000;

/** Scans a plate in another thread. Rejects like `runWorker`. */
export const scanInWorker = (request: ProfileRequest, signal: AbortSignal): Promise<ScannedPlate> =>
  runWorker(WORKER_SCRIPT, request, TIMEOUT_MS, signal);
