import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { errorCode } from './fs-errors.ts';

const MAX_HEAP_MB = 512;

export class WorkerLimitError extends Error {
  override readonly name = 'WorkerLimitError';
}

/**
 * Runs a script in a new thread, and returns the first message that it posts. Rejects with the script's error, with
 * WorkerLimitError if it takes too much time or memory, or if `signal` aborts. The thread has ended by then.
 */
export async function runWorker<T>(
  script: string,
  workerData: unknown,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<T> {
  signal.throwIfAborted();
  const worker = new Worker(script, {
    eval: true,
    workerData,
    execArgv: [],
    resourceLimits: { maxOldGenerationSizeMb: MAX_HEAP_MB },
  });
  const timer = setTimeout(
    () => worker.emit('error', new WorkerLimitError('The file takes too long to read.')),
    timeoutMs,
  );
  try {
    const [result] = (await once(worker, 'message', { signal })) as [T];
    return result;
  } catch (cause) {
    if (errorCode(cause) !== 'ERR_WORKER_OUT_OF_MEMORY') throw cause;
    throw new WorkerLimitError('The file takes too much memory to read.', { cause });
  } finally {
    clearTimeout(timer);
    await worker.on('error', () => undefined).terminate();
  }
}
