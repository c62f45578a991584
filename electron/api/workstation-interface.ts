/** The interface through which REST, the web UI, the desktop window and the tray use a workstation. */
import type { CommandResult } from '#shared/domain/results.ts';
import type { CommandInput, InternalCommand } from '#shared/domain/commands.ts';
import type { Change, ArchiveAppend, LiveState } from '#shared/domain/model.ts';
import type { WatchRequest } from '#shared/contract/folder.ts';
import type { Health } from '#shared/contract/health.ts';
import type { LanChange, LanListener, LanResult } from '#shared/contract/lan.ts';
import type { MembershipAction, MembershipResult } from '#shared/contract/membership.ts';
import type { Library } from './library-interface.ts';
import type { Printers } from './printers-interface.ts';
import type { Author, Principal } from '#shared/domain/access/permissions.ts';
import type { Backups } from './backups-interface.ts';
import type { ChannelAction, ChannelResult } from '#shared/contract/channels.ts';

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

/** Reads this workstation's LAN access, after applying `change` if given. Needs no majority. The default listener is `tablets`. */
export type LanControl = (change?: LanChange, listener?: LanListener) => Promise<LanResult>;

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
   * Changes the shop's membership, or joins or creates a shop. Refusals resolve normally. Rejects with
   * Unavailable or UnknownOutcome.
   */
  manage(action: MembershipAction, operator?: string, principal?: Principal): Promise<MembershipResult>;
  readonly library: Library;
  readonly printers: Printers;
  /**
   * Encrypts a secret and commits it. This interface deliberately has no way to read one. Refuses with `shopKeyMissing`;
   * rejects with Unavailable or UnknownOutcome.
   */
  setSecret(name: string, value: string, author?: Author): Promise<CommandResult>;
  /**
   * Lists, saves, removes or tests notification channels. Listing and testing use the local state. The others reject
   * with Unavailable or UnknownOutcome; retrying is safe.
   */
  manageChannels(action: ChannelAction, author?: Author): Promise<ChannelResult>;
  /**
   * Watches a folder on this workstation in place of any other. Reads every file in it first, which can take minutes.
   * Refuses with `badFolder`. Rejects with Unavailable or UnknownOutcome; retrying is safe.
   */
  watchFolder(request: WatchRequest, author?: Author): Promise<CommandResult>;
  /** Absent if this workstation has no HTTP servers. */
  readonly lan?: LanControl;
  /** Absent if this workstation has no data directory. */
  readonly backups?: Backups;
  health(): Health;
  /** Subscribes to applied batches. Returns an unsubscribe function. */
  watch(watcher: Watcher): () => void;
  /** Subscribes to possible health changes, at most every 100 ms. Returns an unsubscribe function. */
  watchHealth(listener: (health: Health) => void): () => void;
}
