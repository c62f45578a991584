/** Spaces out requests, because a printer drops its answers for about 5 s after a burst. */
import type { Result } from './messages.ts';

/** The most urgent first. `print` starts, pauses, resumes or stops one. */
const PRIORITIES = ['print', 'setting', 'status', 'background'] as const;
export type Priority = (typeof PRIORITIES)[number];

type Send = () => Promise<Result>;
type Turn = { rank: number; key: number | null; send: Send; callers: ((result: Promise<Result>) => void)[] };

const settle = ({ callers }: Turn, result: Promise<Result>) => callers.forEach((resolve) => resolve(result));

export class Pacer {
  /** When the last turn began, by `performance.now()`. */
  ranAt: number;
  readonly #gapMs: number;
  readonly #waiting: Turn[] = [];
  #timer: NodeJS.Timeout | undefined;
  #failure: Error | null = null;

  constructor(gapMs: number, ranAt = -Infinity) {
    this.#gapMs = gapMs;
    this.ranAt = ranAt;
  }

  /** Calls `send` in its turn, which does not wait for earlier answers. Waiting calls with the same `key` share one. */
  run(priority: Priority, key: number | null, send: Send): Promise<Result> {
    if (this.#failure) return Promise.reject(this.#failure);
    const rank = PRIORITIES.indexOf(priority);
    const shared = this.#waiting.find((turn) => key !== null && turn.key === key);
    const turn = shared ?? { rank, key, send, callers: [] };
    if (shared) shared.rank = Math.min(shared.rank, rank);
    else this.#waiting.push(turn);
    const result = new Promise<Result>((resolve) => turn.callers.push(resolve));
    this.#next();
    return result;
  }

  /** Rejects the waiting calls and all later ones. */
  stop(error: Error): void {
    this.#failure = error;
    clearTimeout(this.#timer);
    for (const turn of this.#waiting.splice(0)) settle(turn, Promise.reject(error));
  }

  #next(): void {
    clearTimeout(this.#timer);
    if (performance.now() >= this.ranAt + this.#gapMs) {
      const turn = this.#waiting.sort((a, b) => a.rank - b.rank).shift();
      if (turn === undefined) return;
      this.ranAt = performance.now();
      settle(turn, turn.send());
    }
    if (this.#waiting.length > 0)
      this.#timer = setTimeout(() => this.#next(), this.ranAt + this.#gapMs - performance.now());
  }
}
