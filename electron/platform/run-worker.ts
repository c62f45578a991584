import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { errorCode } from './fs-errors.ts';

const MAX_HEAP_MB = 512;

export class WorkerLimitError extends Error {
  override readonly name = 'WorkerLimitError';
}

/** Starting a thread costs ten times as much as reading a small file, so one is kept this long for the next file. */
const IDLE_MS = 1_000;
const idleWorkers = new Map<string, Readonly<{ worker: Worker; timer: NodeJS.Timeout }>>();

function takeWorker(script: string): Worker {
  const idle = idleWorkers.get(script);
  idleWorkers.delete(script);
  clearTimeout(idle?.timer);
  idle?.worker.ref();
  if (idle) return idle.worker;
  const worker = new Worker(script, {
    eval: true,
    execArgv: [],
    resourceLimits: { maxOldGenerationSizeMb: MAX_HEAP_MB },
  });
  // An error between requests has nobody to go to.
  return worker
    .on('error', () => undefined)
    .on('exit', () => idleWorkers.get(script)?.worker === worker && idleWorkers.delete(script));
}

function keepWorker(script: string, worker: Worker): void {
  if (idleWorkers.has(script)) return void worker.terminate();
  const timer = setTimeout(() => {
    if (idleWorkers.get(script)?.worker === worker) idleWorkers.delete(script);
    void worker.terminate();
  }, IDLE_MS).unref();
  worker.unref();
  idleWorkers.set(script, { worker, timer });
}

/**
 * Sends a request to a thread whose script calls `serveRequests`, and returns the answer. Rejects with the script's error,
 * with WorkerLimitError if it takes too much time or memory, or if `signal` aborts. The thread has then ended.
 */
export async function runWorker<T>(
  script: string,
  request: unknown,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<T> {
  signal.throwIfAborted();
  const worker = takeWorker(script);
  const timer = setTimeout(
    () => worker.emit('error', new WorkerLimitError('The file takes too long to read.')),
    timeoutMs,
  );
  try {
    worker.postMessage(request);
    const [result] = (await once(worker, 'message', { signal })) as [T];
    keepWorker(script, worker);
    return result;
  } catch (cause) {
    await worker.terminate();
    if (errorCode(cause) !== 'ERR_WORKER_OUT_OF_MEMORY') throw cause;
    throw new WorkerLimitError('The file takes too much memory to read.', { cause });
  } finally {
    clearTimeout(timer);
  }
}
