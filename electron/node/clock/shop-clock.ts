/** The time that this workstation puts into records, and whether its own clock can be believed. */
import type { HealthWarning } from '#shared/contract/health.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { ClockJumpDetector } from '../../cluster/replica/status/clock-jump-detector.ts';
import type { Clock } from '../../cluster/replica/timestamper.ts';
import { EARLIEST, judgeClocks, TOLERANCE_MS, type Verdict } from './judge.ts';

/**
 * A guessed time starts this long after the log's last entry. The real gap is unknown, so every 60 s lease must lapse.
 */
const ASSUMED_GAP_MS = 61_000;
/**
 * How long a clock must be implausible to count as wrong. Clocks that are set together disagree until both report it.
 */
const SETTLE_MS = 1_500;

export type ShopClockPorts = Readonly<{
  self: string;
  clock: Pick<Clock, 'wall' | 'monotonic'>;
  /** What the connected workstations' clocks show now, in epoch ms. */
  peerClocks: () => ReadonlyMap<string, number>;
  /** When the last command was logged, in epoch ms, or 0. */
  logTime: () => number;
  /** Whether to believe this computer's clock, whatever it shows. */
  isTrusted: boolean;
}>;

export class ShopClock {
  readonly #ports: ShopClockPorts;
  readonly #jumps: ClockJumpDetector;
  /**
   * Set while no clock is plausible and the time is guessed: the log's time when guessing began, and that moment in
   * monotonic ms. Guessed times that reach the log are no evidence against a clock.
   */
  #guess: Readonly<{ logTime: number; since: number }> | null = null;
  /** Whether the log has been replayed. Until then, its time is not fixed as the base of a guess. */
  #isStarted = false;
  /** Whether a person has confirmed this computer's clock, and it has not been changed since. */
  #isConfirmed = false;
  /** For each workstation whose clock is implausible, when that was first noticed, in monotonic ms. */
  #wrongSince = new Map<string, number>();

  constructor(ports: ShopClockPorts) {
    this.#ports = ports;
    this.#jumps = new ClockJumpDetector(ports.clock);
  }

  /** Call once the log has been replayed. */
  start(): void {
    this.#isStarted = true;
  }

  periodicTick(): void {
    const now = this.#ports.clock.monotonic();
    const wrong = [...this.#judge().problems.keys()];
    this.#wrongSince = new Map(wrong.map((id) => [id, this.#wrongSince.get(id) ?? now]));
  }

  /**
   * The shop's time in epoch ms: this computer's clock if it is plausible, else the others', else a guess from the log.
   */
  now(): number {
    const { self, clock, logTime } = this.#ports;
    const { time, problems } = this.#judge();
    if (!problems.has(self)) return clock.wall();
    if (time !== null) return Math.round(time);
    const guess = this.#guess ?? { logTime: logTime(), since: clock.monotonic() };
    return Math.round(Math.max(EARLIEST, guess.logTime) + ASSUMED_GAP_MS + clock.monotonic() - guess.since);
  }

  get isPlausible(): boolean {
    return !this.#judge().problems.has(this.#ports.self);
  }

  /** Whether a workstation's clock has been implausible for long enough to act on it. */
  isWrong(id: string): boolean {
    return this.#ports.clock.monotonic() - (this.#wrongSince.get(id) ?? Infinity) >= SETTLE_MS;
  }

  /** A person says that the clock is right although the log contradicts it. This lasts until the clock is changed. */
  confirm(): void {
    this.#jumps.hasJumped();
    this.#isConfirmed = true;
  }

  /** Warnings about this workstation's clock, and about the leader's, on which dispatch depends. */
  warnings(leader: string | null, nameOf: (id: string) => string): readonly HealthWarning[] {
    const { self, clock } = this.#ports;
    const { problems } = this.#judge();
    return distinct([self, leader ?? self]).flatMap((id) => {
      const problem = problems.get(id);
      if (problem === undefined) return [];
      const aheadMs = id === self ? Math.round((clock.wall() - this.now()) / 1_000) * 1_000 : null;
      return { code: 'clockImplausible', name: nameOf(id), problem, leader: id === leader, aheadMs } as const;
    });
  }

  #judge(): Verdict {
    const { self, clock, peerClocks, logTime, isTrusted } = this.#ports;
    if (isTrusted) return { time: clock.wall(), problems: new Map() };
    if (this.#jumps.hasJumped()) this.#isConfirmed = false;
    const latest = logTime();
    const log = this.#isConfirmed
      ? null
      : { notBefore: Math.min(latest, this.#guess?.logTime ?? latest), latest };
    const verdict = judgeClocks(new Map([...peerClocks(), [self, clock.wall()]]), log);
    if (verdict.time === null && this.#isStarted)
      this.#guess ??= { logTime: latest, since: clock.monotonic() };
    if (verdict.time !== null && latest <= verdict.time + TOLERANCE_MS) this.#guess = null;
    return verdict;
  }
}
