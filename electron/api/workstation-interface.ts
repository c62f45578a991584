/** The interface through which REST, the web UI, the desktop window and the tray use a workstation. */
import type { CommandResult } from '#shared/domain/results.ts';
import type { CommandInput, InternalCommand } from '#shared/domain/commands.ts';
import type { Change, ArchiveAppend, LiveState } from '#shared/domain/model.ts';
import type { Health } from '#shared/contract/health.ts';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import type { ServiceParams, ServiceRequest, ServiceResult } from '#shared/contract/requests.ts';
import type { Forecasts } from './forecasts-interface.ts';
import type { Library } from './library-interface.ts';
import type { Author } from '#shared/domain/access/permissions.ts';
import type { Backups } from './backups-interface.ts';

/**
 * The write was definitely not applied, or the read cannot be served: no majority, no leader in time,
 * shutting down or overloaded.
 */
export class Unavailable extends Error {
  override readonly name = 'Unavailable';
}

/** The write may or may not have been applied. Retry with the same key to find out. */
export class UnknownOutcome extends Error {
  override readonly name = 'UnknownOutcome';
}

/** An idempotency key was reused for a different command. */
export class KeyReused extends Error {
  override readonly name = 'KeyReused';
}

/** Changes committed and applied locally in the index range (`from`, `to`]. */
export type ChangeBatch = Readonly<{
  from: number;
  to: number;
  changes: readonly Change[];
  /** Records appended to the archives. */
  appends: readonly ArchiveAppend[];
}>;

export type Watcher = Readonly<{
  changes: (batch: ChangeBatch) => void;
  /** A snapshot replaced the whole state; read it again. */
  reset: () => void;
}>;

/** Receives the ids of printers whose status has changed, appeared or been removed. */
export type StatusListener = (ids: readonly string[]) => void;

/** The live status of connected printers, from any workstation. Their records are in the `printers` table. */
export interface Printers {
  /** The latest status of every printer that has a connection, by printer id. Do not retain the map. */
  statuses(): ReadonlyMap<string, PrinterStatus>;
  /** Subscribes to batched changes. Returns an unsubscribe function. */
  watch(listener: StatusListener): () => void;
}

/** A service exposes its share of these as `handlers`. The parameters are valid, and the request is authorised. */
export type RequestHandlers = {
  readonly [N in ServiceRequest]: (
    params: ServiceParams<N>,
    author: Author,
    signal?: AbortSignal,
  ) => ServiceResult<N> | Promise<ServiceResult<N>>;
};

/** Returns a `request` function that calls `handlers`, and `otherwise` for a request that has none. */
export function serveRequests(
  handlers: Partial<RequestHandlers>,
  otherwise: Workstation['request'] = (name) =>
    Promise.reject(new Unavailable(`Nothing here answers ${name}.`)),
): Workstation['request'] {
  return async (name, params, author = {}, signal) => {
    const handler = handlers[name];
    return handler ? handler(params, author, signal) : otherwise(name, params, author, signal);
  };
}

export interface Workstation {
  /**
   * Runs a command and resolves with its result once it is committed and applied locally. Repeating a `key`
   * within 24 h (and 10,000 keys) returns the first result. `authorize` sets the author. Rejects with
   * Unavailable, UnknownOutcome or KeyReused.
   */
  execute(
    command: CommandInput | InternalCommand,
    options?: Author & { key?: string },
  ): Promise<CommandResult>;
  /** Returns locally applied results whose idempotency key starts with `prefix`, keyed by the remainder. */
  resultsByKeyPrefix(prefix: string): ReadonlyMap<string, CommandResult>;
  /** Resolves once `shop` holds every write acknowledged before the call (ReadIndex). Rejects with Unavailable after 2 s. */
  barrier(): Promise<void>;
  /** The live local state. Read it synchronously and do not retain it. */
  readonly shop: LiveState;
  /** The log index that `shop` reflects. */
  readonly appliedIndex: number;
  /**
   * Passes a request to the service that answers it. Its row in `shared/contract/requests.ts` says what it does.
   * `authorize` sets the author. Rejects with Unavailable or UnknownOutcome.
   * @param signal aborts when the caller has left, so that a long read can stop
   */
  request: <N extends ServiceRequest>(
    name: N,
    params: ServiceParams<N>,
    author?: Author,
    signal?: AbortSignal,
  ) => Promise<ServiceResult<N>>;
  readonly library: Library;
  readonly printers: Printers;
  readonly forecasts: Forecasts;
  /** Absent if this workstation has no data directory. */
  readonly backups?: Backups;
  health(): Health;
  /** Subscribes to applied batches. Returns an unsubscribe function. */
  watch(watcher: Watcher): () => void;
  /** Subscribes to possible health changes, at most every 100 ms. Returns an unsubscribe function. */
  watchHealth(listener: (health: Health) => void): () => void;
}
