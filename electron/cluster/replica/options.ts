import type { Change, ArchiveAppend } from '#shared/domain/model.ts';
import type { Hello, Transport, RejectionCode } from '../transport/types.ts';
import type { Configuration, CoreOptions, Index, NodeId, RestoredState } from '../raft/types.ts';
import type { Roster } from '../membership/roster/types.ts';
import type { Storage } from '../storage/types.ts';
import type { ReplicaMetrics } from './metrics.ts';
import type { KnownBoots } from './rollback/rollback-guard.ts';
import type { Clock } from './timestamper.ts';
import type { WireMessage } from './wire.ts';

/** Durations are in milliseconds. */
export type Timing = Readonly<{
  tick: number;
  heartbeat: number;
  /** Heartbeat interval for learners. */
  learnerHeartbeat: number;
  /** Heartbeat interval for learners that are up to date. */
  idleHeartbeat: number;
  /** Election timeouts are drawn from [election, 2 × election). */
  election: number;
  /** After the leader's connection closed, a campaign starts within this time. */
  disconnect: number;
  /**
   * A node whose write takes this long reports a stalled disk and is treated as unavailable. A leader
   * transfers leadership.
   */
  stalledDisk: number;
  /** Interval between status messages. */
  status: number;
  /** A snapshot is taken after this many commands or bytes. See `Snapshotter.applied`. */
  snapshotCommands: number;
  snapshotBytes: number;
  /** Entries retained after a snapshot, so that a briefly absent follower can catch up from the log. */
  keepBehindSnapshot: number;
  /** Bytes of log that a leader retains for a follower that is catching up, on either side of a snapshot. */
  catchUpBytes: number;
  /** Bytes of committed but unapplied entries above which this node applies backpressure. */
  unappliedBytes: number;
  /** Entries between divergence checks. */
  digestEntries: number;
}>;

export const defaultTiming: Timing = {
  tick: 20,
  heartbeat: 100,
  learnerHeartbeat: 300,
  idleHeartbeat: 2_000,
  election: 500,
  disconnect: 100,
  stalledDisk: 3_000,
  status: 500,
  snapshotCommands: 25_000,
  snapshotBytes: 16 * 1024 * 1024,
  keepBehindSnapshot: 1_000,
  catchUpBytes: 32 * 1024 * 1024,
  unappliedBytes: 16 * 1024 * 1024,
  digestEntries: 1_024,
};

export type ReplicaOptions = Readonly<{
  id: NodeId;
  /** Unique across all boots of all nodes. Identifies this boot's session and the terms that it leads. */
  boot: string;
  /** Should outlive the process. Defaults to an empty map. */
  knownBoots?: KnownBoots;
  storage: Storage;
  restored: RestoredState;
  fallbackConfiguration: Configuration;
  transport: Transport<WireMessage>;
  timing?: Timing;
  clock?: Clock;
  /** Returns the time for new entries, in epoch ms. Defaults to the wall clock. */
  timestamp?: () => number;
  /** Returns this computer's time zone. A new shop adopts that of its first leader. */
  timeZone?: () => string;
  /** Whether the disk is known to be full, even if no write of the log has failed yet. */
  isDiskFull?: () => boolean;
  /** Whether a member runs another version. It only explains a refusal. */
  hasOtherVersions?: () => boolean;
  random?: () => number;
  /** Defaults to no metrics. */
  metrics?: ReplicaMetrics;
  on: Readonly<{
    /** Committed changes were applied locally. */
    changes: (
      batch: Readonly<{
        from: Index;
        to: Index;
        changes: readonly Change[];
        appends: readonly ArchiveAppend[];
      }>,
    ) => void;
    /** The state was replaced by a snapshot. */
    reset: () => void;
    /** Leadership, connections or progress changed. */
    status: () => void;
    /**
     * Called every `timing.status` ms, so that periodic work needs no timer of its own. In an idle shop of one
     * workstation, every `timing.idleHeartbeat` ms.
     */
    periodicTick: () => void;
    up: (peer: NodeId, hello: Hello, remoteAddress: string) => void;
    /** A peer rejected this node's connection. */
    refused: (peer: NodeId | null, code: RejectionCode) => void;
    /** The roster changed, or is no longer provisional. Also called once after startup. */
    roster: (roster: Roster, isProvisional: boolean) => void;
    /** A stalled write (`timing.stalledDisk`) has finished after `ms`. */
    stalled: (ms: number) => void;
    /** The replica has stopped because its disk or state machine failed, or it diverged (`DivergedError`, `ForkedError`). */
    fatal: (cause: unknown) => void;
  }>;
}>;

/** Builds the Raft core's options, converting milliseconds to ticks. */
export function coreOptions(options: ReplicaOptions, timing: Timing): CoreOptions {
  const ticks = (ms: number) => Math.max(1, Math.round(ms / timing.tick));
  return {
    id: options.id,
    leaderId: options.boot,
    restored: options.restored,
    fallbackConfiguration: options.fallbackConfiguration,
    electionTicks: ticks(timing.election),
    heartbeatTicks: ticks(timing.heartbeat),
    learnerHeartbeatTicks: ticks(timing.learnerHeartbeat),
    idleHeartbeatTicks: ticks(timing.idleHeartbeat),
    disconnectTicks: ticks(timing.disconnect),
    maxAppendBytes: 256 * 1024,
    maxInflightAppends: 64,
    maxInflightBytes: 4 * 1024 * 1024,
    stalledDiskTicks: ticks(timing.stalledDisk),
    maxUncommittedBytes: 16 * 1024 * 1024,
    keepBehindSnapshot: timing.keepBehindSnapshot,
    keepBehindSnapshotBytes: 4 * 1024 * 1024,
    catchUpBytes: timing.catchUpBytes,
    random: options.random ?? Math.random,
  };
}
