import type { Readable } from 'node:stream';

/** Some dozen requests, which are best dealt with together. */
export const TURN_BYTES = 4_096;

/**
 * Whoever listens to the stream's data gets `TURN_BYTES` of them in a turn of the event loop at most: thousands of small messages
 * fit into one read, and together would hold it. The rest waits in the stream's buffer, and beyond that with its sender.
 * (A stream with a listener for `readable` hands out only what is `read`.)
 */
export function readInTurns(stream: Readable): void {
  let hadItsTurn = false;
  const nextTurn = () => {
    hadItsTurn = false;
    read();
  };
  const read = () => {
    // Also where there is nothing: that asks for more, or for the end.
    if (hadItsTurn || stream.read(Math.min(stream.readableLength, TURN_BYTES)) === null) return;
    hadItsTurn = true;
    setImmediate(nextTurn);
  };
  stream.on('readable', read);
}
