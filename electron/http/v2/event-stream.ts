/** One client's event stream: replays missed changes, then streams live ones. */
import type { ServerResponse } from 'node:http';
import type { Logger } from '../../logging/logger.ts';
import { ownTurn } from '../../viewer/turns.ts';
import type { History } from './change-buffer.ts';

/** A caught-up client with a larger backlog is disconnected. */
export const MAX_UNSENT_BYTES = 1024 * 1024;
/** During replay, writing pauses above this backlog. */
const WAIT_AT_BYTES = MAX_UNSENT_BYTES / 2;
/** Bytes written before yielding the event loop. */
const TURN_BYTES = 64 * 1024;
export const HEARTBEAT_MS = 15_000;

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
export function streamEvents(response: ServerResponse, history: History, options: StreamOptions): () => void {
  const { after, shop, log, heartbeatMs = HEARTBEAT_MS } = options;
  let live = true;
  let isPumping = false;
  let isFollowing = false;
  let hasTaken = true;
  let at = 0;
  let { epoch } = history;

  const write = (bytes: string | Buffer) => {
    response.write(bytes, () => (hasTaken = true));
  };
  const end = () => {
    live = false;
    clearInterval(heartbeat);
    unlisten();
  };
  const cut = () => {
    end();
    response.destroy();
  };
  const reset = () => {
    ({ index: at, epoch } = history);
    const data = JSON.stringify({ index: at, shop: shop() });
    write(`id: ${at}\nevent: reset\ndata: ${data}\n\n`);
  };

  /**
   * Writes all available frames. Only one call runs at a time, and it picks up frames that arrive meanwhile.
   */
  const pump = async () => {
    if (isPumping) return;
    isPumping = true;
    let inTurn = 0;
    while (live) {
      const next = epoch === history.epoch ? history.next(at) : 'gone';
      if (next === null) break;
      const unsent = response.writableLength;
      if (isFollowing && unsent > MAX_UNSENT_BYTES) {
        cut();
        break;
      }
      if (!isFollowing && unsent > WAIT_AT_BYTES) {
        await drained(response);
        continue;
      }
      if (next === 'gone') reset();
      else {
        write(next.bytes);
        at = next.to;
        inTurn += next.bytes.length;
      }
      if (inTurn > TURN_BYTES) {
        inTurn = 0;
        await ownTurn();
      }
    }
    // Missed batches may still be being serialised.
    isFollowing ||= at === history.index;
    isPumping = false;
  };
  const go = () => {
    pump().catch((error: unknown) => {
      log.error({ err: error }, 'Event stream failed.');
      cut();
    });
  };

  const unlisten = history.listen(go);
  const heartbeat = setInterval(() => {
    // The client has read none of its backlog since the last heartbeat.
    if (response.writableLength > 0 && !hasTaken) {
      cut();
      return;
    }
    hasTaken = false;
    write(':\n\n');
  }, heartbeatMs);
  heartbeat.unref();
  response.on('error', end);
  response.once('close', end);

  if (after !== null && history.reaches(after)) {
    at = after;
    // Set the event ID now, so that the client can resume even if no event follows.
    write(`id: ${at}\n\n`);
  } else reset();
  go();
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
