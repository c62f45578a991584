import type { Writable } from 'node:stream';

/** What is written to the stream from now on in one go leaves in one write: a batch of changes answers many at once. */
export function inOneWrite(stream: Writable): void {
  if (stream.writableCorked > 0) return;
  stream.cork();
  process.nextTick(() => stream.uncork());
}
