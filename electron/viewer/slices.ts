/** Runs long work in time slices, yielding to the event loop between them. */
import { ownTurn } from './turns.ts';

const SLICE_MS = 2;
/** Characters buffered per output chunk. */
const PIECE = 32_768;

/**
 * Runs a generator to completion.
 * @param signal aborts it and rejects with the signal's reason
 */
export async function inSlices<T>(steps: Generator<unknown, T>, signal?: AbortSignal): Promise<T> {
  let until = performance.now() + SLICE_MS;
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (performance.now() < until) continue;
    await ownTurn();
    signal?.throwIfAborted();
    until = performance.now() + SLICE_MS;
  }
}

/** Joins small strings into larger chunks. */
export async function* gathered(parts: Iterable<string>): AsyncGenerator<string> {
  let piece = '';
  let until = performance.now() + SLICE_MS;
  for (const part of parts) {
    piece += part;
    if (piece.length >= PIECE) {
      yield piece;
      piece = '';
    }
    if (performance.now() < until) continue;
    await ownTurn();
    until = performance.now() + SLICE_MS;
  }
  if (piece !== '') yield piece;
}
