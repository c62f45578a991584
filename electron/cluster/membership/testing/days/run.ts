/** Simulates a shop over several days and measures its write availability. */
import { DAY_MS } from '#shared/lib/time.ts';
import { Random } from '../../../raft/testing/random.ts';
import { defaultRules, type PolicyRules } from '../../policy/types.ts';
import { Workload } from './workload.ts';
import { Shop } from './shop.ts';
import { type AvailabilityStats, AvailabilityTracker } from './availability-tracker.ts';
import { generateSchedule, type MachineEvent, type ScheduleOptions } from './schedule.ts';

/**
 * Virtual ms per Raft tick. Once the shop has been idle for longer than the policy's voter timeouts, ticks
 * only send heartbeats, so the longer `QUIET_TICK` is used.
 */
const TICK = 1_000;
const QUIET_TICK = 20_000;
const QUIET_AFTER = 120_000;
/** Polling interval while a machine is shutting down. */
const SHUTDOWN_POLL_MS = 250;
/** Ticks allowed for all machines to catch up at the end. */
const FINAL_TICKS = 900;

export type DaysResult = AvailabilityStats &
  Readonly<{
    /** Number of voter changes. */
    changes: number;
    /** Largest number of voters at any time. */
    largest: number;
    acknowledged: number;
    reads: number;
    /** Writes that were rejected, and writes whose outcome is unknown. */
    refused: number;
    unknown: number;
  }>;

export type DaysOptions = ScheduleOptions &
  Readonly<{ seed: number; rules?: PolicyRules; trace?: ((line: string) => void) | undefined }>;

/** @throws Violation, or the Raft core's error, at the first failure */
export function runDays({ seed, rules = defaultRules, trace, ...options }: DaysOptions): DaysResult {
  const { machines, alwaysOn, days } = options;
  const shop = new Shop({ machines, pinned: alwaysOn, seed, rules });
  const workload = new Workload(shop);
  const tracker = new AvailabilityTracker(shop, alwaysOn > 0);
  const schedule = [...generateSchedule(options, new Random(seed))].reverse();
  const log = (message: string) => trace?.(`${formatTime(shop.now)} ${message}`);
  const end = days * DAY_MS;
  const { configurations } = shop.cluster.checker;
  let seenConfigurations = 0;
  let busyUntil = 0;
  let nextTick = 0;
  while (shop.now < end) {
    for (const event of takeDue(schedule, shop.now)) {
      if (event.kind === 'crash') workload.startWrites();
      shop.applyEvent(event);
      workload.collectResults();
      busyUntil = shop.now + QUIET_AFTER;
      log(`machine ${event.machine + 1}: ${event.kind}`);
    }
    if (shop.now >= nextTick) {
      shop.tick();
      nextTick = shop.now + (shop.now < busyUntil ? TICK : QUIET_TICK);
    }
    shop.poll();
    const configuration = shop.cluster.checker.configurationAt(Infinity);
    if (seenConfigurations !== configurations.length) {
      seenConfigurations = configurations.length;
      busyUntil = shop.now + QUIET_AFTER;
      log(`${configuration.voters.join()} vote`);
    }
    const step = shop.isAnyShuttingDown ? SHUTDOWN_POLL_MS : Infinity;
    const until = Math.min(nextTick, shop.now + step, schedule.at(-1)?.at ?? end, end);
    if (tracker.record(until - shop.now, configuration)) log('two machines are on, but none can write');
    workload.run(until - shop.now);
    shop.now = until;
  }
  restoreAll(shop);
  workload.verify();
  const largest = Math.max(...configurations.map((entry) => entry.configuration.voters.length));
  return {
    ...tracker.summarise(largest > 3 ? [3, 5] : [3]),
    changes: configurations.filter((entry) => entry.configuration.outgoing.length > 0).length,
    largest,
    acknowledged: workload.acknowledged.size,
    reads: workload.reads,
    refused: workload.refused,
    unknown: workload.unknown,
  };
}

/**
 * Removes and yields the events that are due.
 * @param schedule in reverse order of time
 */
function* takeDue(schedule: MachineEvent[], now: number): Generator<MachineEvent> {
  for (let next = schedule.at(-1); next !== undefined && next.at <= now; next = schedule.at(-1)) {
    schedule.pop();
    yield next;
  }
}

/** Brings all machines online, including removed ones, and lets them catch up. */
function restoreAll(shop: Shop): void {
  shop.machines.forEach(({ power, plugged }, machine) => {
    if (!plugged) shop.applyEvent({ at: shop.now, machine, kind: 'plug' });
    if (power === 'on') return;
    shop.applyEvent({ at: shop.now, machine, kind: power === 'asleep' ? 'wake' : 'on' });
  });
  for (let ticks = 0; ticks < FINAL_TICKS; ticks++) {
    shop.now += TICK;
    shop.tick();
    shop.poll();
  }
}

function formatTime(ms: number): string {
  const day = Math.floor(ms / DAY_MS);
  return `day ${day + 1} ${new Date(ms % DAY_MS).toISOString().slice(11, 19)}`;
}
