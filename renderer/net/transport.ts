/** The UI's interface to its workstation: a WebSocket in a browser, IPC in the desktop app. */
import type { ErrorCode, Params, Push, RequestName, Results } from '#shared/contract/protocol.ts';
import type { Permission } from '#shared/domain/access/permissions.ts';

export type TransportListener = Readonly<{
  /** The handshake completed and requests can be sent. Called again after every reconnect. */
  connected: () => void;
  /** `outdated`: the protocol versions differ and reloading did not help. */
  disconnected: (reason: 'lost' | 'outdated') => void;
  push: (push: Push) => void;
}>;

export type Transport = Readonly<{
  /** Connects, and keeps reconnecting until the returned function is called. Call at most once. */
  connect: (listener: TransportListener) => () => void;
  /**
   * Rejects only with `RequestFailure`. After a reconnect, an `execute` is resent with the same key, so it is
   * applied once. Other requests fail when the connection drops.
   */
  request: <R extends RequestName>(request: R, params: Params<R>) => Promise<Results[R]>;
}>;

/** A failed request. `code` indicates whether it may have been applied. */
export class RequestFailure extends Error {
  readonly code: ErrorCode;
  /** What the role lacks, if `code` is `forbidden`. */
  readonly permission: Permission | undefined;

  constructor(code: ErrorCode, message: string, permission?: Permission) {
    super(message);
    this.name = 'RequestFailure';
    this.code = code;
    this.permission = permission;
  }
}
