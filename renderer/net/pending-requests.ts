/** Tracks requests awaiting a reply, across reconnects. */
import type { Failure, RequestName } from '#shared/contract/protocol.ts';
import { RequestFailure } from './transport.ts';

/** Timeout of an `execute` request. It can still be retried with the same key. */
export const EXECUTE_DEADLINE_MS = 10_000;

/** A request in wire format. */
export type OutgoingRequest = Readonly<{ id: number; request: RequestName; params: unknown }>;

type PendingRequest = Readonly<{
  outgoing: OutgoingRequest;
  resolve: (result: unknown) => void;
  reject: (failure: RequestFailure) => void;
  timer: ReturnType<typeof setTimeout> | undefined;
}> & {
  sent: boolean;
  /** Whether the connection dropped while the request was pending. */ interrupted: boolean;
};

export type PendingRequests = Readonly<{
  /** Sends a request and resolves with its result. */
  add: (request: RequestName, params: unknown) => Promise<unknown>;
  result: (id: number, result: unknown) => void;
  error: (id: number, error: Failure) => void;
  /** Call after reconnecting: resends `execute` requests with their original keys. */
  resume: () => void;
  /** Call on disconnect: fails the requests that are unsafe to retry. */
  interrupt: () => void;
}>;

/**
 * @param send writes a request; returns false if there is no connection
 * @param onUnresponsive called when an `execute` times out on an uninterrupted connection, which is then
 * probably dead
 */
export function createPendingRequests(
  send: (outgoing: OutgoingRequest) => boolean,
  onUnresponsive: () => void,
  deadlineMs: number = EXECUTE_DEADLINE_MS,
): PendingRequests {
  const pending = new Map<number, PendingRequest>();
  let nextId = 1;

  const take = (id: number): PendingRequest | undefined => {
    const entry = pending.get(id);
    pending.delete(id);
    clearTimeout(entry?.timer);
    return entry;
  };
  const expire = (id: number) => {
    const entry = take(id);
    if (!entry) return;
    entry.reject(
      entry.sent
        ? new RequestFailure('unknownOutcome', 'The workstation did not answer in time.')
        : new RequestFailure('unavailable', 'The workstation could not be reached.'),
    );
    // A newer connection has not had the full timeout to respond.
    if (entry.sent && !entry.interrupted) onUnresponsive();
  };

  return {
    add(request, params) {
      const outgoing = { id: nextId++, request, params };
      return new Promise((resolve, reject) => {
        const timer = request === 'execute' ? setTimeout(() => expire(outgoing.id), deadlineMs) : undefined;
        const entry: PendingRequest = { outgoing, resolve, reject, timer, sent: false, interrupted: false };
        pending.set(outgoing.id, entry);
        entry.sent = send(outgoing);
        if (entry.sent || request === 'execute') return;
        pending.delete(outgoing.id);
        reject(new RequestFailure('unavailable', 'The workstation could not be reached.'));
      });
    },
    result: (id, result) => take(id)?.resolve(result),
    error: (id, { code, message, permission }) =>
      take(id)?.reject(new RequestFailure(code, message, permission)),
    resume() {
      for (const entry of pending.values()) {
        if (entry.outgoing.request === 'execute' && send(entry.outgoing)) entry.sent = true;
      }
    },
    interrupt() {
      for (const [id, entry] of [...pending]) {
        entry.interrupted = true;
        if (entry.outgoing.request === 'execute') continue;
        // The request was sent (or it would have failed already), so a change of membership or access
        // may have been applied.
        const code = ['manage', 'access'].includes(entry.outgoing.request) ? 'unknownOutcome' : 'unavailable';
        take(id)?.reject(new RequestFailure(code, 'The connection was lost.'));
      }
    },
  };
}
