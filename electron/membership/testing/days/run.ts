/** Simulates a shop over several days and measures its write availability. */
import { Random } from '../../../raft/testing/random.ts';
import { defaultRules, type PolicyRules } from '../../policy/types.ts';
import { People } from './people.ts';
import { Shop } from './shop.ts';
import { type Hours, Tally } from './tally.ts';
import { DAY, drawTimetable, type Happening, type TimetableOptions } from './timetable.ts';

/**
 * Virtual ms per Raft tick. Once the shop has been idle for longer than the policy's voter timeouts, ticks
 * only send heartbeats, so the longer `QUIET_TICK` is used.
 */
const TICK = 1_000;
const QUIET_TICK = 20_000;
const QUIET_AFTER = 120_000;
/** Polling interval while a machine is shutting down. */
const RETIRING_STEP = 250;
/** Ticks allowed for all machines to catch up at the end. */
const LAST_TICKS = 900;

export type DaysResult = Hours &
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

export type DaysOptions = TimetableOptions &
  Readonly<{ seed: number; rules?: PolicyRules; trace?: ((line: string) => void) | undefined }>;

/** @throws Violation, or the Raft core's error, at the first failure */
export function runDays({ seed, rules = defaultRules, trace, ...options }: DaysOptions): DaysResult {
  const { machines, alwaysOn, days } = options;
  const shop = new Shop({ machines, pinned: alwaysOn, seed, rules });
  const people = new People(shop);
  const tally = new Tally(shop);
  const timetable = [...drawTimetable(options, new Random(seed))].reverse();
  const say = (what: string) => trace?.(`${clock(shop.now)} ${what}`);
  const end = days * DAY;
  const { configurations } = shop.cluster.checker;
  let known = 0;
  let busyUntil = 0;
  let nextTick = 0;
  while (shop.now < end) {
    for (const happening of due(timetable, shop.now)) {
      if (happening.kind === 'crash') people.hurry();
      shop.happens(happening);
      people.learn();
      busyUntil = shop.now + QUIET_AFTER;
      say(`machine ${happening.machine + 1}: ${happening.kind}`);
    }
    if (shop.now >= nextTick) {
      shop.tick();
      nextTick = shop.now + (shop.now < busyUntil ? TICK : QUIET_TICK);
    }
    shop.look();
    const configuration = shop.cluster.checker.configurationAt(Infinity);
    if (known !== configurations.length) {
      known = configurations.length;
      busyUntil = shop.now + QUIET_AFTER;
      say(`${configuration.voters.join()} vote`);
    }
    const step = shop.isSomebodyRetiring ? RETIRING_STEP : Infinity;
    const until = Math.min(nextTick, shop.now + step, timetable.at(-1)?.at ?? end, end);
    if (tally.take(until - shop.now, configuration)) say('two machines are on, but none can write');
    people.work(until - shop.now);
    shop.now = until;
  }
  comeBack(shop);
  people.judge();
  const largest = Math.max(...configurations.map((one) => one.configuration.voters.length));
  return {
    ...tally.hours(largest > 3 ? [3, 5] : [3]),
    changes: configurations.filter((one) => one.configuration.outgoing.length > 0).length,
    largest,
    acknowledged: people.acknowledged.size,
    reads: people.reads,
    refused: people.refused,
    unknown: people.unknown,
  };
}

/**
 * Removes and yields the events that are due.
 * @param schedule in reverse order of time
 */
function* due(timetable: Happening[], now: number): Generator<Happening> {
  for (let next = timetable.at(-1); next !== undefined && next.at <= now; next = timetable.at(-1)) {
    timetable.pop();
    yield next;
  }
}

/** Brings all machines online, including removed ones, and lets them catch up. */
function comeBack(shop: Shop): void {
  shop.machines.forEach(({ power, plugged }, machine) => {
    if (!plugged) shop.happens({ at: shop.now, machine, kind: 'plug' });
    if (power === 'on') return;
    shop.happens({ at: shop.now, machine, kind: power === 'asleep' ? 'wake' : 'on' });
  });
  for (let ticks = 0; ticks < LAST_TICKS; ticks++) {
    shop.now += TICK;
    shop.tick();
    shop.look();
  }
}

function clock(ms: number): string {
  const day = Math.floor(ms / DAY);
  return `day ${day + 1} ${new Date(ms % DAY).toISOString().slice(11, 19)}`;
}
