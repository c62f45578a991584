import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { ProfileRequest } from './read.ts';
import { WORKER_SCRIPT } from './worker-script.ts';

/** Enough for the largest file that the library takes, on a slow computer. */
const TIMEOUT_MS = 300_000;
const MAX_HEAP_MB = 512;

/**
 * Computes a profile in a new thread, and returns its stored form. Rejects if the file cannot be read, if it takes too
 * much time or memory, or if `signal` aborts.
 */
export async function computeProfile(request: ProfileRequest, signal: AbortSignal): Promise<string> {
  signal.throwIfAborted();
  const worker = new Worker(WORKER_SCRIPT, {
    eval: true,
    workerData: request,
    execArgv: [],
    resourceLimits: { maxOldGenerationSizeMb: MAX_HEAP_MB },
  });
  const timer = setTimeout(
    () => worker.emit('error', new Error('The file takes too long to read.')),
    TIMEOUT_MS,
  );
  try {
    const [text] = (await once(worker, 'message', { signal })) as [string];
    return text;
  } finally {
    clearTimeout(timer);
    await worker.on('error', () => undefined).terminate();
  }
}
