/**
 * Reads streams round-robin in small chunks, within a shared time slice per event loop turn. One socket read
 * can hold thousands of messages: handling them together would block the loop, and yielding after each would
 * cost too much.
 */
import type { Readable } from 'node:stream';

/** The size of one read. It holds a few requests, or 170 empty frames. */
export const CHUNK_BYTES = 1_024;
const SLICE_MS = 2;

/** Streams that may have data, in round-robin order. */
const waiting = new Set<Readable>();
let isScheduled = false;

/**
 * Makes the stream emit `data` in small chunks: with a `readable` listener, it emits only what is `read`. The
 * rest stays buffered, applying backpressure, and is discarded if the stream closes.
 */
export function readInSlices(stream: Readable): void {
  stream.on('readable', () => {
    waiting.add(stream);
    schedule();
  });
  // Drain before `ws` does, since it would process everything at once.
  stream.prependOnceListener(
    'close',
    () => void stream.removeAllListeners('data').read(stream.readableLength),
  );
}

function schedule(): void {
  if (isScheduled || waiting.size === 0) return;
  isScheduled = true;
  setImmediate(readSlice);
}

function readSlice(): void {
  const end = performance.now() + SLICE_MS;
  for (const stream of waiting) {
    waiting.delete(stream);
    if (stream.destroyed) continue;
    // Read even if the buffer is empty, to request more data or trigger `end`.
    if (stream.read(Math.min(stream.readableLength, CHUNK_BYTES)) !== null) waiting.add(stream);
    if (performance.now() >= end) break;
  }
  isScheduled = false;
  schedule();
}
