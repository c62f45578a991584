/**
 * Advances the Raft core's clock. Ticks are 20 ms, for fast failover and few split votes. Waking that often
 * drains a laptop battery, so ticks are coalesced while nodes exchange only heartbeats.
 */
import type { Input } from '../raft/types.ts';
import type { Clock } from './timestamper.ts';

/** Idle time before ticks are coalesced. */
const IDLE_AFTER_MS = 1_000;

/**
 * Classifies an input as real activity (`news`), a heartbeat that wakes a follower anyway, or routine
 * traffic. Heartbeat replies are routine, because the leader's next heartbeat must not depend on them.
 */
export function classifyInput(input: Input): 'news' | 'heartbeat' | 'routine' {
  if (input.type === 'tick') return 'routine';
  if (input.type !== 'message') return 'news';
  const { type } = input.message;
  return type === 'heartbeat' ? 'heartbeat' : type === 'heartbeatReply' ? 'routine' : 'news';
}

export type TickerOptions = Readonly<{
  clock: Pick<Clock, 'monotonic' | 'every'>;
  /** Tick length in ms. */
  tick: number;
  /** How long in ms a follower can safely go without a heartbeat. */
  maxSilenceMs: number;
  /** How many ticks can be coalesced before anything is due. 1 disables coalescing. */
  batchableTicks: () => number;
  /** Receives the number of elapsed ticks. */
  onTicks: (ticks: number) => void;
  /** Called repeatedly while the node is idle. */
  onIdle?: () => void;
  /** Receives how late each timer call was, in ms. */
  onDelay?: (ms: number) => void;
}>;

export class Ticker {
  readonly #options: TickerOptions;
  /** Ticks per timer call. */
  #batchSize = 1;
  /** Ticks in the next timer call. */
  #nextBatch = 1;
  /** Ticks since the last activity. */
  #idleTicks = 0;
  #last = 0;
  /** When the timer should fire next, or Infinity once its delay has been reported. */
  #due = Infinity;
  #cancelTimer: (() => void) | null = null;

  constructor(options: TickerOptions) {
    this.#options = options;
  }

  start(): void {
    this.#schedule(1);
  }

  /**
   * Stops coalescing and delivers the elapsed ticks. Keeps the tick phase: resetting it would synchronise all
   * followers of a lost leader and split the vote.
   */
  onActivity(): void {
    this.#idleTicks = 0;
    if (this.#cancelTimer === null || this.#batchSize === 1) return;
    const { clock, tick } = this.#options;
    const since = clock.monotonic() - this.#last;
    const elapsedTicks = Math.min(Math.floor(since / tick), this.#nextBatch);
    this.#schedule(1, 1, since % tick);
    this.#deliver(elapsedTicks);
  }

  /**
   * Delivers the elapsed ticks and postpones the timer until just before a missing heartbeat would matter. An
   * idle follower then wakes only for heartbeats.
   */
  onHeartbeat(): void {
    if (this.#cancelTimer === null || this.#batchSize === 1) return;
    const { clock, tick, maxSilenceMs, batchableTicks } = this.#options;
    // A request has become pending.
    if (batchableTicks() === 1) return this.onActivity();
    const since = clock.monotonic() - this.#last;
    const elapsedTicks = Math.min(Math.floor(since / tick), this.#nextBatch);
    if (elapsedTicks < this.#batchSize - 1) return;
    const nextBatch = Math.max(this.#batchSize, Math.floor(maxSilenceMs / tick));
    this.#schedule(this.#batchSize, nextBatch, since % tick);
    this.#deliver(elapsedTicks);
    this.#options.onIdle?.();
  }

  stop(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = null;
  }

  /**
   * @param nextBatch ticks in the first timer call
   * @param passed ms already elapsed of the first tick
   */
  #schedule(batchSize: number, nextBatch = batchSize, passed = 0): void {
    const { clock, tick, maxSilenceMs } = this.#options;
    const first = nextBatch * tick - passed;
    const now = clock.monotonic();
    // Node may handle I/O before overdue timers, so a delay can first show here.
    if (now > this.#due) this.#reportDelay(now);
    this.#cancelTimer?.();
    this.#batchSize = batchSize;
    this.#nextBatch = nextBatch;
    this.#last = now - passed;
    this.#due = now + first;
    this.#cancelTimer = clock.every(first, () => {
      const firedAt = clock.monotonic();
      // The system was asleep and could not receive heartbeats.
      const wasAsleep = firedAt - this.#due > maxSilenceMs;
      this.#reportDelay(firedAt);
      if (first !== batchSize * tick) this.#schedule(batchSize);
      this.#onTimer(wasAsleep ? batchSize : nextBatch);
    });
  }

  #reportDelay(now: number): void {
    this.#options.onDelay?.(Math.max(0, now - this.#due));
    this.#due = Infinity;
  }

  /** Delivers only the scheduled ticks, however late: sleep must not count towards an election timeout. */
  #onTimer(ticks: number): void {
    const { clock, tick, batchableTicks } = this.#options;
    this.#last = clock.monotonic();
    this.#due = this.#last + this.#batchSize * tick;
    this.#deliver(ticks);
    if (this.#cancelTimer === null) return;
    const batchSize = this.#idleTicks * tick >= IDLE_AFTER_MS ? batchableTicks() : 1;
    if (batchSize !== this.#batchSize) this.#schedule(batchSize);
    if (batchSize > 1) this.#options.onIdle?.();
  }

  #deliver(ticks: number): void {
    if (ticks === 0) return;
    this.#idleTicks += ticks;
    this.#options.onTicks(ticks);
  }
}
