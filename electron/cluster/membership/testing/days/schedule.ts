/** Generates a seeded schedule of power and network events for a shop's machines. */
import type { Random } from '../../../raft/testing/random.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';

export type MachineEvent = Readonly<{
  /** Milliseconds since Monday 00:00. */
  at: number;
  machine: number;
  kind:
    | 'on'
    /** Graceful: the machine announces it and waits briefly to be replaced. */
    | 'shutDown'
    /** kill -9 or loss of power. */
    | 'crash'
    | 'sleep'
    | 'wake'
    /** The machine keeps running but is unreachable. */
    | 'unplug'
    | 'plug'
    /** A user on another machine removes this one from the shop. */
    | 'remove';
}>;

export type ScheduleOptions = Readonly<{
  days: number;
  machines: number;
  /** The first this many machines are never switched off. */
  alwaysOn: number;
}>;

/** A period in which a machine is on and awake. */
type Uptime = { from: number; to: number; start: 'on' | 'wake'; end: 'shutDown' | 'crash' | 'sleep' };

/** Returns the events in order of time. */
export function generateSchedule(options: ScheduleOptions, random: Random): readonly MachineEvent[] {
  const { days, machines, alwaysOn } = options;
  const end = days * DAY_MS;
  const workers = Array.from({ length: machines - alwaysOn }, (_, n) => n + alwaysOn);
  const away = workers.length > 2 ? random.pick(workers.slice(1)) : -1;
  const awayFrom = random.between(4, 10);
  const dead = workers.length > 3 ? random.pick(workers.slice(1).filter((n) => n !== away)) : -1;
  const deadFrom = random.between(8, 16) * DAY_MS + random.between(9 * HOUR_MS, 16 * HOUR_MS);
  const powerCut = random.pick([1, 2, 3, 7, 8, 9]) * DAY_MS + random.between(10 * HOUR_MS, 16 * HOUR_MS);
  const events: MachineEvent[] = [];
  for (let machine = 0; machine < machines; machine++) {
    const isAbsent = (day: number) => machine === away && day >= awayFrom && day < awayFrom + 14;
    const planned =
      machine < alwaysOn ? [continuousUptime(end)] : generateUptime(machine, days, isAbsent, random);
    let periods = withCrashes(planned, random).flatMap((period) =>
      interrupt(period, powerCut, random.between(5, 20)),
    );
    if (machine === dead) {
      periods = periods.flatMap((period) => truncateAt(period, deadFrom));
      const removed = deadFrom + random.between(1, 5) * DAY_MS;
      events.push({ at: removed, machine, kind: 'remove' });
    }
    events.push(...toEvents(machine, periods, end), ...generateOutages(machine, periods, random));
  }
  return events.filter(({ at }) => at < end).sort((a, b) => a.at - b.at || a.machine - b.machine);
}

function continuousUptime(end: number): Uptime {
  return { from: 0, to: end, start: 'on', end: 'shutDown' };
}

/**
 * Uptime of a laptop that sleeps at lunch and overnight, or of a desktop that is switched off each evening.
 */
function generateUptime(
  machine: number,
  days: number,
  isAbsent: (day: number) => boolean,
  random: Random,
): Uptime[] {
  const isLaptop = random.chance(0.3);
  const attendance = 0.8 + 0.2 * random.next();
  const periods: Uptime[] = [];
  for (let day = 0; day < days; day++) {
    const weekday = day % 7;
    const probability = weekday < 5 ? attendance : weekday === 5 ? 0.15 : 0.03;
    // All machines join on the first day.
    const isPresent = random.chance(probability) || day === 0;
    if (isAbsent(day) || !isPresent) continue;
    const from = day * DAY_MS + random.between(8 * HOUR_MS, 9 * HOUR_MS);
    const hours =
      weekday < 5 ? random.between(8.5 * HOUR_MS, 10 * HOUR_MS) : random.between(2 * HOUR_MS, 5 * HOUR_MS);
    const to = random.chance(0.04) ? from + hours + random.between(2 * HOUR_MS, 13 * HOUR_MS) : from + hours;
    const sleepsAtNight = isLaptop && periods.length > 0 && periods.at(-1)?.end === 'sleep';
    const start = sleepsAtNight ? 'wake' : 'on';
    const end = isLaptop && random.chance(0.8) ? 'sleep' : random.chance(0.15) ? 'crash' : 'shutDown';
    // Skip the day if the machine stayed on overnight.
    if (from < (periods.at(-1)?.to ?? -1) + HOUR_MS) continue;
    const lunch = from + random.between(3 * HOUR_MS, 4 * HOUR_MS);
    const back = lunch + random.between(20 * MINUTE_MS, HOUR_MS);
    if ((isLaptop || machine % 4 === 3) && random.chance(0.7) && back < to)
      periods.push({ from, to: lunch, start, end: 'sleep' }, { from: back, to, start: 'wake', end });
    else periods.push({ from, to, start, end });
  }
  return periods;
}

/** Adds occasional crashes, each followed by a restart within minutes. */
function withCrashes(periods: readonly Uptime[], random: Random): Uptime[] {
  return periods.flatMap((period) => {
    const crashProbability = Math.min(1, (period.to - period.from) / (30 * 9 * HOUR_MS));
    if (!random.chance(crashProbability)) return [period];
    return interrupt(period, random.between(period.from, period.to), random.between(1, 4));
  });
}

function interrupt(period: Uptime, at: number, minutes: number): Uptime[] {
  const back = at + minutes * MINUTE_MS;
  if (at <= period.from || at >= period.to) return [period];
  const first: Uptime = { ...period, to: at, end: 'crash' };
  return back < period.to ? [first, { ...period, from: back, start: 'on' }] : [first];
}

function truncateAt(period: Uptime, at: number): Uptime[] {
  if (period.from >= at) return [];
  return [period.to <= at ? period : { ...period, to: at, end: 'crash' }];
}

function toEvents(machine: number, periods: readonly Uptime[], end: number): MachineEvent[] {
  return periods.flatMap(({ from, to, start, end: endKind }, n): MachineEvent[] => {
    // After a crash the machine boots instead of waking.
    const woke = start === 'wake' && periods[n - 1]?.end === 'sleep';
    const startEvent: MachineEvent = { at: from, machine, kind: woke ? 'wake' : 'on' };
    return to >= end ? [startEvent] : [startEvent, { at: to, machine, kind: endKind }];
  });
}

/** Generates short network outages, such as an address change or a pulled cable. */
function generateOutages(machine: number, periods: readonly Uptime[], random: Random): MachineEvent[] {
  return periods.flatMap(({ from, to }): MachineEvent[] => {
    if (!random.chance(0.05) || to - from < HOUR_MS) return [];
    const at = random.between(from + MINUTE_MS, to - 5 * MINUTE_MS);
    const until = at + random.between(10_000, 4 * MINUTE_MS);
    return [
      { at, machine, kind: 'unplug' },
      { at: until, machine, kind: 'plug' },
    ];
  });
}
