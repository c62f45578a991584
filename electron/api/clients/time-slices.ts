/** Runs long work in time slices, yielding to the event loop between them. */
import { exclusiveTurn } from './turn-queue.ts';

const SLICE_MS = 2;
/** Characters buffered per output chunk. */
const CHUNK_CHARS = 32_768;

/**
 * Runs a generator to completion.
 * @param signal aborts it and rejects with the signal's reason
 */
export async function runInSlices<T>(steps: Iterator<unknown, T>, signal?: AbortSignal): Promise<T> {
  let sliceEnd = performance.now() + SLICE_MS;
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (performance.now() < sliceEnd) continue;
    await exclusiveTurn();
    signal?.throwIfAborted();
    sliceEnd = performance.now() + SLICE_MS;
  }
}

/** Joins small strings into larger chunks. */
export async function* coalesceChunks(parts: Iterable<string>): AsyncGenerator<string> {
  let chunk = '';
  let sliceEnd = performance.now() + SLICE_MS;
  for (const part of parts) {
    chunk += part;
    if (chunk.length >= CHUNK_CHARS) {
      yield chunk;
      chunk = '';
    }
    if (performance.now() < sliceEnd) continue;
    await exclusiveTurn();
    sliceEnd = performance.now() + SLICE_MS;
  }
  if (chunk !== '') yield chunk;
}
