import type { SlicedFileProblem } from '#shared/domain/files/schema.ts';
import { errorCode } from '../../platform/fs-errors.ts';
import { runWorker, WorkerLimitError } from '../../platform/run-worker.ts';
import { SlicedFileError } from '../slicer/errors.ts';
import type { ModelRequest, ModelSummary, ProjectRequest, SurveyRequest } from './read.ts';
import type { Survey } from './survey.ts';

/** Enough for the largest model, on a slow computer. */
const TIMEOUT_MS = 120_000;

/** Like `readModel`, in another thread. */
export const readModelInWorker = (request: ModelRequest | ProjectRequest, signal: AbortSignal) =>
  inWorker<ModelSummary>(request, signal);

/** Like `surveyModel`, in another thread. */
export const surveyInWorker = (surveyed: readonly string[], signal: AbortSignal) =>
  inWorker<Survey>({ surveyed }, signal);

/** A model that takes too much time or memory is `tooComplex`. */
async function inWorker<T>(
  request: ModelRequest | ProjectRequest | SurveyRequest,
  signal: AbortSignal,
): Promise<T> {
  // A shop without models never loads the script.
  const { WORKER_SCRIPT } = await import('./worker-script.ts');
  try {
    return await runWorker<T>(WORKER_SCRIPT, request, TIMEOUT_MS, signal);
  } catch (cause) {
    signal.throwIfAborted();
    if (cause instanceof WorkerLimitError) throw new SlicedFileError('tooComplex', { cause });
    // An error loses its class between threads.
    if (cause instanceof Error && cause.name === 'SlicedFileError')
      throw new SlicedFileError(errorCode(cause) as SlicedFileProblem, { cause });
    throw cause;
  }
}
