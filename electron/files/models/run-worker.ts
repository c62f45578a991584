import type { SlicedFileProblem } from '#shared/domain/files/schema.ts';
import { errorCode } from '../../platform/fs-errors.ts';
import { runWorker, WorkerLimitError } from '../../platform/run-worker.ts';
import { SlicedFileError } from '../slicer/errors.ts';
import type { ModelRequest, ModelSummary, ProjectRequest } from './read.ts';

/** Enough for the largest model, on a slow computer. */
const TIMEOUT_MS = 120_000;

/** Like `readModel`, in another thread. A model that takes too much time or memory is `tooComplex`. */
export async function readModelInWorker(
  request: ModelRequest | ProjectRequest,
  signal: AbortSignal,
): Promise<ModelSummary> {
  // A shop without models never loads the script.
  const { WORKER_SCRIPT } = await import('./worker-script.ts');
  try {
    return await runWorker<ModelSummary>(WORKER_SCRIPT, request, TIMEOUT_MS, signal);
  } catch (cause) {
    signal.throwIfAborted();
    if (cause instanceof WorkerLimitError) throw new SlicedFileError('tooComplex', { cause });
    // An error loses its class between threads.
    if (cause instanceof Error && cause.name === 'SlicedFileError')
      throw new SlicedFileError(errorCode(cause) as SlicedFileProblem, { cause });
    throw cause;
  }
}
