/**
 * Thousands of small messages fit into one read, and together would hold the event loop; a turn for each would cost more than
 * most messages do. So streams are read piece by piece, one after the other, for a slice of each turn that all of them share.
 */
import type { Readable } from 'node:stream';

/** A few requests, or 170 frames with nothing in them. */
export const PIECE_BYTES = 1_024;
const SLICE_MS = 2;

/** Those that may have something to read, in the order of their turns. */
const waiting = new Set<Readable>();
let isDue = false;

/**
 * Whoever listens to the stream's data gets it in pieces: one with a listener for `readable` hands out only what is `read`. The
 * rest waits in its buffer, and beyond that with its sender; it is dropped if the stream breaks.
 */
export function readInTurns(stream: Readable): void {
  stream.on('readable', () => {
    waiting.add(stream);
    schedule();
  });
  // Before `ws` does, which would deal with all of it at once.
  stream.prependOnceListener('close', () => void stream.removeAllListeners('data').read());
}

function schedule(): void {
  if (isDue || waiting.size === 0) return;
  isDue = true;
  setImmediate(readSlice);
}

function readSlice(): void {
  const end = performance.now() + SLICE_MS;
  for (const stream of waiting) {
    waiting.delete(stream);
    if (stream.destroyed) continue;
    // Also where there is nothing: that asks for more, or for the end.
    if (stream.read(Math.min(stream.readableLength, PIECE_BYTES)) !== null) waiting.add(stream);
    if (performance.now() >= end) break;
  }
  isDue = false;
  schedule();
}
