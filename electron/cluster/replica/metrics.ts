export const WRITE_FAILURES = ['unavailable', 'unknown'] as const;
export type WriteFailure = (typeof WRITE_FAILURES)[number];

/** Metric callbacks of a replica. They must be fast and must not throw. Times are in ms. */
export type ReplicaMetrics = Readonly<{
  /** Latency of a locally submitted command. */
  recordWrite: (ms: number) => void;
  /** A command was not applied, or its outcome is unknown. */
  recordWriteFailure: (outcome: WriteFailure) => void;
  /** Duration of a disk write, including fdatasync. */
  recordFsync: (ms: number) => void;
  /** The leader changed or was re-elected. */
  recordLeaderChange: () => void;
  /** Event loop delay, reported each time the tick timer fires (ten times a second when idle). */
  recordEventLoopDelay: (ms: number) => void;
}>;

/** Discards all metrics. */
export const NO_METRICS: ReplicaMetrics = {
  recordWrite: () => undefined,
  recordWriteFailure: () => undefined,
  recordFsync: () => undefined,
  recordLeaderChange: () => undefined,
  recordEventLoopDelay: () => undefined,
};
