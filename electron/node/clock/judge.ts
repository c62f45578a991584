/**
 * Decides which workstations' clocks can be believed. Pure. See docs/development/cluster.md#clocks. Times are epoch ms.
 */
import type { ClockProblem } from '#shared/contract/health.ts';
import { DAY_MS, MINUTE_MS } from '#shared/lib/time.ts';

/** The earliest plausible time, since no build of PrintRaft is older. */
export const EARLIEST = Date.UTC(2026, 0, 1);
/** Clocks that differ by less agree. */
export const TOLERANCE_MS = 5 * MINUTE_MS;
/**
 * The longest plausible time since the log's last entry. It is just under a year, so that a mistyped year is noticed.
 */
const MAX_PAUSE_MS = 330 * DAY_MS;
/** Log times before this say nothing about today's date: a shop created without a clock counts from `EARLIEST`. */
const DATED_FROM = EARLIEST + 90 * DAY_MS;

/**
 * The bounds that the log sets: a clock should be after `notBefore`, and not long after `latest`. Both are 0 for an
 * empty log.
 */
export type LogTimes = Readonly<{ notBefore: number; latest: number }>;

export type Verdict = Readonly<{
  /** The best guess among the clocks, or null if none can be right. */
  time: number | null;
  /** What is wrong with each implausible clock, by workstation id. */
  problems: ReadonlyMap<string, ClockProblem>;
}>;

const NO_PROBLEMS: Verdict['problems'] = new Map();

/**
 * Picks the most plausible time. Clocks that agree outweigh the log, or a wrong time in it would stop the shop for
 * good.
 * @param clocks the current reading of each running workstation
 * @param log null if a person has vouched for the time
 */
export function judgeClocks(clocks: ReadonlyMap<string, number>, log: LogTimes | null): Verdict {
  // Every reading of a printer asks for the time, and the answer is nearly always this one.
  const earliest = Math.min(...clocks.values());
  const isSound = (time: number) =>
    time >= EARLIEST && agree(time, earliest) && contradiction(time, log) === null;
  if (clocks.size > 0 && clocks.values().every(isSound)) return { time: earliest, problems: NO_PROBLEMS };

  const times = [...clocks.values()].filter((time) => time >= EARLIEST).sort((a, b) => a - b);
  // Each clock that agrees is one vote, and agreeing with the log is half a vote.
  const support = (time: number) =>
    times.filter((other) => agree(time, other)).length + (contradiction(time, log) === null ? 0.5 : 0);
  const most = Math.max(1.5, ...times.map(support));
  const best = times.filter((time) => support(time) === most);
  // In a tie, the earlier time does less harm: once in the log, the later one would rule out the other.
  const [time = null] = best;
  const isDisputed = time !== null && best.some((other) => !agree(time, other));

  const problems = new Map<string, ClockProblem>();
  for (const [id, own] of clocks) {
    if (own < EARLIEST) problems.set(id, 'unset');
    else if (time === null || !agree(time, own) || isDisputed)
      problems.set(id, contradiction(own, log) ?? (isDisputed ? 'disputed' : 'outvoted'));
  }
  return { time, problems };
}

const agree = (a: number, b: number) => Math.abs(a - b) <= TOLERANCE_MS;

function contradiction(time: number, log: LogTimes | null): ClockProblem | null {
  if (log === null) return null;
  if (time < log.notBefore - TOLERANCE_MS) return 'beforeRecords';
  return log.latest >= DATED_FROM && time > log.latest + MAX_PAUSE_MS ? 'longAfterRecords' : null;
}
