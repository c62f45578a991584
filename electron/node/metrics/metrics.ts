/**
 * Workstation metrics for Prometheus and the Computers page. Latencies are recorded as they occur; gauges are
 * read at scrape time.
 */
import { Counter, Histogram, Registry } from 'prom-client';
import type { Health } from '#shared/contract/health.ts';
import { SECOND_MS } from '#shared/lib/time.ts';
import { type ReplicaMetrics, WRITE_FAILURES, type WriteFailure } from '../../cluster/replica/metrics.ts';
import { registerHealthGauges } from './health-gauges.ts';
import { registerProcessGauges } from './process-gauges.ts';
import { LatencyWindow } from './latency-window.ts';

/** In seconds, from a write on a fast disk up to the write timeout. */
const BUCKETS = [0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5];

/** Latencies over the last minute. */
export type RecentLatencies = Health['details']['latency'];

export class Metrics implements ReplicaMetrics {
  readonly #registry = new Registry();
  readonly #writes = new LatencyWindow();
  readonly #disk = new LatencyWindow();
  readonly #delays = new LatencyWindow();
  readonly #write;
  readonly #failures;
  readonly #fsync;
  readonly #delay;
  readonly #leaderChanges;
  readonly #gauges: readonly ((health: Health) => void)[];

  constructor() {
    const registers = [this.#registry];
    this.#write = new Histogram({
      name: 'printraft_write_seconds',
      help: 'Time from submitting a write on this workstation until it is committed and applied locally. Excludes failed writes.',
      buckets: BUCKETS,
      registers,
    });
    this.#failures = new Counter({
      name: 'printraft_write_failures_total',
      help: 'Failed writes submitted on this workstation: not applied (unavailable) or possibly applied (unknown).',
      labelNames: ['outcome'] as const,
      registers,
    });
    for (const outcome of WRITE_FAILURES) this.#failures.inc({ outcome }, 0);
    this.#fsync = new Histogram({
      name: 'printraft_fsync_seconds',
      help: 'Time to write and sync one log append.',
      buckets: BUCKETS,
      registers,
    });
    this.#delay = new Histogram({
      name: 'printraft_event_loop_delay_seconds',
      help: 'Event loop delay, sampled by the Raft tick timer.',
      buckets: BUCKETS,
      registers,
    });
    this.#leaderChanges = new Counter({
      name: 'printraft_leader_changes_total',
      help: 'Number of leader changes, including re-elections.',
      registers,
    });
    this.#gauges = [registerHealthGauges(this.#registry), registerProcessGauges(this.#registry)];
  }

  recordWrite(ms: number): void {
    this.#writes.add(ms);
    this.#write.observe(ms / SECOND_MS);
  }

  recordWriteFailure(outcome: WriteFailure): void {
    this.#failures.inc({ outcome });
  }

  recordFsync(ms: number): void {
    this.#disk.add(ms);
    this.#fsync.observe(ms / SECOND_MS);
  }

  recordLeaderChange(): void {
    this.#leaderChanges.inc();
  }

  /** Called from the Raft tick timer. A dedicated timer would add a sixth to idle CPU usage. */
  recordEventLoopDelay(ms: number): void {
    this.#delays.add(ms);
    this.#delay.observe(ms / SECOND_MS);
  }

  recentLatencies(): RecentLatencies {
    return {
      write: this.#writes.summary(),
      disk: this.#disk.summary(),
      delayMs: this.#delays.summary()?.worstMs ?? 0,
    };
  }

  /** Renders all metrics in the Prometheus text format (version 0.0.4). */
  text(health: Health): Promise<string> {
    for (const update of this.#gauges) update(health);
    return this.#registry.metrics();
  }
}
