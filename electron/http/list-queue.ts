/**
 * A bounded FIFO queue for list requests. Each list holds a copy of its table until it is sent, and all lists share the
 * event loop, so only a few run at once.
 */
import type { ServerResponse } from 'node:http';
import { exclusiveTurn } from '../api/clients/turn-queue.ts';
import { Unavailable, type Workstation } from '../api/workstation-interface.ts';
import { abortWhenStalled, onResponseClosed, onResponseStalled } from './responses.ts';
import { HttpError } from './errors.ts';

/** Lists being built or sent at once. */
export const MAX_LISTS = 16;
/** Requests waiting for a slot. */
export const MAX_QUEUED = 256;
/** If requests are waiting and no active client has read for this long, the active clients are disconnected. */
const STALLED_MS = 2_000;

/**
 * Calls `build` once a slot is free, and holds the slot until `build` has finished and the response has closed.
 * Rejects with a 503 if the queue is full, the client disconnects, or the state is replaced while the request waits (a
 * workstation that has left its shop would return an empty list).
 */
export type ListQueue = <T>(response: ServerResponse, build: () => T | Promise<T>) => Promise<T>;

/** @param stallTimeoutMs how long a client may stop reading before it is disconnected */
export function createListQueue(workstation: Pick<Workstation, 'watch'>, stallTimeoutMs?: number): ListQueue {
  const waiting = new Set<() => void>();
  const stalled = new Set<ServerResponse>();
  let active = 0;

  const advance = () => {
    if (waiting.size > 0 && stalled.size === MAX_LISTS) for (const response of stalled) response.destroy();
    for (const start of waiting) {
      if (active === MAX_LISTS) return;
      waiting.delete(start);
      active += 1;
      start();
    }
  };
  const acquire = (closed: Promise<void>) =>
    new Promise<void>((start, reject) => {
      waiting.add(start);
      void closed.then(() => {
        if (waiting.delete(start)) reject(disconnected());
      });
      advance();
    });
  const releaseWhenSent = (response: ServerResponse, closed: Promise<void>) => {
    abortWhenStalled(response, stallTimeoutMs);
    response.on('drain', () => stalled.delete(response));
    onResponseStalled(response, STALLED_MS, () => {
      stalled.add(response);
      advance();
    });
    void closed.then(() => {
      stalled.delete(response);
      active -= 1;
      advance();
    });
  };

  return async (response, build) => {
    if (waiting.size >= MAX_QUEUED)
      throw new HttpError(
        503,
        'Too many list requests are waiting. Try again shortly.',
        { 'retry-after': '1' },
        'listsBusy',
      );
    const closed = new Promise<void>((resolve) => onResponseClosed(response, resolve));
    const replaced = new AbortController();
    const reset = () =>
      replaced.abort(new Unavailable('the data was replaced while the request was waiting'));
    void closed.then(workstation.watch({ changes: () => undefined, reset }));
    await acquire(closed);
    try {
      await exclusiveTurn();
      if (response.destroyed) throw disconnected();
      replaced.signal.throwIfAborted();
      return await build();
    } finally {
      releaseWhenSent(response, closed);
    }
  };
}

const disconnected = () => new Unavailable('the client disconnected');
