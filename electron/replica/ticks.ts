/**
 * Advances the Raft core's clock. Ticks are 20 ms, for fast failover and few split votes. Waking that often
 * drains a laptop battery, so ticks are coalesced while nodes exchange only heartbeats.
 */
import type { Input } from '../raft/types.ts';
import type { Clock } from './stamps.ts';

/** Idle time before ticks are coalesced. */
const QUIET_MS = 1_000;

/**
 * Classifies an input as real activity (`news`), a heartbeat that wakes a follower anyway, or routine
 * traffic. Heartbeat replies are routine, because the leader's next heartbeat must not depend on them.
 */
export function occasionOf(input: Input): 'news' | 'heartbeat' | 'routine' {
  if (input.type === 'tick') return 'routine';
  if (input.type !== 'message') return 'news';
  const { type } = input.message;
  return type === 'heartbeat' ? 'heartbeat' : type === 'heartbeatReply' ? 'routine' : 'news';
}

export type TicksOptions = Readonly<{
  clock: Pick<Clock, 'monotonic' | 'every'>;
  /** Tick length in ms. */
  tick: number;
  /** How long in ms a follower can safely go without a heartbeat. */
  silence: number;
  /** How many ticks can be coalesced before anything is due. 1 disables coalescing. */
  calm: () => number;
  /** Receives the number of elapsed ticks. */
  work: (ticks: number) => void;
  /** Called repeatedly while the node is idle. */
  rest?: () => void;
  /** Receives how late each timer call was, in ms. */
  late?: (ms: number) => void;
}>;

export class Ticks {
  readonly #options: TicksOptions;
  /** Ticks per timer call. */
  #together = 1;
  /** Ticks in the next timer call. */
  #awaited = 1;
  /** Ticks since the last activity. */
  #quiet = 0;
  #last = 0;
  /** When the timer should fire next, or Infinity once its delay has been reported. */
  #due = Infinity;
  #end: (() => void) | null = null;

  constructor(options: TicksOptions) {
    this.#options = options;
  }

  start(): void {
    this.#pace(1);
  }

  /**
   * Stops coalescing and delivers the elapsed ticks. Keeps the tick phase: resetting it would synchronise all
   * followers of a lost leader and split the vote.
   */
  stir(): void {
    this.#quiet = 0;
    if (this.#end === null || this.#together === 1) return;
    const { clock, tick } = this.#options;
    const since = clock.monotonic() - this.#last;
    const owed = Math.min(Math.floor(since / tick), this.#awaited);
    this.#pace(1, 1, since % tick);
    this.#pass(owed);
  }

  /**
   * Delivers the elapsed ticks and postpones the timer until just before a missing heartbeat would matter. An
   * idle follower then wakes only for heartbeats.
   */
  awake(): void {
    if (this.#end === null || this.#together === 1) return;
    const { clock, tick, silence, calm } = this.#options;
    // A request has become pending.
    if (calm() === 1) return this.stir();
    const since = clock.monotonic() - this.#last;
    const owed = Math.min(Math.floor(since / tick), this.#awaited);
    if (owed < this.#together - 1) return;
    const awaited = Math.max(this.#together, Math.floor(silence / tick));
    this.#pace(this.#together, awaited, since % tick);
    this.#pass(owed);
    this.#options.rest?.();
  }

  stop(): void {
    this.#end?.();
    this.#end = null;
  }

  /**
   * @param nextBatch ticks in the first timer call
   * @param passed ms already elapsed of the first tick
   */
  #pace(together: number, awaited = together, passed = 0): void {
    const { clock, tick, silence } = this.#options;
    const first = awaited * tick - passed;
    const now = clock.monotonic();
    // Node may handle I/O before overdue timers, so a delay can first show here.
    if (now > this.#due) this.#tell(now);
    this.#end?.();
    this.#together = together;
    this.#awaited = awaited;
    this.#last = now - passed;
    this.#due = now + first;
    this.#end = clock.every(first, () => {
      const called = clock.monotonic();
      // The system was asleep and could not receive heartbeats.
      const wasAway = called - this.#due > silence;
      this.#tell(called);
      if (first !== together * tick) this.#pace(together);
      this.#called(wasAway ? together : awaited);
    });
  }

  #tell(now: number): void {
    this.#options.late?.(Math.max(0, now - this.#due));
    this.#due = Infinity;
  }

  /** Delivers only the scheduled ticks, however late: sleep must not count towards an election timeout. */
  #called(ticks: number): void {
    const { clock, tick, calm } = this.#options;
    this.#last = clock.monotonic();
    this.#due = this.#last + this.#together * tick;
    this.#pass(ticks);
    if (this.#end === null) return;
    const together = this.#quiet * tick >= QUIET_MS ? calm() : 1;
    if (together !== this.#together) this.#pace(together);
    if (together > 1) this.#options.rest?.();
  }

  #pass(ticks: number): void {
    if (ticks === 0) return;
    this.#quiet += ticks;
    this.#options.work(ticks);
  }
}
