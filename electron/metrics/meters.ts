/**
 * What this workstation measures of itself, in the form that Prometheus reads and as the Shop screen shows it. Times are
 * noted as they pass; all else is looked up when somebody asks. `docs/operations.md` says what each one means.
 */
import { Counter, Histogram, Registry } from 'prom-client';
import type { Health } from '../../shared/contract/health.ts';
import { type Meters as ReplicaMeters, WRITE_FAILURES, type WriteFailure } from '../replica/meters.ts';
import { gaugesOfHealth } from './of-health.ts';
import { gaugesOfProcess } from './of-process.ts';
import { RecentTimes } from './recent-times.ts';

/** From a write on a fast disk to one that is given up, in seconds. */
const BUCKETS = [0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5];
const MS = 1_000;

/** How quick this workstation was in the last minute. */
export type Quickness = Health['details']['quickness'];

export class Meters implements ReplicaMeters {
  readonly #registry = new Registry();
  readonly #writes = new RecentTimes();
  readonly #disk = new RecentTimes();
  readonly #delays = new RecentTimes();
  readonly #write;
  readonly #failures;
  readonly #fsync;
  readonly #delay;
  readonly #led;
  readonly #gauges: readonly ((health: Health) => void)[];

  constructor() {
    const registers = [this.#registry];
    this.#write = new Histogram({
      name: 'printraft_write_seconds',
      help: 'From a change being asked for on this workstation to its answer: on the disks of a majority, and applied here. Without those that got none.',
      buckets: BUCKETS,
      registers,
    });
    this.#failures = new Counter({
      name: 'printraft_write_failures_total',
      help: 'Changes that were asked for on this workstation and got no answer: certainly not made (unavailable), or perhaps (unknown).',
      labelNames: ['outcome'] as const,
      registers,
    });
    for (const outcome of WRITE_FAILURES) this.#failures.inc({ outcome }, 0);
    this.#fsync = new Histogram({
      name: 'printraft_fsync_seconds',
      help: 'One write to the log, until it is on this disk.',
      buckets: BUCKETS,
      registers,
    });
    this.#delay = new Histogram({
      name: 'printraft_event_loop_delay_seconds',
      help: 'For how long the program was kept from what was due, each time that its clock called while it takes part in its shop.',
      buckets: BUCKETS,
      registers,
    });
    this.#led = new Counter({
      name: 'printraft_leader_changes_total',
      help: 'How often another workstation came to lead, or the same one was elected anew.',
      registers,
    });
    this.#gauges = [gaugesOfHealth(this.#registry), gaugesOfProcess(this.#registry)];
  }

  answered(ms: number): void {
    this.#writes.add(ms);
    this.#write.observe(ms / MS);
  }

  failed(outcome: WriteFailure): void {
    this.#failures.inc({ outcome });
  }

  written(ms: number): void {
    this.#disk.add(ms);
    this.#fsync.observe(ms / MS);
  }

  led(): void {
    this.#led.inc();
  }

  /** Told by the core's clock (`replica/ticks.ts`): one for this alone would cost a sixth of what a workstation takes at rest. */
  late(ms: number): void {
    this.#delays.add(ms);
    this.#delay.observe(ms / MS);
  }

  lately(): Quickness {
    return {
      write: this.#writes.lately(),
      disk: this.#disk.lately(),
      delayMs: this.#delays.lately()?.worstMs ?? 0,
    };
  }

  /** All of it in Prometheus' text format (version 0.0.4). @param health as it is now */
  text(health: Health): Promise<string> {
    for (const take of this.#gauges) take(health);
    return this.#registry.metrics();
  }
}
