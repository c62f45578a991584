/** One client's event stream: replays missed changes, then streams live ones. */
import type { ServerResponse } from 'node:http';
import type { Logger } from '../../platform/logging/logger.ts';
import { exclusiveTurn } from '../../api/clients/turn-queue.ts';
import type { ChangeBuffer } from './change-buffer.ts';

/** A caught-up client with a larger backlog is disconnected. */
export const MAX_UNSENT_BYTES = 1024 * 1024;
/** During replay, writing pauses above this backlog. */
const REPLAY_HIGH_WATER_BYTES = MAX_UNSENT_BYTES / 2;
/** Bytes written before yielding the event loop. */
const TURN_BYTES = 64 * 1024;
const HEARTBEAT_MS = 15_000;

export type StreamOptions = Readonly<{
  /** The last index the client has seen, or null for a new client. */
  after: number | null;
  /** Returns the shop ID, which is sent with every reset. */
  shop: () => string;
  log: Logger;
  heartbeatMs?: number;
}>;

/**
 * Streams until the client disconnects or falls behind, or the returned function is called. The headers must
 * already be written. Sends `reset` if the buffer cannot resume from the client's index.
 */
export function streamEvents(
  response: ServerResponse,
  buffer: ChangeBuffer,
  options: StreamOptions,
): () => void {
  const { after, shop, log, heartbeatMs = HEARTBEAT_MS } = options;
  let live = true;
  let isPumping = false;
  let isCaughtUp = false;
  let madeProgress = true;
  let cursor = 0;
  let { epoch } = buffer;

  const write = (bytes: string | Buffer) => {
    response.write(bytes, () => (madeProgress = true));
  };
  const end = () => {
    live = false;
    clearInterval(heartbeat);
    unsubscribe();
  };
  const abort = () => {
    end();
    response.destroy();
  };
  const reset = () => {
    ({ index: cursor, epoch } = buffer);
    const data = JSON.stringify({ index: cursor, shop: shop() });
    write(`id: ${cursor}\nevent: reset\ndata: ${data}\n\n`);
  };

  /**
   * Writes all available frames. Only one call runs at a time, and it picks up frames that arrive meanwhile.
   */
  const pump = async () => {
    if (isPumping) return;
    isPumping = true;
    let turnBytes = 0;
    while (live) {
      const next = epoch === buffer.epoch ? buffer.next(cursor) : 'gone';
      if (next === null) break;
      const unsent = response.writableLength;
      if (isCaughtUp && unsent > MAX_UNSENT_BYTES) {
        abort();
        break;
      }
      if (!isCaughtUp && unsent > REPLAY_HIGH_WATER_BYTES) {
        await drained(response);
        continue;
      }
      if (next === 'gone') reset();
      else {
        write(next.bytes);
        cursor = next.to;
        turnBytes += next.bytes.length;
      }
      if (turnBytes > TURN_BYTES) {
        turnBytes = 0;
        await exclusiveTurn();
      }
    }
    // Missed batches may still be being serialised.
    isCaughtUp ||= cursor === buffer.index;
    isPumping = false;
  };
  const startPump = () => {
    pump().catch((error: unknown) => {
      log.error({ err: error }, 'Event stream failed.');
      abort();
    });
  };

  const unsubscribe = buffer.listen(startPump);
  const heartbeat = setInterval(() => {
    // The client has read none of its backlog since the last heartbeat.
    if (response.writableLength > 0 && !madeProgress) {
      abort();
      return;
    }
    madeProgress = false;
    write(':\n\n');
  }, heartbeatMs);
  heartbeat.unref();
  response.on('error', end);
  response.once('close', end);

  if (after !== null && buffer.canResumeFrom(after)) {
    cursor = after;
    // Set the event ID now, so that the client can resume even if no event follows.
    write(`id: ${cursor}\n\n`);
  } else reset();
  startPump();
  return () => {
    if (!live) return;
    end();
    response.end();
  };
}

/** Resolves on `drain` or `close`. */
function drained(response: ServerResponse): Promise<void> {
  return new Promise((resolve) => {
    const done = () => {
      response.off('drain', done);
      response.off('close', done);
      resolve();
    };
    response.on('drain', done);
    response.on('close', done);
  });
}
